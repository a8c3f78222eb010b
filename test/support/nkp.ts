// Defines an NKP whose worker count is easy to derive, for tests of something other than its requests.

/**
 * NKP without Ceph, the cluster observers and its own objects, at 110 pods per node. It has the vendor's four workers up
 * to about 150 clusters. Beyond that, pod slots set the count: one autoscaler per cluster and about 80 other pods, at 83
 * per worker, plus a spare.
 */
export const LIGHT_NKP = {
  components: {"nkp-ceph": 0, "nkp-observer": 0},
  tenants: {nkp: 0},
  overrides: {"rule/node-pods": 110}
} as const;
