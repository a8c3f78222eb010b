# Errors, outdated advice and contradictions in the sources, each with its correction and the evidence for it.
# sources and evidenceSources are ids in sources.csv. matters is the page and section that the entry affects.
# The Sources page turns "(see ID)" into a link to that entry.

- id: stated-small-storage
  title: "Small tier: the minimum storage total is 50 GB too high"
  kind: arithmetic
  sources: [S001]
  section: "Tier: Small, Management Cluster Resources"
  stated: "Total storage: 650-1,050 GB."
  used: "600-1,050 GB, the sum of the guide's line items. The stated total is shown for comparison."
  evidence: "Low: 3 × 100 + 2 × 150 = 600 GB. High: 3 × 150 + 3 × 200 = 1,050 GB, as stated."
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-medium-storage
  title: "Medium tier: the maximum storage total is 450 GB too low"
  kind: arithmetic
  sources: [S001]
  section: "Tier: Medium, Management Cluster Resources"
  stated: "Total storage: 1.8-3.5 TB."
  used: "1.8-3.95 TB, the sum of the guide's line items. The stated total is shown for comparison."
  evidence: >-
    High: 5 × 200 + 5 × 500 + 3 × 150 = 1,000 + 2,500 + 450 = 3,950 GB. The missing 450 GB equals the Controllers
    row, so we infer that this row was omitted. Low: 600 + 900 + 300 = 1,800 GB, as stated.
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-large-storage
  title: "Large tier: both storage totals are too low"
  kind: arithmetic
  sources: [S001]
  section: "Tier: Large, Management Cluster Resources"
  stated: "Total storage: 5-9 TB."
  used: "5.3-11.2 TB, the sum of the guide's line items. The stated total is shown for comparison."
  evidence: >-
    Low: 5 × 100 + 5 × 300 + 5 × 500 + 4 × 200 = 500 + 1,500 + 2,500 + 800 = 5,300 GB. High: 500 + 1,500 + 8 × 1,000
    + 6 × 200 = 500 + 1,500 + 8,000 + 1,200 = 11,200 GB.
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-xl-region-storage
  title: "XL tier, per region: neither end of the storage range matches the line items"
  kind: arithmetic
  sources: [S001]
  section: "Tier: XL, Per-Regional Management Cluster Resources"
  stated: "8-15 TB per regional cluster."
  used: "7.25-15.25 TB, the sum of the guide's line items. The stated total is shown for comparison."
  evidence: >-
    Low: 5 × 150 + 5 × 500 + 8 × 500 = 750 + 2,500 + 4,000 = 7,250 GB. High: 750 + 2,500 + 12 × 1,000 = 15,250 GB.
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-xl-region-memory
  title: "XL tier, per region: the memory total is rounded down"
  kind: rounding
  sources: [S001]
  section: "Tier: XL, Per-Regional Management Cluster Resources"
  stated: "1.4-2.3 TB of RAM per regional cluster."
  used: "1,408-2,336 GB, the sum of the guide's line items. The stated total is shown for comparison."
  evidence: "Low: 320 + 320 + 768 = 1,408 GB. High: 480 + 320 + 1,536 = 2,336 GB, which is 36 GB more than 2.3 TB."
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-xl-total-storage
  title: "XL, three regions: the storage total is based on an incorrect regional total"
  kind: arithmetic
  sources: [S001]
  section: "Tier: XL, Per-Regional Management Cluster Resources"
  stated: "24-45 TB for three regions."
  used: "21.75-45.75 TB. The stated total is shown for comparison."
  evidence: "The stated total is 3 × the stated 8-15 TB. The guide's line items add up to 3 × 7.25 = 21.75 TB and 3 × 15.25 = 45.75 TB."
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-xl-total-memory
  title: "XL, three regions: the memory total is based on a rounded regional total"
  kind: rounding
  sources: [S001]
  section: "Tier: XL, Per-Regional Management Cluster Resources"
  stated: "4.2-6.9 TB of RAM for three regions."
  used: "4.224-7.008 TB. The stated total is shown for comparison."
  evidence: >-
    The stated total is 3 × the rounded 1.4-2.3 TB. The guide's line items add up to 3 × 1,408 = 4,224 GB and 3 × 2,336 = 7,008 GB.
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-extreme-vcpu
  title: "Extreme tier: the vCPU total is rounded up"
  kind: rounding
  sources: [S001]
  section: "Tier: Extreme, Resource Summary for Extreme Tier"
  stated: "About 4,000-7,500 vCPU in total."
  used: >-
    The guide's line items add up to 3,808-7,424 vCPU, shown for comparison. Headroom sizes each management cluster
    separately. It uses the guide's XL sizes for any that has at least 167 clusters or 3,333 machines (one-third of the
    XL minimum).
  evidence: >-
    Low: 48 + 96 + 3,520 + 144 = 3,808. High: 48 + 96 + 7,040 + 240 = 7,424. The stated minimum is 5% higher than
    the sum of the guide's line items.
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-extreme-memory
  title: "Extreme tier: the memory total is rounded"
  kind: rounding
  sources: [S001]
  section: "Tier: Extreme, Resource Summary for Extreme Tier"
  stated: "15-30 TB of RAM in total."
  used: >-
    The guide's line items add up to 14.96-29.2 TB, shown for comparison. Headroom sizes each management cluster
    separately.
  evidence: "Low: 0.192 + 0.384 + 14 + 0.384 = 14.96 TB. High: 0.192 + 0.384 + 28 + 0.640 = 29.216 TB."
  evidenceSources: [S001]
  matters: "bill#stated"

- id: stated-extreme-storage
  title: "Extreme tier: the minimum storage total is less than the sum of the guide's line items"
  kind: rounding
  sources: [S001]
  section: "Tier: Extreme, Resource Summary for Extreme Tier"
  stated: "100-200 TB of storage in total."
  used: >-
    The guide's line items add up to 105.6-195.6 TB, shown for comparison. Headroom sizes each management cluster
    separately.
  evidence: >-
    Low: 0.6 + 10 + 80 + 15 = 105.6 TB. High: 0.6 + 10 + 160 + 25 = 195.6 TB. Both assume 8 TB per management
    cluster, although the regional minimums add up to only 7.25 TB.
  evidenceSources: [S001]
  matters: "bill#stated"

- id: extreme-unit-low-bound-only
  title: "Extreme tier: every management cluster is counted at its minimum size"
  kind: scope
  sources: [S001]
  section: "Tier: Extreme, Resource Summary for Extreme Tier"
  stated: >-
    A fixed size per management cluster: 352 vCPU, 1.4 TB of RAM and 8 TB of storage. 10-20 management clusters
    total 3,520-7,040 vCPU.
  used: >-
    Management clusters with at least 167 clusters or 3,333 machines use the full XL regional range: 352-584 vCPU,
    1,408-2,336 GB of RAM and 7.25-15.25 TB of storage.
  evidence: >-
    The fixed size is the minimum in the regional table, which states 352-584 vCPU, 1.4-2.3 TB of RAM and 8-15 TB of
    storage. At the maximum, 10-20 management clusters need 10 × 584 = 5,840 to 20 × 584 = 11,680 vCPU.
  evidenceSources: [S001]
  matters: "bill#stated"

- id: xl-no-grand-total
  title: "XL tier: no grand total for regions, fleet controller and observability"
  kind: missing
  sources: [S001]
  section: >-
    Tier: XL, Per-Regional Management Cluster Resources; Fleet Controller Resources; Federated Observability
    Stack
  stated: "Three tables with no grand total. The observability table has no total row."
  used: >-
    The sum of all three tables, for three regions: 1,146-1,866 vCPU, 4,556-7,436 GB of RAM, 29.75-53.75 TB of block
    storage and 50-100 TB of object storage.
  evidence: >-
    vCPU: 1,056 + 48 + 42 = 1,146 and 1,752 + 72 + 42 = 1,866. RAM: 4,224 + 192 + 140 = 4,556 and 7,008 + 288 + 140
    = 7,436 GB. Block storage: 21.75 + 1.5 + 6.5 = 29.75 and 45.75 + 1.5 + 6.5 = 53.75 TB. If the observability pods
    run on the platform workers, their 42 vCPU are counted twice.
  evidenceSources: [S001]
  matters: "bill#stated"

- id: metal3-200-gib
  title: "1,000 simulated API servers need 195 GiB, not 200 GiB"
  kind: rounding
  sources: [S003]
  section: "Simulation setup, Version 2"
  stated: "About 200 Mi per API server, so at least 200 Gi for 1,000 workload clusters."
  used: "195.3 GiB for the simulated API servers of 1,000 clusters."
  evidence: "1,000 × 200 MiB = 200,000 MiB = 195.3 GiB. The 200 MiB is itself an approximation."
  evidenceSources: [S003]
  matters: "sources#scale-proof"

- id: large-shards-450-of-500
  title: "Large tier: the shards hold 500 clusters, but the scale test creates 450"
  kind: contradiction
  sources: [S001]
  section: "Tier: Large, Architecture: Namespace Sharding; Large Tier Action Plan, Phase 4: Scale Testing"
  stated: >-
    The diagram assigns clusters 1-150, 151-300 and 301-500 to three shards. The test creates 150 clusters per
    shard.
  used: >-
    One shard per 150 clusters (the tested size), rounded up. Testing the tier's maximum requires 500 clusters in
    four shards.
  evidence: >-
    Diagram: 150 + 150 + 200 = 500. Test: 3 × 150 = 450, so the third shard is never tested at its planned size.
  evidenceSources: [S001]
  matters: "sources#sharding"

- id: extreme-quantity-versus-tier
  title: "Extreme tier: 10-20 management clusters are not consistent with 2,000+ clusters"
  kind: scope
  sources: [S001]
  section: "Scale Tiers Overview; Tier: Extreme, Resource Summary for Extreme Tier"
  stated: >-
    The tier starts at 2,000 clusters, but the summary always assumes 10-20 management clusters (500 clusters each
    in the diagram).
  used: >-
    Management clusters = max(regions, ceil(clusters/500), ceil(machines/15,000)), with no fixed minimum of
    10.
  evidence: >-
    10 × 500 to 20 × 500 = 5,000-10,000 clusters. 2,000 clusters need 2,000/500 = 4, and 15,000 need 15,000/500 =
    30.
  evidenceSources: [S001, headroom]
  matters: "bill#layout"

- id: extreme-hub-arithmetic
  title: "Extreme tier: the hubs add up to 6-20 management clusters, not 10-20"
  kind: contradiction
  sources: [S001]
  section: >-
    Tier: Extreme, Resource Summary for Extreme Tier; Extreme Tier Action Plan, Phase 3: Regional Hubs
  stated: >-
    The action plan builds 3-5 hubs with 2-4 management clusters each. The summary lists 10-20 management clusters.
  used: >-
    Hubs = max(3, regions), with at most one hub per management cluster. The number of management clusters depends
    on the cluster and machine counts, not on the hubs.
  evidence: "The action plan gives 3 × 2 = 6 to 5 × 4 = 20, so the two statements agree only between 10 and 20."
  evidenceSources: [S001, headroom]
  matters: "bill#layout"

- id: tier-ladders-differ
  title: "The two guides use different scale tier boundaries"
  kind: contradiction
  sources: [S000, S001]
  section: "CAPI scaling guide: Implementation Checklist; NKP scaling guide: Scale Tiers Overview"
  stated: >-
    CAPI scaling guide: under 100, 100-500, 500-1,000, 1,000-5,000, above 5,000. NKP scaling guide: 1-20, 20-100,
    100-500, 500-2,000, above 2,000.
  used: >-
    The scale tiers of NKP scaling guide: up to 20, 100, 500 and 2,000 clusters, and above. By machines: below 500,
    up to 2,500, 10,000 and 50,000, and above. The higher tier applies. Sizing from the CAPI scaling guide is shown
    for comparison and is never averaged in.
  evidence: >-
    Neither guide supports its boundaries with measurements, so an average would be meaningless. Only the NKP
    scaling guide has complete hardware tables for each tier.
  evidenceSources: [S000, S001, headroom]
  matters: "bill#ladder"

- id: management-cluster-ceiling
  title: "Clusters per management cluster: sources range from 50 to 5,000"
  kind: contradiction
  sources: [S000, S001, S002]
  section: >-
    CAPI scaling guide: Pattern 2, Pattern 3; NKP scaling guide: Scale Tiers Overview, Tier: XL, Tier: Extreme, NKP
    Edition Considerations; Metal3 blog post: text before Conclusion and next steps
  stated: >-
    CAPI scaling guide: about 5,000 (regional) or about 2,000 (hierarchical). NKP scaling guide: 100-500 (Large),
    about 600 (XL), 500 (Extreme), 50-100+ (Ultimate edition). Metal3 blog post: thousands.
  used: >-
    About 600 clusters and 15,000 machines per management cluster in XL, and 500 and 15,000 in Extreme. These values
    determine the number of management clusters but are not enforced. A plan that exceeds them shows a notice.
  evidence: >-
    500 clusters × 20 machines = 10,000 Machine objects, the maximum per resource type that KEP-95 suggests. We
    estimate that etcd size alone allows about 1,800 to 6,200 clusters of 20 machines. The numbers in the CAPI
    scaling guide are therefore plausible for etcd, but unproven for other components.
  evidenceSources: [kep-95, etcd-limits, headroom]
  matters: "bill#layout"

- id: sharding-threshold
  title: "When to start namespace sharding"
  kind: contradiction
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1, Implementation Checklist (phases 3 and 4); NKP scaling guide: Scale Tiers
    Overview, Tier: Large
  stated: >-
    CAPI scaling guide: a pattern for 500-5,000 clusters, to be considered at 500 and implemented at 1,000. NKP
    scaling guide: one of two options at 100-500 clusters.
  used: "Sharding is never selected automatically, at any size."
  evidence: >-
    Sharding splits only the core, KCP and CABPK controllers. CAPX has no namespace flag in any release through
    v1.10.3, so the Nutanix provider cannot be sharded. Cluster API offers only best-effort support for multiple
    instances of a provider.
  evidenceSources: [capx, capi-book, headroom]
  matters: "sources#sharding"

- id: multiple-management-clusters-threshold
  title: "When to use multiple management clusters"
  kind: contradiction
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 2, Implementation Checklist (phase 5); NKP scaling guide: Scale Tiers Overview,
    Large Tier Action Plan
  stated: "CAPI scaling guide: at 5,000 clusters. NKP scaling guide: at 500, or as early as 100 (option B)."
  used: >-
    XL and above (more than 500 clusters or 10,000 machines): max(regions, ceil(clusters/600),
    ceil(machines/15,000)). Extreme uses 500 clusters instead of 600. Smaller fleets get one management cluster
    unless you request more.
  evidence: >-
    Below XL, a single management cluster stays within the 10,000 objects per type in KEP-95. The diagrams in the
    NKP scaling guide show about 600 clusters and 15,000 machines per management cluster in XL, and 500 clusters in
    Extreme.
  evidenceSources: [S001, kep-95, headroom]
  matters: "bill#layout"

- id: etcd-at-100-clusters
  title: "etcd at 100 clusters: small dedicated members or large shared nodes"
  kind: contradiction
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Hardware Requirements, Management Cluster Control Plane; NKP scaling guide: Tier: Medium,
    Management Cluster Resources
  stated: >-
    CAPI scaling guide: 3 members with 4 cores, 16 GB and a 50 GB SSD. NKP scaling guide: 3-5 control plane nodes
    that also run etcd, with 8-12 vCPU, 32-48 GB and 200 GB of NVMe.
  used: >-
    Guide sizing uses the Medium row of the NKP scaling guide (5 nodes with 12 vCPU and 48 GiB at the top of the
    tier). The value from the CAPI scaling guide is shown for comparison.
  evidence: >-
    The guides size different things. The CAPI scaling guide sizes only etcd members, while the NKP scaling guide
    sizes nodes that run both the API server and etcd. Neither cites a measurement.
  evidenceSources: [S000, S001, headroom]
  matters: "bill#ladder"

- id: etcd-at-500-clusters
  title: "etcd at 500 clusters: the guides disagree, and one differs from its own action plan"
  kind: contradiction
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Hardware Requirements, Management Cluster Control Plane; NKP scaling guide: Tier: Large,
    Management Cluster Resources, Large Tier Action Plan (phase 2)
  stated: >-
    The hardware table in the CAPI scaling guide has 4 cores/16 GB below 500 clusters, and 8 cores/32 GB/100 GB at
    500 or more. Its sizing table has 3 × 8 cores/32 GB. The table in the NKP scaling guide has 5 × 8-16 vCPU, 32-64
    GB and 300 GB. Its action plan has 5 × 16 vCPU and 64 GB.
  used: >-
    Guide sizing interpolates within the Large row of the NKP scaling guide (16 vCPU and 64 GiB at 500 clusters).
    The value from the CAPI scaling guide is shown for comparison.
  evidence: >-
    The action plan in the NKP scaling guide uses the top of that guide's own range. The two tables in the CAPI
    scaling guide agree on member size at 500 clusters, but not on member count (3-5 vs. 3).
  evidenceSources: [S000, S001, headroom]
  matters: "bill#ladder"

- id: etcd-at-5000-clusters
  title: "etcd at 5,000 clusters: one etcd cluster or several"
  kind: contradiction
  sources: [S000]
  section: "Hardware Requirements; Management Cluster Control Plane"
  stated: >-
    Hardware table: 16 cores/64 GB for 1,000-5,000 clusters, and multiple etcd clusters with 32 cores/128 GB for
    5,000 or more. Sizing table: one 5-member etcd cluster with 32 cores/128 GB for 5,000 clusters.
  used: "The sizing table: 5 members with 32 cores and 128 GB at 5,000 clusters. Larger fleets are marked as sharded."
  evidence: >-
    A fleet of 5,000 matches two rows of the hardware table. The sizing table contradicts both rows, because it uses
    the larger nodes without splitting etcd.
  evidenceSources: [S000, headroom]
  matters: "bill#ladder"

- id: etcd-members-500-to-1000
  title: "etcd member count between 500 and 1,000 clusters"
  kind: contradiction
  sources: [S000]
  section: "Hardware Requirements; Management Cluster Control Plane"
  stated: "Hardware table: 3-5 members. Sizing table: 3 at 500, 5 at 1,000."
  used: "The values in the sizing table. Member counts in between are rounded up to the next odd number."
  evidence: "Four members tolerate only one failure, the same as three, so only odd counts are useful."
  evidenceSources: [etcd-faq, headroom]
  matters: "bill#ladder"

- id: iops-at-300-clusters
  title: "Disk performance at about 300 clusters: 1,000 or 5,000 IOPS"
  kind: contradiction
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Storage Performance Requirements; NKP scaling guide: Tier: Large, etcd Configuration
    (Dedicated Cluster); Tier: Medium, etcd Configuration
  stated: >-
    CAPI scaling guide: SSD, 1,000+ IOPS and less than 10 ms below 1,000 clusters. NKP scaling guide: NVMe RAID-1,
    5,000+ IOPS and less than 5 ms p99 at 100-500 clusters, and 3,000+ IOPS at 20-100.
  used: >-
    The higher value from the two guides: 5,000 IOPS for Large and 3,000 for Medium, on NVMe without RAID. The
    strictest latency applies.
  evidence: >-
    The etcd hardware recommendations call for at least 50 sequential IOPS, or 500 under heavy load. Their examples
    range from 1,500 to 16,000 concurrent IOPS. The 1,000 IOPS in the CAPI scaling guide is below the smallest
    example, a 50-node cluster. The 3,000 and 5,000 in the NKP scaling guide are within the range.
  evidenceSources: [etcd-hardware, headroom]
  matters: "targets#etcd"

- id: etcd-quota
  title: "etcd quota: always 8 GB, or 2, 4 and 8 GB by tier"
  kind: contradiction
  sources: [S000, S001, S004]
  section: >-
    CAPI scaling guide: etcd Configuration, Implementation Checklist (phase 4); NKP scaling guide: etcd
    Configuration (each tier); Orchestration scaling notes: etcd Scaling
  stated: >-
    CAPI scaling guide: 8 GB in every configuration, but only at 1,000-5,000 clusters in its checklist. NKP scaling
    guide: 2, 4 and 8 GB. Orchestration scaling notes: a maximum of 8 GB.
  used: "8 GiB in every plan. Targets, alerts, limits, configuration and operations all use this value."
  evidence: >-
    The etcd default is 2 GiB, and etcd logs a warning above 8 GiB. Its documentation calls 8 GiB a suggested
    maximum, not a hard limit.
  evidenceSources: [etcd, etcd-limits]
  matters: "targets#etcd"

- id: compaction-retention
  title: "Compaction retention: 1 h, or 1 h, 30 min and 15 min by tier"
  kind: contradiction
  sources: [S000, S001]
  section: "CAPI scaling guide: etcd Configuration; NKP scaling guide: etcd Configuration (each tier)"
  stated: "CAPI scaling guide: 1h. NKP scaling guide: 1h (Small), 30m (Medium), 15m (Large)."
  used: "None of these values. etcd auto-compaction stays off, and kube-apiserver compacts every 5 minutes."
  evidence: >-
    The API server's compaction interval is shorter than all four values, so they would have no effect (see
    auto-compaction-moot).
  evidenceSources: [etcd, kube-apiserver]
  matters: "targets#etcd"

- id: snapshot-count
  title: "snapshot-count: 10,000 or 5,000"
  kind: contradiction
  sources: [S000, S001]
  section: "CAPI scaling guide: etcd Configuration; NKP scaling guide: Tier: Medium and Tier: Large, etcd Configuration"
  stated: "CAPI scaling guide: 10000, described as more frequent. NKP scaling guide: 10000 (Medium), 5000 (Large)."
  used: "10,000 at every size."
  evidence: >-
    kubeadm already sets 10,000, which is also the etcd default since v3.6. A value of 5,000 saves a little memory
    at the cost of more frequent snapshots.
  evidenceSources: [etcd, kubernetes]
  matters: "targets#etcd"

- id: fsync-p99
  title: "WAL fsync p99: 25, 10, 5 or 2 ms"
  kind: contradiction
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: etcd Alerts, Storage Performance Requirements, Quick Troubleshooting Guide; NKP scaling
    guide: Tier: Large, etcd Configuration, Scale Testing Checklist
  stated: >-
    CAPI scaling guide: an alert above 25 ms, and a table with 10, 5 and 2 ms depending on scale. NKP scaling guide:
    below 25 ms in the checklist, and below 5 ms for Large.
  used: >-
    WAL fsync p99: the guide's disk latency or the upstream 10 ms, whichever is stricter. Backend commit p99: 25 ms.
  evidence: >-
    The etcd FAQ specifies 10 ms for WAL fsync and 25 ms for backend commit. The guides apply 25 ms to the wrong
    metric.
  evidenceSources: [etcd-faq]
  matters: "targets#etcd"

- id: default-rate-limits
  title: "Default client rate limits: three sources disagree"
  kind: contradiction
  sources: [S000, S002, S003]
  section: >-
    CAPI scaling guide: CAPI Core Controller Manager; Metal3 blog post: Issues encountered and lessons learned;
    Metal3 experiments: Concurrency and Rate Limits
  stated: >-
    CAPI scaling guide: 20 QPS with a burst of 30. Metal3 experiments: the same for the controllers, and 10 QPS in
    client-go. Metal3 blog post: 10 QPS (client-go) and 20 QPS (controller-runtime).
  used: "The Cluster API default QPS/burst is 20/30 from v1.5.0 through v1.12, and 100/200 since v1.13.0."
  evidence: >-
    The 10 QPS cited in the Metal3 experiments is the client-go workqueue limit on requeues, not the limit on API
    calls. API calls were fixed at 20/30 until v1.5.0 added the flags.
  evidenceSources: [capi, controller-runtime]
  matters: "sources#controllers"

- id: tuned-rate-limits
  title: "Tuned rate limits: four different QPS/burst pairs"
  kind: contradiction
  sources: [S000, S001, S002, S003]
  section: >-
    CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier), Insights
    from PayPal; Metal3 blog post: script; Metal3 experiments: Version 3
  stated: >-
    The CAPI scaling guide, the NKP scaling guide (Medium and above) and the Metal3 blog post use 100/200. The NKP
    scaling guide uses 30/50 for Small, and cites 400/800 for PayPal's scheduler. The Metal3 experiments used
    200/300 in the run that reached 1,000 clusters.
  used: >-
    Headroom calculates its own values. 100/200 is the default since Cluster API v1.13.0. 200/300 is the only pair
    backed by a measured run in the Metal3 experiments.
  evidence: >-
    Each pair applies to a different component or setup. On v1.13.0 and later, the 30/50 in the NKP scaling guide
    would lower the limit.
  evidenceSources: [capi, S003]
  matters: "sources#controllers"

- id: sync-period
  title: "sync-period: 10, 20 or 30 minutes"
  kind: contradiction
  sources: [S000, S001, S002]
  section: >-
    CAPI scaling guide: CAPI Core Controller Manager; NKP scaling guide: Controller Configuration (each tier);
    Metal3 blog post: Issues encountered
  stated: >-
    CAPI scaling guide: 30m. NKP scaling guide: 10m, 20m and 30m by tier. Metal3 blog post: the default of 10
    minutes.
  used: "10 minutes, the default in every version."
  evidence: >-
    The default is still 10m in v1.14. A resync replays objects from the informer cache without relisting them, so a
    longer period saves reconciles, not large reads.
  evidenceSources: [capi, controller-runtime]
  matters: "sources#controllers"

- id: slow-creation-cause
  title: "Why 300 clusters took 135 minutes"
  kind: contradiction
  sources: [S000, S002, S003]
  section: >-
    CAPI scaling guide: Quick Reference: Known Fixes; Metal3 blog post: Issues encountered; Metal3 experiments:
    Performance and metrics
  stated: >-
    CAPI scaling guide: the fix is namespace sharding. Metal3 blog post and experiments: raise concurrency first,
    then rate limits.
  used: "Raise concurrency and rate limits first. Sharding is not a proven fix."
  evidence: >-
    The Metal3 experiments measured 135 minutes with defaults and about 70 with a KCP concurrency of 100. In their
    third setup, the first 300 clusters took 10 + 15 + 35 = 60 minutes with defaults and 10 + 10 + 15 = 35 when
    tuned. The setups differ, so the results are not directly comparable. The experiments include a sharding script
    but report no result for it.
  evidenceSources: [S002, S003]
  matters: "sources#scale-proof"

- id: scale-proofs-differ
  title: "The three 1,000-cluster runs are not comparable"
  kind: contradiction
  sources: [S002, S003]
  section: "Metal3 blog post: text before Conclusion and next steps; Metal3 experiments: Performance and metrics"
  stated: >-
    Metal3 experiments: about 255 minutes (third setup, tuned) and about 22.5 hours (first setup, KCP concurrency
    500). Metal3 blog post: about 15 minutes.
  used: "The three runs are shown separately, each with its setup."
  evidence: >-
    The Metal3 blog post used the in-memory provider with v1.7.2 on one laptop. The Metal3 experiments used an older
    release with simulated hosts, and either shared or separate API servers. Clusters in the experiments had one
    machine each. We infer that the same is true of the last run in the blog post.
  evidenceSources: [S002, S003]
  matters: "sources#scale-proof"

- id: machines-per-cluster
  title: "Machines per cluster: 1, 10 or 20-25"
  kind: contradiction
  sources: [S000, S001, S002, S003]
  section: >-
    CAPI scaling guide: Management Cluster Control Plane; NKP scaling guide: Scale Tiers Overview; Metal3 blog post:
    introduction; Metal3 experiments: Goal
  stated: >-
    CAPI scaling guide: 10 in every row. NKP scaling guide: 20-25 at the top of each tier. Metal3 blog post and
    experiments: 1.
  used: >-
    Clusters and machines are separate inputs, with a default of 20 machines per cluster. Each input maps to a scale
    tier, and the higher tier applies.
  evidence: >-
    CAPI scaling guide: 1K/100 = 5K/500 = 10. NKP scaling guide: 500/20 = 25, 2,500/100 = 25, 10,000/500 = 20,
    50,000/2,000 = 25. Per-cluster values from one source therefore do not apply to another.
  evidenceSources: [S000, S001, S002, S003, headroom]
  matters: "home"

- id: api-server-at-1000-clusters
  title: "API servers at about 1,000 clusters: the guides far exceed measured usage"
  kind: contradiction
  sources: [S000, S001, S003]
  section: >-
    CAPI scaling guide: Management Cluster Control Plane; NKP scaling guide: Tier: XL, Per-Regional Management
    Cluster Resources; Metal3 experiments: Resource usage
  stated: >-
    CAPI scaling guide: 5 API servers with 16 cores/32 GB. NKP scaling guide: 5 nodes with 16-24 vCPU and 64-96 GB
    for about 600 clusters. Metal3 experiments: 3 idle API servers used 0.95 to 3.6 cores and 4.1 to 4.3 GiB each.
  used: >-
    Guide sizing uses the rows in the NKP scaling guide. The measurement and the value from the CAPI scaling guide
    are shown for comparison.
  evidence: >-
    The Metal3 experiments measured 3,559, 950 and 1,935 millicores and 4,418, 4,255 and 4,241 MiB with 1,000
    single-machine clusters. A fleet of 15,000 machines needs more, so the measurement is a lower bound, not a
    recommended size.
  evidenceSources: [S003, S000, S001]
  matters: "bill#ladder"

- id: xl-region-versus-action-plan
  title: "XL tier, per region: the table and the action plan give different sizes"
  kind: contradiction
  sources: [S001]
  section: "Tier: XL, Per-Regional Management Cluster Resources; XL Tier Action Plan, Phase 3"
  stated: "Table: 352-584 vCPU per region. Action plan: Large tier sizing per region, which is 264-448 vCPU."
  used: "The range in the regional table."
  evidence: >-
    A region has about 600 clusters and 15,000 machines. The Large tier is intended for at most 500 clusters and
    10,000 machines.
  evidenceSources: [S001]
  matters: "bill#layout"

- id: xl-region-over-large-cap
  title: "XL tier, per region: more load per management cluster than the Large tier allows"
  kind: contradiction
  sources: [S001]
  section: "Tier: XL, Architecture: Multiple Regional Management Clusters; Scale Tiers Overview"
  stated: >-
    About 600 clusters and 15,000 machines per regional management cluster. The Large tier ends at 500 and 10,000.
  used: >-
    600 clusters and 15,000 machines per management cluster in XL (500 and 15,000 in Extreme), sized with the XL
    regional rows.
  evidence: >-
    15,000 Machine objects is 150% of the 10,000 per type that KEP-95 suggests as a maximum. This is a soft limit,
    but the load is outside the published range.
  evidenceSources: [S001, kep-95]
  matters: "bill#layout"

- id: fleet-controller-size
  title: "Fleet controller: 8 vCPU in the diagram, 48-72 in the table"
  kind: contradiction
  sources: [S001]
  section: "Tier: XL, Architecture: Multiple Regional Management Clusters; Fleet Controller Resources"
  stated: "Diagram: 8 vCPU and 16 GB of RAM. Table: 6 nodes, 48-72 vCPU, 192-288 GB, 1.5 TB."
  used: "The table: 6 nodes, 48-72 vCPU."
  evidence: >-
    The table adds up (3 × 8 + 3 × 8 = 48 and 3 × 8 + 3 × 16 = 72 vCPU; 96 + 96 = 192 and 96 + 192 = 288 GB). The
    diagram shows less memory than a single control plane node in the table.
  evidenceSources: [S001]
  matters: "bill#layout"

- id: federation-controller-nodes
  title: "Federation controller: 3 or 3-5 nodes"
  kind: contradiction
  sources: [S001]
  section: "Tier: Extreme, Resource Summary for Extreme Tier; Extreme Tier Action Plan, Phase 2"
  stated: "Summary and diagram: 3 instances for high availability. Action plan: 3-5 nodes."
  used: "3 nodes."
  evidence: "The total includes only 3 nodes (3 × 16 = 48 vCPU), and the guide gives no reason for two more."
  evidenceSources: [S001, headroom]
  matters: "bill#layout"

- id: hub-size
  title: "Regional hub: 500-600 clusters or 1,000-2,000"
  kind: contradiction
  sources: [S001]
  section: "Extreme Tier Action Plan, Phase 1 and Phase 3; Tier: Extreme, diagram"
  stated: >-
    Phase 1: each hub manages 500-600 clusters. Phase 3: 2-4 management clusters per hub, with 500 clusters each in
    the diagram.
  used: >-
    500 is interpreted as clusters per management cluster, not per hub. Hubs = max(3, regions), with at most one hub
    per management cluster.
  evidence: "2 × 500 to 4 × 500 = 1,000-2,000 clusters per hub, two to four times the number in phase 1."
  evidenceSources: [S001, headroom]
  matters: "bill#layout"

- id: large-workers-versus-action-plan
  title: "Large tier workers: the table and the action plan differ"
  kind: contradiction
  sources: [S001]
  section: "Tier: Large, Management Cluster Resources; Large Tier Action Plan, Phase 2"
  stated: >-
    Table: 5-8 observability nodes (16-24 vCPU, 64-96 GB) and 4-6 controller nodes (16 vCPU, 32-64 GB). Action plan:
    8-12 workers with 16-24 vCPU and 64-96 GB.
  used: "The two rows in the table."
  evidence: >-
    The table has 5 + 4 = 9 to 8 + 6 = 14 nodes, and the action plan has 8-12. The action plan also gives controller
    nodes as much memory as observability nodes. The tier's stated vCPU and node totals match the table.
  evidenceSources: [S001]
  matters: "bill"

- id: medium-workers-versus-action-plan
  title: "Medium tier workers: same count, different sizes"
  kind: contradiction
  sources: [S001]
  section: "Tier: Medium, Management Cluster Resources; Medium Tier Action Plan, Phase 1"
  stated: >-
    Table: 3-5 observability nodes (12-16 vCPU, 32-64 GB) and 2-3 controller nodes (8-12 vCPU, 16-32 GB). Action
    plan: 5-8 workers, all with 12-16 vCPU and 32-64 GB.
  used: "The two rows in the table."
  evidence: >-
    Both have 3 + 2 = 5 to 5 + 3 = 8 nodes, but the action plan makes controller nodes as large as observability
    nodes. The tier's stated node, vCPU and memory totals match the table.
  evidenceSources: [S001]
  matters: "bill"

- id: medium-thresholds-versus-checklist
  title: "Medium tier thresholds are twice as strict as the checklist"
  kind: contradiction
  sources: [S001]
  section: >-
    Medium Tier Action Plan, Phase 3: Scale Testing; Scale Testing Checklist, During Scale: CAPI Monitoring
  stated: "Action plan: reconcile p99 below 30 s and workqueue depth below 50. Checklist: below 60 s and below 100."
  used: "Use the stricter thresholds, 30 s and 50, when testing a Medium fleet."
  evidence: >-
    The checklist applies to every tier. Its 60 s is also the histogram's top bucket, so it cannot be used as an
    alert threshold (see reconcile-alert-never-fires).
  evidenceSources: [S001, controller-runtime]
  matters: "sources#metrics"

- id: capx-concurrency-values
  title: "CAPX concurrency: four sets of values for flags that do not exist"
  kind: contradiction
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX); NKP scaling guide: Tier: Medium, CAPX
    Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: >-
    CAPI scaling guide: 50 (clusters) and 100 (machines). NKP scaling guide: 30 and 50 for Medium, 50 and 100 in the
    CAPX section, and 50 for machines only in the patch.
  used: "None of these values. CAPX has one flag for all its controllers, --max-concurrent-reconciles (default 10)."
  evidence: "Neither concurrency flag exists in any release from v0.2.1 through v1.10.3 (see capx-concurrency-flags)."
  evidenceSources: [capx]
  matters: "sources#controllers"

- id: bootstrap-patch-differs
  title: "Bootstrap controller: the manifest and the script differ"
  kind: contradiction
  sources: [S000]
  section: "Kubeadm Bootstrap Controller; One-Shot Patch Commands"
  stated: "The manifest sets cluster-concurrency=100 on the bootstrap controller, but the script does not."
  used: "Omit the flag, as the script does."
  evidence: "The flag has had no effect since v1.6.0 and was removed in v1.13.0 (see cluster-concurrency-bootstrap)."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: edition-gap
  title: "NKP editions: the cluster ranges have gaps and end below the guide's own tiers"
  kind: contradiction
  sources: [S001]
  section: "NKP Edition Considerations; Scale Tiers Overview"
  stated: >-
    Starter: 1-5 clusters. Pro: 20-50. Ultimate: 50-100+ per management cluster. The Large tier puts 100-500
    clusters on one management cluster.
  used: "The numbers are attributed to the guide and do not limit the BOM. Confirm them with Nutanix."
  evidence: >-
    No edition covers 6 to 19 clusters. The Large tier's 100-500 clusters fall in the open-ended range of the
    highest edition (100+). We found no maximum in the Nutanix documentation.
  evidenceSources: [S001, nutanix-docs]
  matters: "sources#editions"

- id: nodes-per-cluster
  title: "Nodes per workload cluster: 100 to 100,000"
  kind: contradiction
  sources: [S000, S004]
  section: >-
    CAPI scaling guide: Cloud Provider Specific Solutions, Scaling Case Studies; Orchestration scaling notes: Node
    Scaling
  stated: >-
    CAPI scaling guide: 100 on AWS (a quota), 15,000 on GKE, 5,000 on AKS, 100K in an EKS case study. Orchestration
    scaling notes: 5,000.
  used: >-
    Assume 5,000 nodes per workload cluster, the published Kubernetes scalability threshold. The BOM does not
    currently depend on this value.
  evidence: >-
    The other numbers are an adjustable quota, provider limits and one special case. None of them applies to a
    management cluster.
  evidenceSources: [k8s-slos]
  matters: "workload"

- id: prism-central-size-straddles-tier
  title: "Prism Central sizes do not line up with the scale tiers"
  kind: contradiction
  sources: [S001]
  section: "Prism Central Sizing for Scale; Scale Tiers Overview"
  stated: >-
    A Large Prism Central for the Medium tier (500-2,000 VMs). X-Large or multiple instances for the Large tier and
    above (2,000+ VMs). The Medium tier extends to 2,500 machines.
  used: >-
    The guide's sizing uses the VM count instead of the tier: Small up to 500, Large up to 2,000, and then X-Large or several
    Large instances. Calculated sizing uses Nutanix's own limits.
  evidence: >-
    A Medium fleet of 2,001-2,500 machines matches both rows. Unconfirmed secondary sources put the limit for one
    Prism Central at about 12,000 VMs, far higher than the guide does. Confirm it with Nutanix.
  evidenceSources: [S001, headroom]
  matters: "sources#prism-central"

- id: vm-create-times
  title: "VM creation time: 30-120 s, 5 minutes or 15 minutes"
  kind: contradiction
  sources: [S001]
  section: "Prism Central API Considerations; CAPX Controller Configuration; Scale Testing Checklist"
  stated: "Typical time: 30-120 s. Timeout: 15m. Checklist: p95 below 5 minutes."
  used: "30-120 s is the typical time, and 5 minutes is a test threshold. The 15-minute timeout is not a real setting."
  evidence: >-
    The three values measure different things, and CAPX has never had the timeout flag (see capx-vm-timeouts). The
    guide cites no measurement for these times.
  evidenceSources: [S001, capx]
  matters: "sources#prism-central"

- id: etcd-1000-writes
  title: "1,000 etcd writes per second is a planning value, not a limit"
  kind: contradiction
  sources: [S004]
  section: "etcd Scaling"
  stated: "At most 1,000 writes per second."
  used: "Treat it as a conservative planning value, not a hard limit. The BOM does not currently depend on this value."
  evidence: >-
    The published etcd benchmark reaches 44,341 writes/s to the leader and 50,104 to all members, with 1,000 clients
    and 256-byte values on three 8-vCPU machines. A single client reaches 583 writes/s. Cluster API objects are much
    larger than 256 bytes, so we consider a conservative value reasonable.
  evidenceSources: [etcd-performance, headroom]
  matters: "targets#etcd"

- id: kube-api-qps
  title: "--kube-api-qps was added in v1.5.0 and defaults to 100 since v1.13.0"
  kind: flag
  sources: [S000, S001, S003]
  section: >-
    CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier); Metal3
    experiments: Concurrency and Rate Limits
  stated: >-
    CAPI scaling guide: default 20, raise to 100 above 500 clusters. NKP scaling guide: 30 (Small). Metal3
    experiments: not configurable, default 20.
  used: >-
    The default is 20 from Cluster API v1.5.0 through v1.12, and 100 since v1.13.0. Never set it below the default.
  evidence: >-
    The core, KCP and bootstrap controllers have had the flag since v1.5.0 (PR #8579). It was not backported, so the
    limit is fixed through v1.4.9. After scale tests, PR #13317 raised the default to 100 in v1.13.0, so the 30 in
    the NKP scaling guide would now lower it.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: kube-api-burst
  title: "--kube-api-burst defaults to 200 since v1.13.0"
  kind: flag
  sources: [S000, S001, S003]
  section: >-
    CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier); Metal3
    experiments: Concurrency and Rate Limits
  stated: >-
    CAPI scaling guide: default 30, raise to 200 above 500 clusters. NKP scaling guide: 50 (Small). Metal3
    experiments: not configurable, default 30.
  used: "The default is 30 from v1.5.0 through v1.12, and 200 since v1.13.0. Never set it below the default."
  evidence: >-
    The flag has the same history as --kube-api-qps in the core, KCP and bootstrap controllers. The 50 in the NKP
    scaling guide is a quarter of the current default.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: cluster-concurrency-core
  title: "--cluster-concurrency on the core controller defaults to 50 since v1.13.0"
  kind: flag
  sources: [S000, S001, S002]
  section: >-
    CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier); Metal3
    blog post: Issues encountered
  stated: >-
    CAPI scaling guide and Metal3 blog post: default 10, set to 100. NKP scaling guide: 20 (Small), 50 (Medium), 100
    (Large).
  used: >-
    The default is 10 through v1.12, and 50 since v1.13.0. On v1.13.0 and later, setting 20 lowers concurrency and
    setting 50 has no effect.
  evidence: "PR #13496 raised the core controller's default to 50 in v1.13.0."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: cluster-concurrency-bootstrap
  title: "--cluster-concurrency crashes the bootstrap controller on v1.13.0 and later"
  kind: flag
  sources: [S000, S002]
  section: "CAPI scaling guide: Kubeadm Bootstrap Controller; Metal3 blog post: script"
  stated: "Both sources set --cluster-concurrency=100 on capi-kubeadm-bootstrap-controller-manager."
  used: "Omit the flag. It was replaced by --clustercache-concurrency in v1.9.0."
  evidence: >-
    The flag was added in v1.5.0, marked as having no effect in v1.6.0, and removed in v1.13.0 (PR #13288, listed in
    the v1.12-to-v1.13 migration notes). A controller exits at startup on an unknown flag, so keeping the patch
    causes a crash loop after the upgrade.
  evidenceSources: [capi, capi-book]
  matters: "sources#controllers"

- id: machine-concurrency
  title: "--machine-concurrency defaults to 100 since v1.13.0"
  kind: flag
  sources: [S000, S001, S002]
  section: >-
    CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier); Metal3
    blog post: script
  stated: >-
    CAPI scaling guide and Metal3 blog post: default 10, set to 100. NKP scaling guide: 20 (Small), 100 (Medium and
    Large).
  used: >-
    The default is 10 through v1.12, and 100 since v1.13.0. On v1.13.0 and later, setting 20 lowers concurrency and
    setting 100 has no effect.
  evidence: "The core controller's default was raised to 100 in v1.13.0."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: machine-set-and-deployment-concurrency
  title: "MachineSet, MachineDeployment, MachinePool and MachineHealthCheck concurrency now defaults to 50"
  kind: flag
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: >-
    CAPI scaling guide: set 50 for MachineDeployment, MachineSet and MachineHealthCheck (the first two default to
    10). NKP scaling guide: 50 for the first two (Medium).
  used: >-
    The default is 10 through v1.12, and 50 since v1.13.0, for --machineset-concurrency,
    --machinedeployment-concurrency, --machinepool-concurrency and --machinehealthcheck-concurrency.
  evidence: >-
    Since v1.13.0, the recommended 50 is the default and does not need to be set. Neither guide mentions
    --machinepool-concurrency.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: clustertopology-concurrency
  title: "--clustertopology-concurrency is missing from every guide"
  kind: missing
  sources: [S000, S001, S002]
  section: >-
    CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration, ClusterClass for
    Standardized Scale; Metal3 blog post: script
  stated: >-
    The flag is never set, although the NKP scaling guide recommends ClusterClass and the Metal3 blog post uses it
    to create clusters.
  used: >-
    If you use ClusterClass, check --clustertopology-concurrency first. The default is 10 through v1.12, and 50
    since v1.13.0.
  evidence: >-
    The core controller has had the flag since at least v1.0. It sets how many managed topologies are reconciled
    concurrently.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: other-core-concurrency
  title: "ClusterClass, ClusterResourceSet and ExtensionConfig concurrency still defaults to 10"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Not mentioned."
  used: >-
    These flags default to 10 in every version, including v1.13.0: --clusterclass-concurrency (since v1.1),
    --clusterresourceset-concurrency (since at least v1.0) and --extensionconfig-concurrency (since v1.2).
  evidence: "v1.13.0 raised the other concurrency defaults but not these three."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: kubeadmcontrolplane-concurrency
  title: "--kubeadmcontrolplane-concurrency defaults to 100 since v1.13.0"
  kind: flag
  sources: [S000, S001, S002]
  section: >-
    CAPI scaling guide: Kubeadm Control Plane Controller; NKP scaling guide: Tier: Medium, Controller Configuration;
    Metal3 blog post: script
  stated: "CAPI scaling guide and Metal3 blog post: default 10, set to 100. NKP scaling guide: 50 (Medium)."
  used: "The default is 10 through v1.12, and 100 since v1.13.0. On v1.13.0 and later, setting 50 halves concurrency."
  evidence: "The KCP controller's default was raised to 100 in v1.13.0."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: kubeadmconfig-concurrency
  title: "--kubeadmconfig-concurrency defaults to 100, and the NKP scaling guide has no bootstrap settings"
  kind: flag
  sources: [S000, S001, S002]
  section: >-
    CAPI scaling guide: Kubeadm Bootstrap Controller; NKP scaling guide: Controller Configuration (each tier);
    Metal3 blog post: script
  stated: >-
    CAPI scaling guide and Metal3 blog post: default 10, set to 100. NKP scaling guide: no bootstrap controller
    settings in any tier.
  used: >-
    The default is 10 through v1.12, and 100 since v1.13.0. Before v1.13.0, tune the bootstrap controller along with
    the core and KCP controllers.
  evidence: "The bootstrap controller's default was raised to 100 in v1.13.0."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: clustercachetracker-concurrency
  title: "--clustercachetracker-concurrency existed only from v1.6.0 through v1.8"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Not mentioned."
  used: "v1.6.0 through v1.8: --clustercachetracker-concurrency (default 10). Since v1.9.0: --clustercache-concurrency."
  evidence: "The flag was renamed in all three controllers in v1.9.0. The old name is no longer accepted."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: clustercache-concurrency
  title: "--clustercache-concurrency defaults to 100 since v1.9.0"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Not mentioned."
  used: >-
    Since v1.9.0, the core, KCP and bootstrap controllers default to 100, the value that the guides recommend for
    other concurrency flags.
  evidence: >-
    The flag sets how many workload clusters the connection cache processes concurrently. The default is 100 in both
    v1.9.0 and v1.13.0.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: clustercachetracker-client-limits
  title: "--clustercachetracker-client-qps and -burst existed only in v1.8"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Not mentioned."
  used: >-
    v1.8: --clustercachetracker-client-qps (20) and -burst (30). Since v1.9.0: --clustercache-client-qps and -burst.
  evidence: "The flags were added to all three controllers in v1.8.0 and renamed in v1.9.0."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: clustercache-client-limits
  title: "Calls to workload clusters have a separate rate limit, still 20/30"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Only the rate limit for calls to the management cluster is tuned."
  used: >-
    --clustercache-client-qps (20) and --clustercache-client-burst (30) apply per workload cluster. They were added
    in v1.9.0 and are unchanged in v1.14.
  evidence: >-
    v1.13.0 raised --kube-api-qps and -burst, but not these two flags. They limit a controller's calls to a single
    workload cluster, so the limit is not shared across the fleet.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: sync-period-resync
  title: "--sync-period defaults to 10m in all three controllers and does not trigger a LIST"
  kind: flag
  sources: [S000, S001]
  section: "CAPI scaling guide: CAPI Core Controller Manager; NKP scaling guide: Controller Configuration (each tier)"
  stated: >-
    Set only on the core controller, to reduce periodic reconciliation. CAPI scaling guide: 30m. NKP scaling guide:
    10m to 30m.
  used: "The core, KCP and bootstrap controllers still default to 10m in v1.14. Apply any change to all three."
  evidence: >-
    The controller-runtime default would be 10 hours. On each resync, the controllers reconcile their cached objects
    (pkg/cache, v0.23) without relisting them from the API server.
  evidenceSources: [capi, controller-runtime]
  matters: "sources#controllers"

- id: namespace-flag-one-namespace
  title: "--namespace accepts exactly one namespace"
  kind: flag
  sources: [S000, S001, S003]
  section: >-
    CAPI scaling guide: Pattern 1: Namespace Sharding; NKP scaling guide: Tier: Large, Architecture: Namespace
    Sharding; Metal3 experiments: Goal
  stated: >-
    Both guides: each controller instance watches one shard namespace with 150 to 500 clusters. Metal3 experiments:
    one namespace per workload cluster.
  used: >-
    Each instance watches one namespace, so all clusters in a shard must share that namespace. Using one namespace
    per cluster rules out sharding.
  evidence: >-
    The flag sets the cache's default namespace (internal/setup, v1.13), so it does reduce watches and memory. It
    has existed since at least v1.0 and is empty by default.
  evidenceSources: [capi]
  matters: "sources#sharding"

- id: watch-filter-saves-no-memory
  title: "--watch-filter splits the work but does not reduce watches or memory"
  kind: missing
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1: Namespace Sharding; NKP scaling guide: Pattern 1: Label-Based Controller Sharding
  stated: >-
    Not mentioned. The NKP scaling guide describes label-based sharding as more flexible than namespace sharding.
  used: >-
    The closest real flag is --watch-filter, which matches the cluster.x-k8s.io/watch-filter label. Do not rely on
    it to reduce load.
  evidence: >-
    The flag only filters events by object label (util/predicates/generic_predicates.go, v1.13). Every instance
    still watches and caches all objects.
  evidenceSources: [capi]
  matters: "sources#sharding"

- id: label-selector-never-existed
  title: "--label-selector never existed in Cluster API"
  kind: flag
  sources: [S001]
  section: "Pattern 1: Label-Based Controller Sharding"
  stated: "--label-selector=cluster-region=us and =eu on two copies of the core controller."
  used: "Sharding by an arbitrary label is not supported. The closest flag is --watch-filter."
  evidence: >-
    The core, KCP and bootstrap controllers do not define the flag in any minor release from v1.0.0 through v1.14.0.
    A controller exits at startup on an unknown flag.
  evidenceSources: [capi]
  matters: "sources#sharding"

- id: leader-elect-resource-name-never-existed
  title: "--leader-elect-resource-name never existed in Cluster API"
  kind: flag
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1: Namespace Sharding; NKP scaling guide: Tier: Large, Controller Configuration (Per
    Shard); Pattern 1: Label-Based Controller Sharding
  stated: "Each shard sets its own lease name, such as capi-controller-shard-a, in the capi-system namespace."
  used: >-
    The lease name is not configurable. Run each instance in a separate namespace, because the lease is created in
    the instance's namespace.
  evidence: >-
    The names are hard-coded (controller-leader-election-capi, kubeadm-control-plane-manager-leader-election-capi,
    kubeadm-bootstrap-manager-leader-election-capi). The flag belongs to kube-controller-manager and kube-scheduler.
  evidenceSources: [capi]
  matters: "sources#sharding"

- id: leader-elect-already-set
  title: "--leader-elect is already set in the release manifests"
  kind: flag
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1, CAPX Controller Tuning; NKP scaling guide: Pattern 1: Label-Based Controller
    Sharding
  stated: "--leader-elect or --leader-elect=true is added to sharded core controllers and to CAPX Deployments."
  used: "No change is needed. Leader election is off by default in the code, but the release manifests enable it."
  evidence: >-
    The lease duration is 15 s (renew 10 s, retry 2 s) for the core and bootstrap controllers, and 60 s (renew 40 s,
    retry 5 s) for KCP. KCP therefore takes the longest to replace a failed leader.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: remote-grace-periods
  title: "Grace periods for unreachable workload clusters are not covered"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Not mentioned."
  used: >-
    v1.9.0 added --remote-connection-grace-period (50s) and --remote-conditions-grace-period (5m). KCP also has the
    conditions flag.
  evidence: >-
    The controller does not start unless the conditions grace period is at least 2m and longer than the connection
    grace period. The flags control how soon conditions report an unreachable workload cluster.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: metrics-bind-addr-removed
  title: "--metrics-bind-addr was deprecated in v1.6.0 and removed in v1.9.0"
  kind: flag
  sources: [S000]
  section: "Prometheus ServiceMonitors"
  stated: "Scrapes a port named https, without saying which flag exposes the metrics."
  used: "Use --diagnostics-address (:8443, with authentication and authorization) or --insecure-diagnostics."
  evidence: >-
    --diagnostics-address replaced the flag in v1.6.0. The old flag was accepted with a warning through v1.8 and is
    rejected since v1.9.0. v1.13 serves metrics on container port 8443, named metrics.
  evidenceSources: [capi]
  matters: "sources#metrics"

- id: node-drain-client-timeout-removed
  title: "--node-drain-client-timeout-duration existed only from v1.5 through v1.8"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Not mentioned."
  used: "Do not set it on v1.9.0 or later. In earlier versions, the default was 10s."
  evidence: "The core controller has the flag in v1.5.0 and v1.8.0, but not in v1.9.0 or later."
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: reconciler-rate-limiting
  title: "v1.13 reconciles each object at most once per second"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Only QPS, burst and concurrency are described as tunable."
  used: >-
    Since v1.13.0, the PriorityQueue and ReconcilerRateLimiting feature gates are beta and enabled by default. They
    allow at most one reconcile per object per second.
  evidence: >-
    In feature/feature.go, both gates are alpha and disabled in v1.12.0, and beta and enabled in v1.13.0. They limit
    repeated reconciles of the same object, not the number of objects.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: cache-sync-timeout
  title: "v1.13 waits up to 5 minutes for caches to sync at startup"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Controller Configuration (each tier)"
  stated: "Not mentioned."
  used: "CacheSyncTimeout is hard-coded to 5 minutes in v1.13. There is no flag for it."
  evidence: >-
    The core, KCP and bootstrap controllers use this timeout because caches fill slowly in large fleets. We infer
    that older versions, which have a shorter timeout, may restart while still loading.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: clusterclass-feature-gate
  title: "ClusterClass is still behind a feature gate"
  kind: manifest
  sources: [S001]
  section: "ClusterClass for Standardized Scale"
  stated: "ClusterClass is available with CAPI v1.5+."
  used: "Set CLUSTER_TOPOLOGY=true when you install the providers. This applies to every version through v1.14. From v1.15, the gate is enabled by default."
  evidence: >-
    The ClusterTopology gate was added in v0.4 and is still alpha and disabled in v1.14.0 (feature/feature.go). It
    did not change in v1.5.
  evidenceSources: [capi]
  matters: "sources#manifests"

- id: applicationset-without-project
  title: "The ApplicationSet is rejected because its Applications have no project"
  kind: manifest
  sources: [S001]
  section: "Actionable Steps by Scale Tier, XL, Phase 2"
  stated: "An ApplicationSet whose template has a destination and a source, but no project."
  used: "Set a dedicated project in the template: an AppProject restricted to this repository and these clusters."
  evidence: >-
    spec.project is required in an Application, including in the template. The published CRD rejects the guide's
    manifest.
  evidenceSources: [argo-cd]
  matters: "sources#manifests"

- id: applicationset-may-prune
  title: "Nothing prevents the ApplicationSet from deleting clusters"
  kind: manifest
  sources: [S001]
  section: "Actionable Steps by Scale Tier, XL, Phase 2"
  stated: "An ApplicationSet without a sync policy."
  used: "Set preserveResourcesOnDeletion on the ApplicationSet, and disable pruning in its Applications."
  evidence: >-
    Removing an element from the list deletes its Application and, by default, the resources that it deployed.
    Deleting a Cluster object also deletes its machines.
  evidenceSources: [argo-cd]
  matters: "sources#manifests"

- id: clusterclass-infrastructure-missing
  title: "The ClusterClass is rejected because it has no infrastructure reference"
  kind: manifest
  sources: [S001]
  section: "ClusterClass for Standardized Scale"
  stated: "A ClusterClass with a control plane, workers and variables, but no spec.infrastructure."
  used: "Add spec.infrastructure with a reference to a NutanixClusterTemplate."
  evidence: >-
    The webhook validates that reference in every ClusterClass (ClusterClassReferencesAreValid in v1.10,
    ClusterClassTemplatesAreValid in v1.13), and v1beta2 lists the field as required.
  evidenceSources: [capi]
  matters: "sources#manifests"

- id: clusterclass-variables-unused
  title: "The ClusterClass declares three unused variables"
  kind: manifest
  sources: [S001]
  section: "ClusterClass for Standardized Scale"
  stated: >-
    workerReplicas, controlPlaneReplicas and clusterRegion are declared, and two of them are required. The example
    cluster sets workerReplicas and clusterRegion.
  used: "Set replicas in spec.topology. A variable has no effect unless a patch in the ClusterClass uses it."
  evidence: >-
    The ClusterClass has no patches. The example cluster sets its replica counts (3 and 5) directly in the topology,
    in addition to workerReplicas: 5.
  evidenceSources: [capi]
  matters: "sources#manifests"

- id: cluster-api-v1beta1-deprecated
  title: "cluster.x-k8s.io/v1beta1 is deprecated and will be removed"
  kind: manifest
  sources: [S001]
  section: >-
    CAPI In-Memory Provider; Pattern 1: Label-Based Controller Sharding; ClusterClass for Standardized Scale;
    Large Tier Action Plan (phase 4)
  stated: "Every Cluster API example uses v1beta1."
  used: "Use v1beta2 for new manifests."
  evidence: >-
    v1beta2 has been the storage version since v1.11. The Cluster API Book for v1.14 lists v1beta1 as deprecated,
    with removal tentatively planned for April 2027.
  evidenceSources: [capi, capi-book]
  matters: "sources#manifests"

- id: kubeadm-v1beta3-superseded
  title: "kubeadm.k8s.io/v1beta3 is superseded by v1beta4"
  kind: manifest
  sources: [S001]
  section: "Pattern 2: Dedicated etcd Cluster"
  stated: "The external etcd example uses kubeadm.k8s.io/v1beta3."
  used: "Use v1beta4 if your kubeadm version supports it."
  evidence: >-
    The kubeadm package documentation marks v1beta3 as deprecated in favor of v1beta4. We read only an excerpt, so
    check the release that you run.
  evidenceSources: [kubernetes]
  matters: "sources#manifests"

- id: in-memory-provider-gone
  title: "The in-memory provider exists only in v1.5 through v1.9"
  kind: manifest
  sources: [S001, S002]
  section: "NKP scaling guide: CAPI In-Memory Provider for Scale Testing; Metal3 blog post: script"
  stated: >-
    NKP scaling guide: clusterctl init --infrastructure in-memory and the InMemoryCluster kind (v1alpha1), without a
    version. Metal3 blog post: the same provider, pinned to v1.7.2.
  used: >-
    On v1.10 and later, use the CAPD DevCluster and DevMachine kinds with backend.inMemory. The script in the Metal3
    blog post requires its pinned version.
  evidence: >-
    The clusterctl provider name and the InMemoryCluster type exist in v1.9.0 but not in v1.10.0, so the example in
    the NKP scaling guide fails on current releases.
  evidenceSources: [capi]
  matters: "sources#manifests"

- id: kcp-private-key-caching
  title: "KCP has cached private keys since v1.4.3 and v1.5.0"
  kind: missing
  sources: [S000, S002, S003]
  section: >-
    CAPI scaling guide: Quick Reference: Known Fixes; Metal3 blog post: Issues encountered; Metal3 experiments:
    Resource usage
  stated: >-
    CAPI scaling guide and Metal3 blog post: fixed, but no version is given. Metal3 experiments: KCP used 16,531
    millicores with 1,000 idle clusters.
  used: >-
    Fixed in v1.4.3 and v1.5.0 (PR #8617). The Metal3 measurement predates the fix and is used only as an upper
    bound.
  evidence: >-
    The caching code is in v1.4.3 but not in v1.4.2. The pull request reports a drop from 200-300 to about 50
    millicores with 10 idle clusters. We read only an excerpt.
  evidenceSources: [capi, S003]
  matters: "sources#scale-proof"

- id: multi-instance-best-effort
  title: "Multiple instances of a provider have only best-effort support"
  kind: missing
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1: Namespace Sharding; NKP scaling guide: Tier: Large, Architecture: Namespace
    Sharding
  stated: "Sharding is presented as a standard pattern, with no mention of its support status."
  used: "Expect only best-effort support, and plan to build and test the manifests yourself."
  evidence: >-
    The Cluster API Book requires providers to support --namespace and --watch-filter, but the project does not
    publish or test multi-instance manifests. All instances share the same CRDs and webhooks.
  evidenceSources: [capi-book]
  matters: "sources#sharding"

- id: clusterctl-client-limits
  title: "clusterctl has its own hard-coded client rate limits"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: Controller Tuning Fixes; NKP scaling guide: Actionable Steps by Scale Tier"
  stated: "The advice on migrating and upgrading large management clusters does not mention clusterctl."
  used: >-
    Plan for a QPS/burst of 20/100 through clusterctl v1.13.3, and 500/1,000 since v1.13.4. The limits are not
    configurable.
  evidence: >-
    The limits are defined in cmd/clusterctl/client/cluster/proxy.go (checked in v1.0.0 through v1.13.3, v1.13.4 and
    v1.14.0). PR #13875 raised them in response to issue #13867. clusterctl move creates new clients per object, so
    the limit may have less effect on that command.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: shard-recipe
  title: "Shards in the same namespace share a lease, so only one is active"
  kind: manifest
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1: Namespace Sharding; NKP scaling guide: Tier: Large, Controller Configuration (Per
    Shard); Large Tier Action Plan (phase 3)
  stated: "Each shard is a copy of only the core controller, and all shards run in capi-system."
  used: >-
    Run the core, KCP and bootstrap controllers for each shard in a separate namespace, each with --namespace. Serve
    webhooks from only one instance.
  evidence: >-
    Lease names are hard-coded and leases are created in the controller's namespace, so copies in the same namespace
    compete for one lease. KCP and bootstrap objects must be sharded the same way. CAPX cannot be sharded (see
    capx-cannot-be-sharded).
  evidenceSources: [capi, capi-book]
  matters: "sources#sharding"

- id: arguments-merge-replaces
  title: "Merging an argument list drops the controller's default arguments"
  kind: manifest
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Controller Tuning Fixes, Pattern 1; NKP scaling guide: CAPX Controller Configuration,
    Pattern 1
  stated: "Deployment patches with an args list for the manager container."
  used: "Use a JSON patch to append each argument, and a strategic merge patch for resources."
  evidence: >-
    A strategic merge patch matches containers by name but replaces the entire args list. The controllers then run
    without --leader-elect, --diagnostics-address and the feature gates from their manifests.
  evidenceSources: [capi, capx]
  matters: "sources#manifests"

- id: capx-container-index
  title: "Through CAPX v1.6, the first container is a proxy, not the controller"
  kind: manifest
  sources: [S001]
  section: "Medium Tier Action Plan, Phase 2: Controller Tuning"
  stated: "JSON patches of capx-controller-manager at /spec/template/spec/containers/0."
  used: "Patch container 1 through CAPX v1.6, and container 0 since v1.7. Test the container name before each patch."
  evidence: >-
    In CAPX v1.4.0 through v1.6.0, config/default/manager_auth_proxy_patch.yaml puts kube-rbac-proxy first, and the
    proxy does not start with an unknown flag. Since v1.7.0, that file adds no container.
  evidenceSources: [capx]
  matters: "sources#manifests"

- id: shard-webhook-owner
  title: "The instance that serves webhooks must not be restricted to a namespace"
  kind: missing
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1: Namespace Sharding; NKP scaling guide: Tier: Large, Controller Configuration (Per
    Shard)
  stated: "Every copy of the core controller watches one namespace. Webhooks are not mentioned."
  used: >-
    Serve webhooks from one instance without --namespace. Give it a --watch-filter that matches no objects, so that
    it reconciles nothing. Remove the CRDs and webhook configurations from the shard manifests.
  evidence: >-
    --namespace restricts the controller's cache, which the Cluster and ClusterClass webhooks read from
    (core/main.go, setupWebhooks). The webhooks then cannot read a ClusterClass in another namespace.
  evidenceSources: [capi]
  matters: "sources#sharding"

- id: capx-kube-api-flags
  title: "CAPX does not support --kube-api-qps or --kube-api-burst"
  kind: flag
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX), CAPX Controller Tuning; NKP scaling guide:
    Tier: Medium, CAPX Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: >-
    Both guides set 100 and 200 on capx-controller-manager. The CAPI scaling guide calls them common
    controller-runtime flags.
  used: >-
    Omit both flags. The client rate limit comes from controller-runtime: 20/30 through CAPX v1.8, and unlimited
    since v1.9.
  evidence: >-
    Neither flag exists in any release from v0.2.1 through v1.10.3. CAPX v1.8 uses controller-runtime 0.20. CAPX
    v1.9 uses 0.21, which disables client-side rate limiting by default.
  evidenceSources: [capx, controller-runtime]
  matters: "sources#controllers"

- id: capx-concurrency-flags
  title: "CAPX has a single concurrency flag, with a different name"
  kind: flag
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX), CAPX Controller Tuning; NKP scaling guide:
    Tier: Medium, CAPX Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: "--nutanixcluster-concurrency (30 or 50) and --nutanixmachine-concurrency (50 or 100)."
  used: "Use --max-concurrent-reconciles (default 10, since v1.1.3), which applies to all CAPX controllers."
  evidence: "The two flags do not appear in any release from v0.2.1 through v1.10.3, or anywhere in the commit history."
  evidenceSources: [capx]
  matters: "sources#controllers"

- id: capx-vm-timeouts
  title: "CAPX has no configurable VM timeouts"
  kind: flag
  sources: [S001]
  section: "CAPX Controller Configuration"
  stated: "--vm-create-timeout=15m and --vm-delete-timeout=10m for slow VM operations."
  used: "Omit both flags. There is no replacement."
  evidence: "Neither flag exists in any release from v0.2.1 through v1.10.3."
  evidenceSources: [capx]
  matters: "sources#controllers"

- id: capx-rate-limiter-flags
  title: "The guides omit the rate limiter flags that CAPX does support"
  kind: missing
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX), CAPX Controller Tuning; NKP scaling guide:
    Tier: Medium, CAPX Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: "Not mentioned."
  used: >-
    Since v1.4.0: --rate-limiter-base-delay (500ms), --rate-limiter-max-delay (15m), --rate-limiter-bucket-size
    (100) and --rate-limiter-qps (10).
  evidence: "These flags control requeues and backoff, not API calls. The bucket size must be at least the QPS."
  evidenceSources: [capx]
  matters: "sources#controllers"

- id: capx-health-and-webhook-flags
  title: "CAPX v1.10 renamed its health flag and added webhook flags"
  kind: missing
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX), CAPX Controller Tuning; NKP scaling guide:
    Tier: Medium, CAPX Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: "Not mentioned."
  used: >-
    v1.10 has --health-addr (replacing the deprecated --health-probe-bind-address), --webhook-port and
    --webhook-cert-dir. It also has --diagnostics-address, --insecure-diagnostics, --leader-elect and
    --feature-gates.
  evidence: >-
    The flags are defined in main.go in v1.10.3. The diagnostics flags come from the Cluster API flags package.
  evidenceSources: [capx]
  matters: "sources#controllers"

- id: capx-cannot-be-sharded
  title: "CAPX watches every namespace and cannot be sharded"
  kind: scope
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1: Namespace Sharding; NKP scaling guide: Tier: Large, Architecture: Namespace
    Sharding; Pattern 1: Label-Based Controller Sharding
  stated: "Controllers are sharded, but the infrastructure provider is not mentioned."
  used: >-
    Sharding is never automatic. On Nutanix, only the core, KCP and bootstrap controllers are sharded, and CAPX
    remains a single instance.
  evidence: >-
    v1.10.3 has neither --namespace nor --watch-filter, and its leader election ID is hard-coded
    (f265110d.cluster.x-k8s.io).
  evidenceSources: [capx]
  matters: "sources#sharding"

- id: capx-sync-period-missing
  title: "CAPX has no --sync-period and resyncs every 10 hours"
  kind: missing
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX), CAPX Controller Tuning; NKP scaling guide:
    Tier: Medium, CAPX Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: "Not mentioned. Only the core controller's sync period is tuned."
  used: "No change is needed. The controller-runtime default of 10 hours applies."
  evidence: "--sync-period does not exist in any release through v1.10.3."
  evidenceSources: [capx, controller-runtime]
  matters: "sources#controllers"

- id: capx-unknown-flag-exits
  title: "CAPX exits at startup on an unknown flag"
  kind: flag
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX), CAPX Controller Tuning; NKP scaling guide:
    Tier: Medium, CAPX Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: >-
    The patches add two to six unknown flags to CAPX. The CAPI scaling guide only advises checking the provider's
    documentation.
  used: "Use only flags that exist in your version. Test each patch on one cluster first."
  evidence: >-
    CAPX v1.4 and later parse flags with pflag, which exits on an unknown flag. With any CAPX patch from the guides,
    the new pod fails to start.
  evidenceSources: [capx]
  matters: "sources#controllers"

- id: capx-manifest-without-resources
  title: "CAPX ships without resource requests or limits"
  kind: manifest
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX), CAPX Controller Tuning; NKP scaling guide:
    Tier: Medium, CAPX Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: "Resources from 2 CPU/4Gi to 8 CPU/16Gi, presented as changes to existing values."
  used: "Set requests and limits yourself. By default, the controller has none."
  evidence: >-
    The manager container in the release manifest (Deployment capx-controller-manager in capx-system) has no
    resources section.
  evidenceSources: [capx]
  matters: "sources#manifests"

- id: json-patch-replace-missing-path
  title: "A JSON patch cannot replace resources that are not set"
  kind: manifest
  sources: [S001]
  section: "Medium Tier Action Plan, Phase 2: Controller Tuning"
  stated: >-
    A JSON patch replaces the core controller's requests and limits, and is to be repeated for KCP and bootstrap.
  used: "Use the add operation with the complete resources object."
  evidence: >-
    The replace operation requires an existing path. The manifests for the core controller (v1.13) and CAPX set no
    resources, so the patch is rejected.
  evidenceSources: [capi, capx]
  matters: "sources#manifests"

- id: capx-polling-intervals
  title: "CAPX polls Prism Central while it waits"
  kind: missing
  sources: [S001]
  section: "Prism Central API Considerations"
  stated: "Cache VM lists and read them less often. The requests that CAPX itself makes are not mentioned."
  used: >-
    Account for CAPX polling: every 5 s while waiting for a VM or cluster, every 30 s while volume groups detach,
    and every 5 minutes for a NutanixVirtualHADomain.
  evidence: "The requeue intervals are hard-coded in controllers/*.go in v1.10.3."
  evidenceSources: [capx]
  matters: "sources#prism-central"

- id: capx-concurrency-measured
  title: "The guides omit the only measurement of CAPX concurrency"
  kind: missing
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Infrastructure Provider (Example: Nutanix CAPX), CAPX Controller Tuning; NKP scaling guide:
    Tier: Medium, CAPX Controller Configuration, Medium Tier Action Plan (phase 2)
  stated: "CAPX concurrency of 30 to 100, with no supporting measurement."
  used: "Start with the default of 10, and measure before raising it."
  evidence: >-
    In PR #208, the CAPX maintainers report that a scale test went from 13m30s with one worker to 7m22s with
    --max-concurrent-reconciles=10. We read only an excerpt and have not confirmed this.
  evidenceSources: [capx]
  matters: "sources#scale-proof"

- id: capx-csi-configmap
  title: "A CAPX template adds about 95 KB of ConfigMaps to etcd per namespace"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: etcd Optimization; NKP scaling guide: etcd Configuration (each tier)"
  stated: "etcd is sized by cluster count. Data added by the cluster template is not mentioned."
  used: >-
    Count this data once per namespace that uses templates/cluster-template-csi3.yaml. With one namespace per
    cluster, it grows with the cluster count. In a shared namespace, it is stored only once.
  evidence: >-
    The template contains a nutanix-csi ConfigMap of about 90 KB and a 5.4 KB ConfigMap for the cloud controller
    manager. Both have fixed names and are applied by a ClusterResourceSet. 1,000 clusters in separate namespaces
    add 95 MB, not counting revisions.
  evidenceSources: [capx]
  matters: "targets#etcd"

- id: cluster-resource-set-memory
  title: "ClusterResourceSets increase core controller memory"
  kind: missing
  sources: [S000]
  section: "Pattern 2: Regional Management Clusters (tools for fleet management)"
  stated: "ClusterResourceSets are listed as a fleet management tool, with no mention of their overhead."
  used: "Monitor core controller memory if each cluster has several ClusterResourceSets."
  evidence: >-
    Issue #9843 reports high memory usage with 200 clusters and 3 ClusterResourceSets each. We read only an excerpt
    and have not confirmed this.
  evidenceSources: [capi]
  matters: "sources#controllers"

- id: capm3-concurrency-flags
  title: "CAPM3 has had concurrency flags since v1.4.0"
  kind: flag
  sources: [S003]
  section: "Concurrency and Rate Limits"
  stated: "CAPM3 concurrency is fixed at 1 and is not configurable."
  used: >-
    v1.4.0 added seven flags, such as --metal3machine-concurrency, with a default of 10. Use caution with
    metal3machine values above 1.
  evidence: >-
    The statement was correct when written. The flags were added in v1.4.0 (March 7, 2023). The metal3machine
    default was 1 only in v1.5, but the help text still calls values above 1 unsafe.
  evidenceSources: [capm3]
  matters: "sources#controllers"

- id: capm3-rate-limits
  title: "CAPM3 has had rate limit flags since v1.5.0, and still defaults to 20/30"
  kind: flag
  sources: [S002, S003]
  section: "Metal3 blog post: Issues encountered; Metal3 experiments: Concurrency and Rate Limits"
  stated: >-
    Metal3 experiments: no controller has configurable rate limits. Metal3 blog post: all Metal3 controllers do, but
    no values are given.
  used: "v1.5.0 added --kube-api-qps and --kube-api-burst, with defaults of 20 and 30."
  evidence: "Unlike Cluster API, CAPM3 has not raised the defaults. They are still 20/30 in v1.13."
  evidenceSources: [capm3]
  matters: "sources#controllers"

- id: capm3-namespace-flag
  title: "CAPM3, unlike CAPX, can be sharded by namespace"
  kind: missing
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Pattern 1: Namespace Sharding; NKP scaling guide: Tier: Large, Architecture: Namespace
    Sharding
  stated: "The guides do not say which providers can be sharded."
  used: "CAPM3 has --namespace, --watch-filter and --sync-period (10m)."
  evidence: "All three flags are defined in the CAPM3 main.go. CAPX has none of them."
  evidenceSources: [capm3, capx]
  matters: "sources#sharding"

- id: bmo-controller-concurrency
  title: "Bare Metal Operator concurrency defaults to the CPU count, not 10"
  kind: flag
  sources: [S002]
  section: "Issues encountered and lessons learned"
  stated: "All controllers have concurrency flags, and the default is 10."
  used: >-
    v0.5.0 added --controller-concurrency. If it is 0, the operator uses BMO_CONCURRENCY, or else the CPU count
    (minimum 2, maximum 8).
  evidence: "The default of 10 applies to the Cluster API controllers (through v1.12), not to the Bare Metal Operator."
  evidenceSources: [bmo]
  matters: "sources#controllers"

- id: bmo-rate-limits
  title: "The Bare Metal Operator has had rate limit flags since v0.4.0, with defaults of 20/30"
  kind: flag
  sources: [S002, S003]
  section: "Metal3 blog post: Issues encountered; Metal3 experiments: Concurrency and Rate Limits"
  stated: "Metal3 experiments: not configurable. Metal3 blog post: configurable, but no version or default is given."
  used: "v0.4.0 added --kube-api-qps (20) and --kube-api-burst (30)."
  evidence: "The flags have existed since v0.4.0 and use the former controller-runtime defaults."
  evidenceSources: [bmo]
  matters: "sources#controllers"

- id: bmo-requeue-fix
  title: "The infinite requeue loop was fixed in BMO v0.2.0, not v0.5"
  kind: flag
  sources: [S000]
  section: "Quick Reference: Known Fixes"
  stated: "Infinite requeues of deleted objects are fixed in BMO v0.5+."
  used: "Fixed in v0.2.0 and later."
  evidence: >-
    The commit that stops requeuing HostFirmwareSettings (b3a5ef5fb, December 2, 2022) first appears in v0.2.0. The
    CAPI scaling guide is not wrong, but it names a later version than necessary.
  evidenceSources: [bmo]
  matters: "sources#controllers"

- id: controller-runtime-client-limit
  title: "controller-runtime has had no default client rate limit since v0.21"
  kind: flag
  sources: [S002, S003]
  section: "Metal3 blog post: Issues encountered; Metal3 experiments: Concurrency and Rate Limits"
  stated: "controller-runtime limits clients to 20 QPS by default."
  used: >-
    The default is 20/30 through v0.20. Since v0.21, there is no client-side limit, and API Priority and Fairness
    applies instead.
  evidence: >-
    See pkg/client/config/config.go. A provider that sets no limit, such as CAPX v1.9, is therefore not throttled on
    the client side.
  evidenceSources: [controller-runtime]
  matters: "sources#controllers"

- id: client-go-10-qps-is-workqueue
  title: "The 10 QPS in client-go limits requeues, not API calls"
  kind: flag
  sources: [S002, S003]
  section: "Metal3 blog post: Issues encountered; Metal3 experiments: Concurrency and Rate Limits"
  stated: "client-go has a default limit of 10 QPS that controllers inherit."
  used: >-
    10 QPS with a burst of 100 is the workqueue limit on requeues. A plain client-go client defaults to 5 QPS with a
    burst of 10.
  evidence: >-
    The README for the Metal3 experiments links to util/workqueue/default_rate_limiters.go, which controls requeues.
    We have not confirmed the 5/10 default of rest.Config in the source code.
  evidenceSources: [S003, headroom]
  matters: "sources#controllers"

- id: reconcile-histogram-top-bucket
  title: "The reconcile histogram ends at 60 s"
  kind: metric
  sources: [S001]
  section: "Scale Testing Checklist, During Scale: CAPI Monitoring"
  stated: "Reconcile time p99 below 60 s."
  used: >-
    Use a threshold of 50 s, or count reconciles longer than 60 s (the rate of the +Inf bucket minus the rate of
    le=60).
  evidence: >-
    The largest finite bucket of controller_runtime_reconcile_time_seconds is 60 s (v0.23), and a quantile never
    exceeds it. Both 61 s and 10 minutes are reported as 60.
  evidenceSources: [controller-runtime]
  matters: "sources#metrics"

- id: quota-gb-is-gib
  title: "etcd quota: the guides write GB but mean GiB"
  kind: flag
  sources: [S000, S001]
  section: "CAPI scaling guide: etcd Configuration; NKP scaling guide: etcd Configuration (each tier)"
  stated: "8 GB (default 2 GB) and 4 GB. The flag values are 8589934592 and 4294967296."
  used: "2, 4 and 8 GiB. The flag values are correct."
  evidence: >-
    8,589,934,592 = 8 × 1,024³ and 4,294,967,296 = 4 × 1,024³. In v3.4 through v3.7, the default quota is 2 GiB, and
    etcd logs a warning above 8 GiB.
  evidenceSources: [etcd]
  matters: "targets#etcd"

- id: snapshot-count-default
  title: "snapshot-count=10000 is already the default"
  kind: flag
  sources: [S000, S001]
  section: "CAPI scaling guide: etcd Configuration; NKP scaling guide: Tier: Medium and Tier: Large, etcd Configuration"
  stated: "CAPI scaling guide: 10000, for more frequent snapshots. NKP scaling guide: 10000 (Medium), 5000 (Large)."
  used: "10,000. No change is needed on a kubeadm cluster."
  evidence: >-
    kubeadm already sets 10000 (cmd/kubeadm/app/phases/etcd/local.go). The etcd default was 100,000 from v3.2
    through v3.5, and is 10,000 since v3.6. v3.6 announced that v3.7 would remove the flag, but v3.7 withdrew that
    notice. A value of 5,000 only trades memory for more snapshots.
  evidenceSources: [etcd, kubernetes]
  matters: "targets#etcd"

- id: max-wals-default
  title: "max-wals=5 is supported and is already the default"
  kind: flag
  sources: [S000]
  section: "etcd Configuration"
  stated: "--max-wals=5, if supported."
  used: "Omit the flag."
  evidence: "The flag exists in v3.4 through v3.7 and defaults to 5."
  evidenceSources: [etcd]
  matters: "targets#etcd"

- id: max-snapshots-deprecated
  title: "max-snapshots is deprecated"
  kind: missing
  sources: [S000, S001]
  section: "CAPI scaling guide: etcd Configuration; NKP scaling guide: etcd Configuration (each tier)"
  stated: "Not mentioned, although max-wals and snapshot-count are."
  used: "Keep the default of 5, and omit the flag from new configurations."
  evidence: "The default is 5. The flag was deprecated in v3.6, and v3.7 schedules its removal for v3.8."
  evidenceSources: [etcd]
  matters: "targets#etcd"

- id: auto-compaction-mode
  title: "auto-compaction-mode alone does not enable compaction"
  kind: flag
  sources: [S000, S001]
  section: "CAPI scaling guide: etcd Configuration; NKP scaling guide: Large Tier Action Plan (phase 2)"
  stated: "auto-compaction-mode=periodic is set along with the retention."
  used: "Omit both the mode and the retention."
  evidence: "The periodic mode is the default in v3.4 through v3.7. It has no effect if the retention is 0."
  evidenceSources: [etcd]
  matters: "targets#etcd"

- id: auto-compaction-moot
  title: "etcd auto-compaction is redundant"
  kind: flag
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: etcd Configuration, Implementation Checklist (phase 3); NKP scaling guide: etcd
    Configuration (each tier)
  stated: "Enable a retention of 1h, 30m or 15m at scale."
  used: "Leave auto-compaction off (retention 0, the etcd default). kube-apiserver compacts every 5 minutes."
  evidence: >-
    The kube-apiserver --etcd-compaction-interval is 5m. In periodic mode, etcd compacts once per retention period,
    or hourly if the retention exceeds 1 h. With a retention of 15 minutes or more, the API server has already
    removed those revisions.
  evidenceSources: [etcd, kube-apiserver]
  matters: "targets#etcd"

- id: election-timeout-rule
  title: "The heartbeat interval and election timeout depend on round-trip time"
  kind: flag
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: etcd Configuration; NKP scaling guide: Tier: Large, etcd Configuration (Dedicated Cluster)
  stated: "Always 100 ms and 1000 ms."
  used: "Heartbeat = max(100 ms, RTT), election = max(1,000 ms, 10 × RTT), at most 50,000 ms."
  evidence: >-
    100 ms and 1,000 ms are the etcd defaults and are suitable for a single site. The documentation recommends an
    election timeout of at least 10 round trips. etcd rejects a timeout shorter than 5 heartbeats or longer than
    50,000 ms.
  evidenceSources: [etcd, etcd-tuning]
  matters: "targets#etcd"

- id: max-request-bytes
  title: "An etcd request is limited to 1.5 MiB"
  kind: missing
  sources: [S003]
  section: "Goal (larger cloud-init)"
  stated: "A 30 kB file in the KCP object caused no problems. No limit is mentioned."
  used: "1.5 MiB per request, the default of --max-request-bytes."
  evidence: "30 kB is about 2% of 1.5 MiB, so the test does not approach the limit."
  evidenceSources: [etcd, etcd-limits]
  matters: "targets#etcd"

- id: raid-1
  title: "NVMe RAID-1 for etcd is unnecessary"
  kind: contradiction
  sources: [S001]
  section: "Tier: Large, etcd Configuration (Dedicated Cluster)"
  stated: "Storage type: NVMe RAID-1."
  used: "NVMe without RAID."
  evidence: >-
    The etcd hardware recommendations say that mirroring and parity are unnecessary with three or more members,
    because every member stores a full copy. Only RAID 0 may help, by increasing speed.
  evidenceSources: [etcd-hardware]
  matters: "targets#etcd"

- id: raid-level-unspecified
  title: '"NVMe RAID" does not specify a RAID level'
  kind: missing
  sources: [S000]
  section: "Hardware Requirements; Storage Performance Requirements"
  stated: "NVMe RAID with 10,000+ IOPS for 5,000 or more clusters. No RAID level is given."
  used: "NVMe without RAID. Use striping (RAID 0) if one disk is too slow."
  evidence: "The etcd documentation finds RAID 0 useful, but not mirroring or parity, so the level matters."
  evidenceSources: [etcd-hardware]
  matters: "targets#etcd"

- id: max-requests-inflight
  title: "max-requests-inflight: the stated default of 400 is correct"
  kind: flag
  sources: [S001]
  section: "Tier: Medium, API Server Configuration"
  stated: "800 (default 400)."
  used: "400 is the baseline. The guide recommends doubling it but cites no measurement."
  evidence: "The command-line reference gives 400. Our copy dates from around v1.20, so check the release that you run."
  evidenceSources: [kube-apiserver]
  matters: "targets#control-plane"

- id: inflight-sum
  title: "The two in-flight request limits are combined"
  kind: flag
  sources: [S001]
  section: "Tier: Medium, API Server Configuration"
  stated: "Two separate limits: 800 for all requests and 400 for mutating requests (defaults 400 and 200)."
  used: >-
    One pool of 400 + 200 = 600 seats by default, or 1,200 with the guide's values. Raising either flag has the same
    effect.
  evidence: >-
    With API Priority and Fairness enabled, the server's concurrency limit is the sum of both flags, shared by reads
    and writes. The defaults come from a copy of the reference that dates from around v1.20.
  evidenceSources: [kube-apiserver, k8s-flow-control]
  matters: "targets#control-plane"

- id: watch-cache-sizes
  title: "watch-cache-sizes has no effect on Cluster API objects"
  kind: flag
  sources: [S001]
  section: "Tier: Medium, API Server Configuration"
  stated: "watch-cache-sizes of 500 for clusters and 5000 for machines."
  used: "Omit the flag."
  evidence: >-
    The API server ignores any positive size, because the cache has been sized dynamically since 1.19/1.20. It holds
    100 to 102,400 events and doubles if it fills within 75 s. Only 0 has an effect: it disables the cache. For
    custom resources, the API server discards the setting.
  evidenceSources: [kubernetes]
  matters: "targets#control-plane"

- id: watch-cache-sizes-syntax
  title: "watch-cache-sizes is written in an invalid format"
  kind: manifest
  sources: [S001]
  section: "Tier: Medium, API Server Configuration"
  stated: "A YAML list with resource and size."
  used: "Omit the flag. The valid format is resource.group#size."
  evidence: >-
    The options code (etcd.go) parses resource[.group]#size. A list of resource and size pairs is not a valid flag
    value.
  evidenceSources: [kubernetes]
  matters: "targets#control-plane"

- id: default-watch-cache-size
  title: "default-watch-cache-size is not worth setting"
  kind: missing
  sources: [S001]
  section: "Tier: Medium, API Server Configuration"
  stated: "Not mentioned, though it looks like an alternative to watch-cache-sizes."
  used: "Not recommended."
  evidence: >-
    A note from 2026 says that the flag is not listed in 1.36. We read only an excerpt and have not confirmed this.
  evidenceSources: [kube-apiserver]
  matters: "targets#control-plane"

- id: target-ram-mb-removed
  title: "target-ram-mb has been removed"
  kind: missing
  sources: [S001]
  section: "Tier: Medium, API Server Configuration"
  stated: "Not mentioned, though it looks like another way to size the API server's caches."
  used: "Do not set it."
  evidence: "The flag was removed in v1.24. We read only an excerpt and have not confirmed this."
  evidenceSources: [kube-apiserver]
  matters: "targets#control-plane"

- id: etcd-servers-overrides
  title: "A separate etcd works for events, but may not for Cluster API objects"
  kind: missing
  sources: [S004]
  section: "etcd Scaling"
  stated: "Use a separate etcd for events. The source does not say how, or whether this works for other resources."
  used: "Use --etcd-servers-overrides for events. For custom resources, check your version first."
  evidence: >-
    For years, the flag applied only to built-in resources. A recent commit adds custom resources, but we could not
    determine the release.
  evidenceSources: [kubernetes]
  matters: "targets#control-plane"

- id: event-ttl
  title: "Events already expire after an hour"
  kind: missing
  sources: [S000]
  section: "Quick Troubleshooting Guide"
  stated: "An etcd database above 6 GB is caused by too many objects or events. Enable compaction and clean up."
  used: "Check object counts and sizes first. --event-ttl defaults to 1h."
  evidence: "Events are deleted automatically after an hour, and compaction already runs every 5 minutes."
  evidenceSources: [kube-apiserver]
  matters: "targets#control-plane"

- id: goaway-chance
  title: "Connections stick to one API server unless goaway-chance is set"
  kind: missing
  sources: [S003, S004]
  section: "Metal3 experiments: Resource usage; Orchestration scaling notes: API Server Scaling"
  stated: >-
    Orchestration scaling notes: round-robin spreads the load across API servers. Metal3 experiments: three API
    servers used 3,559, 950 and 1,935 millicores.
  used: "Set --goaway-chance=.001 behind a load balancer (default 0, maximum 0.02)."
  evidence: >-
    Long-lived HTTP/2 connections are balanced only when they are opened. We infer that this explains the nearly 4:1
    imbalance in the Metal3 experiments. The flag makes clients reconnect occasionally.
  evidenceSources: [kube-apiserver, S003]
  matters: "targets#control-plane"

- id: apiserver-storage-objects-label
  title: "The object count query matches nothing"
  kind: metric
  sources: [S000]
  section: "Key PromQL Queries for Scale Testing"
  stated: "apiserver_storage_objects with a resource label that matches clusters, machines or machinesets."
  used: "Before Kubernetes 1.34, match the full name, such as machines.cluster.x-k8s.io."
  evidence: >-
    The label contains both the resource and the group. Prometheus regular expressions are fully anchored, so the
    short names never match.
  evidenceSources: [kubernetes]
  matters: "sources#metrics"

- id: apiserver-storage-objects-deprecated
  title: "apiserver_storage_objects is deprecated as of Kubernetes 1.34"
  kind: metric
  sources: [S000]
  section: "Key PromQL Queries for Scale Testing"
  stated: "Objects are counted with apiserver_storage_objects."
  used: "On 1.34 and later, use apiserver_resource_objects, which has separate group and resource labels."
  evidence: "The metric was deprecated in 1.34 in favor of apiserver_resource_objects."
  evidenceSources: [kubernetes]
  matters: "sources#metrics"

- id: apf-schema-rejected
  title: "API Priority and Fairness: the FlowSchema is rejected"
  kind: manifest
  sources: [S001]
  section: "API Priority and Fairness Configuration"
  stated: "A resource rule with only resources, groups and verbs."
  used: 'Add namespaces (such as "*") for namespaced resources, and clusterScope if needed.'
  evidence: "API validation rejects a resource rule that is not cluster-scoped and lists no namespaces (validation.go)."
  evidenceSources: [kubernetes, k8s-flow-control]
  matters: "targets#control-plane"

- id: apf-service-accounts
  title: "API Priority and Fairness: two of the three service accounts do not exist"
  kind: manifest
  sources: [S001]
  section: "API Priority and Fairness Configuration"
  stated: >-
    capi-controller-manager, capx-controller-manager and capi-kubeadm-control-plane-controller-manager.
  used: >-
    capi-system:capi-manager, capi-kubeadm-control-plane-system:capi-kubeadm-control-plane-manager,
    capi-kubeadm-bootstrap-system:capi-kubeadm-bootstrap-manager and capx-system:capx-controller-manager.
  evidence: >-
    The Cluster API controllers use a service account named manager, prefixed with the provider name. The guide uses
    the Deployment names instead. Only the CAPX name is correct.
  evidenceSources: [capi, capx]
  matters: "targets#control-plane"

- id: apf-resources-omitted
  title: "API Priority and Fairness: most resources that the controllers use are omitted"
  kind: manifest
  sources: [S001]
  section: "API Priority and Fairness Configuration"
  stated: "Three controllers, and five kinds in the cluster.x-k8s.io and controlplane.cluster.x-k8s.io groups."
  used: "Also include the bootstrap, infrastructure and addons groups, Secrets, and the bootstrap controller."
  evidence: >-
    KubeadmConfigs, Nutanix objects and Secrets are in other groups, and the bootstrap controller is not listed as a
    subject. These requests would stay in the default priority level.
  evidenceSources: [capi, capx]
  matters: "targets#control-plane"

- id: apf-precedence-tie
  title: "API Priority and Fairness: precedence 100 ties with a system FlowSchema"
  kind: manifest
  sources: [S001]
  section: "API Priority and Fairness Configuration"
  stated: "matchingPrecedence: 100."
  used: "Use a unique value below 9000, the precedence of the default FlowSchema for service accounts."
  evidence: "system-leader-election also uses 100, and ties are broken by name."
  evidenceSources: [kubernetes, k8s-flow-control]
  matters: "targets#control-plane"

- id: apf-share-lowers
  title: "API Priority and Fairness: a dedicated level with 100 shares gives Cluster API fewer seats"
  kind: manifest
  sources: [S001]
  section: "API Priority and Fairness Configuration"
  stated: "A priority level with 100 shares, intended to prevent throttling of cluster operations."
  used: >-
    Leave the controllers in workload-low, or give the new level more shares and account for the seats that other
    levels lose.
  evidence: >-
    By default, the controllers use workload-low, which has 100 of 245 shares: ceil(600 × 100/245) = 245 seats,
    shared with other service accounts. A new level with 100 shares gets ceil(600 × 100/345) = 174 seats, and every
    existing level loses 1 − 245/345 = 29%. With the guide's 1,200 seats, the drop is from 490 to 348.
  evidenceSources: [kubernetes, k8s-flow-control]
  matters: "targets#control-plane"

- id: scheduler-qps-flags
  title: "Scheduler QPS and burst flags are deprecated and often ignored"
  kind: flag
  sources: [S001]
  section: "Insights from PayPal (scheduler tuning)"
  stated: "--kube-api-qps=400 and --kube-api-burst=800 as scheduler flags."
  used: "Set clientConnection.qps and clientConnection.burst in KubeSchedulerConfiguration."
  evidence: >-
    The flags (defaults 50 and 100) are deprecated and are ignored if --config is set
    (cmd/kube-scheduler/app/options/deprecated.go). We know the PayPal article only from the guide's summary.
  evidenceSources: [kubernetes, kube-scheduler]
  matters: "targets#control-plane"

- id: percentage-of-nodes-to-score
  title: "percentageOfNodesToScore is not a flag and has no effect on a management cluster"
  kind: flag
  sources: [S001]
  section: "Insights from PayPal (scheduler tuning)"
  stated: "The --percentageOfNodesToScore=10 flag is critical above 1,000 nodes."
  used: "Not set. For large workload clusters, set this field in KubeSchedulerConfiguration."
  evidence: >-
    A value of 0 is adaptive: 50% minus one percentage point per 125 nodes, with a minimum of 5%. At least 100 nodes
    are always evaluated (numFeasibleNodesToFind in pkg/scheduler/schedule_one.go). The guide's management clusters
    have only 5 to 24 nodes.
  evidenceSources: [kubernetes, kube-scheduler, k8s-scheduler-tuning]
  matters: "targets#control-plane"

- id: phase-metric-names
  title: "capi_machine_phase and capi_cluster_phase do not exist"
  kind: metric
  sources: [S001]
  section: "Additional Prometheus Alerts for Scale; Key PromQL Queries for Scale Monitoring"
  stated: "capi_machine_phase in an alert and a query, and capi_cluster_phase in a query."
  used: >-
    Use capi_machine_status_phase and capi_cluster_status_phase, which kube-state-metrics exposes with the Cluster
    API configuration.
  evidence: >-
    The names are defined in crd-metrics-config.yaml. Cluster API installs neither kube-state-metrics nor that
    configuration. Without them, there are no capi_* metrics, including capi_cluster_info and capi_machine_info,
    which the dashboard in the CAPI scaling guide uses.
  evidenceSources: [capi]
  matters: "sources#metrics"

- id: phase-count-counts-all
  title: "The alert for stuck machines counts every machine"
  kind: metric
  sources: [S001]
  section: "Additional Prometheus Alerts for Scale (MachineProvisioningStuck)"
  stated: "Alert if count() of the series with phase Provisioning exceeds 20."
  used: 'sum(capi_machine_status_phase{phase="Provisioning"}) > 20'
  evidence: >-
    A state set has one series per machine and phase, with the value 1 for the current phase and 0 for the others.
    Even with the correct metric name, count() includes the zeros, so the alert fires in any fleet of more than 20
    machines.
  evidenceSources: [capi]
  matters: "sources#metrics"

- id: cluster-created-counter
  title: "capi_cluster_created_total does not exist"
  kind: metric
  sources: [S001]
  section: "Additional Prometheus Alerts for Scale (HighClusterCreationRate)"
  stated: "Alert if rate() of the capi_cluster_created_total counter exceeds 10."
  used: "count(time() - capi_cluster_created < 300) / 300 gives the clusters created per second over five minutes."
  evidence: >-
    Only capi_cluster_created exists, and it is a gauge of the creation time. The threshold is also unrealistic: 10
    per second is 3,000 clusters in five minutes. The Metal3 blog post reports 1,000 in 15 minutes, or 1.1 per
    second.
  evidenceSources: [capi, S002]
  matters: "sources#metrics"

- id: nutanix-metrics-missing
  title: "No nutanix_* metrics exist"
  kind: metric
  sources: [S001]
  section: "Additional Prometheus Alerts for Scale (group nutanix-scale)"
  stated: "nutanix_api_request_duration_seconds (if exposed) and nutanix_vm_create_errors_total."
  used: "Use the CAPX logs and Prism Central metrics."
  evidence: >-
    CAPX registers no custom metrics. It exposes rest_client_requests_total, which counts only Kubernetes API calls.
  evidenceSources: [capx]
  matters: "sources#metrics"

- id: reconcile-alert-never-fires
  title: "The reconcile latency alert can never fire"
  kind: metric
  sources: [S001]
  section: "Additional Prometheus Alerts for Scale (CAPIControllerHighReconcileLatency)"
  stated: "Reconcile p99 above 60 s for 10 minutes."
  used: "Use a threshold of 50 s or less."
  evidence: "The histogram's largest finite bucket is 60 s, so the quantile never exceeds 60."
  evidenceSources: [controller-runtime]
  matters: "sources#metrics"

- id: etcd-size-alert-fixed-bytes
  title: "Database size alerts at 6 and 7 GB never fire with quotas of 2 or 4 GB"
  kind: metric
  sources: [S000]
  section: "etcd Alerts (EtcdDatabaseSizeHigh, EtcdDatabaseSizeCritical)"
  stated: "Fixed byte thresholds: warning above 6 GB and critical above 7 GB."
  used: >-
    Warning: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.75. Critical: > 0.875, or 7 of 8
    GiB.
  evidence: >-
    The NKP scaling guide sets quotas of 2 GB (Small) and 4 GB (Medium), so etcd rejects writes long before it
    reaches 6 GB. With an 8 GiB quota, the ratio gives the same threshold: 0.75 × 8 = 6 GiB.
  evidenceSources: [etcd, S001]
  matters: "sources#metrics"

- id: fsync-alert-threshold
  title: "The 25 ms threshold applies to a different metric"
  kind: metric
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: etcd Alerts (EtcdHighFsyncLatency); NKP scaling guide: Scale Testing Checklist, During
    Scale: etcd Monitoring
  stated: "WAL fsync p99 above 25 ms."
  used: "Use two alerts: WAL fsync p99 above 10 ms, and backend commit p99 above 25 ms."
  evidence: "The etcd FAQ specifies both thresholds."
  evidenceSources: [etcd-faq]
  matters: "sources#metrics"

- id: servicemonitor-without-service
  title: "The ServiceMonitor matches no Cluster API Service"
  kind: manifest
  sources: [S000]
  section: "Prometheus ServiceMonitors"
  stated: "A ServiceMonitor for four namespaces that scrapes a port named https without a token."
  used: >-
    Use a PodMonitor with a bearer token and matching RBAC, or --insecure-diagnostics. Use a ServiceMonitor only for
    CAPX.
  evidence: >-
    Cluster API ships a webhook Service but no metrics Service, and port 8443 requires an authorized token. CAPX
    does ship capx-controller-manager-metrics-service, with a port named https.
  evidenceSources: [capi, capx]
  matters: "sources#metrics"

- id: fio-test
  title: "The fio test does not match the etcd write pattern"
  kind: manifest
  sources: [S001]
  section: "Large Tier Action Plan, Phase 2: Infrastructure Build"
  stated: >-
    Random 4 KB reads and writes from 8 jobs for 60 s, with no file size. Target: more than 5,000 IOPS and less than
    5 ms.
  used: "Run fio --rw=write --ioengine=sync --fdatasync=1 --size=22m --bs=2300 and check the fdatasync p99."
  evidence: >-
    etcd appends to a log and syncs every write. The guide's test never syncs, and it fails on a new file because it
    sets no size. The replacement command is widely cited but is not from the etcd documentation. Its sizes were
    tuned for one deployment.
  evidenceSources: [etcd-faq, headroom]
  matters: "targets#etcd"

- id: etcdctl-without-certificates
  title: "The etcd maintenance script does not pass certificates"
  kind: manifest
  sources: [S000]
  section: "etcd Maintenance Scripts"
  stated: "Runs etcdctl endpoint status, health and alarm list inside the pod, with no other options."
  used: "Add --endpoints, --cacert, --cert and --key to every command."
  evidence: "etcd under kubeadm requires TLS and a client certificate, so the commands fail as written."
  evidenceSources: [kubernetes, headroom]
  matters: "sources#manifests"

- id: karmada-targets
  title: "Two of the Karmada targets do not match the Karmada report"
  kind: scope
  sources: [S001]
  section: "Additional Scaling Insights, Insights from CNCF Karmada"
  stated: "Read-only call p99 below 1 s, and cluster heartbeat below 5 s."
  used: "1 s for single-object reads and 30 s for lists. There is no heartbeat target."
  evidence: >-
    The Karmada report uses the Kubernetes SLOs: a p99 of at most 1 s for single objects, and 30 s for
    namespace-scoped or cluster-scoped lists. We found no 5 s heartbeat target in the report.
  evidenceSources: [karmada, k8s-slos]
  matters: "targets#published"

- id: s004-stateless-api-servers
  title: "API servers do not scale indefinitely"
  kind: scope
  sources: [S004]
  section: "API Server Scaling"
  stated: "API servers are stateless, so they scale infinitely: 50 instances for 50,000 requests per second."
  used: "The instance count is based on the request rate, but etcd limits writes."
  evidence: >-
    Every API server caches all watched objects and opens one etcd watch per resource type. All writes go to the
    same etcd, so more instances add read capacity but not write capacity.
  evidenceSources: [kubernetes, headroom]
  matters: "workload"

- id: s004-cache-hit-rate
  title: "The size and hit rate of the API server cache are not configurable"
  kind: scope
  sources: [S004]
  section: "API Server Optimization"
  stated: "A 10 GB cache with an 80% hit rate."
  used: "The 80% hit rate is an adjustable input. The cache size is not set."
  evidence: >-
    The watch cache holds every object of a type and resizes automatically (see watch-cache-sizes). The hit rate
    depends on client requests. The cache always serves lists and watches that accept any resource version. Since
    v1.31, it also serves most others.
  evidenceSources: [kubernetes, headroom]
  matters: "workload"

- id: s004-etcd-connections
  title: "The number of etcd connections is not configurable"
  kind: scope
  sources: [S004]
  section: "API Server Optimization, Connection Pooling"
  stated: "100 connections per API server."
  used: "Used only to show the memory cost in etcd: 17 kB per connection."
  evidence: "The API server has no flag for this. Concurrent requests share connections."
  evidenceSources: [kube-apiserver, etcd-watch-memory]
  matters: "workload"

- id: s004-priority-levels
  title: "Kubernetes has no Critical, High and Low levels, and no per-user rate limit"
  kind: scope
  sources: [S004]
  section: "API Server Scaling; API Server Optimization, Request Prioritization"
  stated: "Three priorities and per-user rate limiting."
  used: "The built-in Kubernetes priority levels, which have 245 shares in total."
  evidence: >-
    API Priority and Fairness limits concurrent requests, not requests per second, and queues them by flow. Its
    levels are leader-election, node-high, system, workload-high, workload-low, global-default and catch-all. Users
    without a dedicated level are assigned to global-default.
  evidenceSources: [k8s-flow-control, kubernetes]
  matters: "workload"

- id: s004-watch-streams
  title: "Client watches do not count toward 10,000 etcd watch streams"
  kind: scope
  sources: [S004]
  section: "etcd Scaling"
  stated: "At most 10,000 watch streams."
  used: >-
    Used as a conservative limit for API server watches on etcd, one per resource type. Client watches terminate at
    the API servers.
  evidence: >-
    etcd publishes no such limit. Its benchmark shows 18 kB per stream. The API server watches each resource type
    once and serves its clients from memory.
  evidenceSources: [etcd-watch-memory, kubernetes]
  matters: "workload"

- id: s004-scheduler-instances
  title: "Five schedulers are no faster than one"
  kind: contradiction
  sources: [S004]
  section: "Scheduler Scaling"
  stated: "Horizontal scaling: five instances, of which only the leader schedules."
  used: "One active scheduler. The others are standbys for failover."
  evidence: "The two statements contradict each other. kubeadm runs one scheduler per control plane node."
  evidenceSources: [S004, kube-scheduler]
  matters: "workload"

- id: s004-scheduler-throughput
  title: "1,000 pods per second exceeds the scheduler's tested throughput"
  kind: contradiction
  sources: [S004]
  section: "Scheduler Scaling, Performance"
  stated: "1,000 pods per second."
  used: >-
    The lowest of three limits: the benchmark (270 pods per second with 5,000 nodes), the scheduler's API rate
    limit, and the stated etcd write rate.
  evidence: >-
    The Kubernetes benchmark runs without kubelets and fails below 270 pods per second. By default, the scheduler is
    limited to 50 API calls per second and needs at least one call per pod. At 6 writes per pod, 1,000 pods per
    second require 6,000 writes per second, six times the etcd limit in the same source.
  evidenceSources: [scheduler-perf, kube-scheduler, headroom]
  matters: "workload"

- id: s004-scheduler-evaluations
  title: "The scheduler does not evaluate 5,000 nodes per pod"
  kind: contradiction
  sources: [S004]
  section: "Scheduler Scaling, Performance"
  stated: "5,000 node evaluations per pod."
  used: >-
    50% minus one percentage point per 125 nodes, with a minimum of 5% and 100 nodes. For 5,000 nodes, that is 500.
  evidence: >-
    The scheduler stops after it finds that many feasible nodes. It evaluates more only if few nodes are feasible.
  evidenceSources: [k8s-scheduler-tuning, kubernetes]
  matters: "workload"

- id: s004-scheduler-parallelism
  title: "Node scoring does not automatically use all cores"
  kind: scope
  sources: [S004]
  section: "Scheduler Optimization, Parallel Scoring"
  stated: "Use all CPU cores."
  used: "Set parallelism in KubeSchedulerConfiguration (default 16)."
  evidence: "The number of workers does not depend on the number of cores."
  evidenceSources: [kube-scheduler]
  matters: "workload"

- id: s004-scheduler-batch
  title: "kube-scheduler schedules one pod at a time"
  kind: scope
  sources: [S004]
  section: "Scheduler Scaling; Scheduler Optimization, Batch Scheduling"
  stated: "Batch scheduling, with better bin packing."
  used: "Pods are scheduled one at a time. For bin packing, use the MostAllocated scoring strategy."
  evidence: >-
    Since v1.35, the scheduler reuses results for similar pods, which speeds up scheduling but does not improve bin
    packing. Pod groups require a batch scheduler.
  evidenceSources: [kep-5598, kube-scheduler]
  matters: "workload"

- id: s004-autoscaler-triggers
  title: "CPU and memory usage do not trigger a scale-up"
  kind: contradiction
  sources: [S004]
  section: "Node Scaling, Scale-Up Triggers"
  stated: "Nodes are added above 80% CPU or memory usage."
  used: "Only pending pods trigger a scale-up."
  evidence: >-
    Cluster Autoscaler adds nodes for unschedulable pods, regardless of usage. Its documentation advises against
    usage-based node autoscaling. The source agrees in its second list.
  evidenceSources: [cluster-autoscaler, S004]
  matters: "workload"

- id: s004-autoscaler-utilisation
  title: "Node utilization is based on requests, not usage"
  kind: scope
  sources: [S004]
  section: "Node Scaling, Scale-Down Triggers"
  stated: "Node utilization below 50% for 10 minutes."
  used: "The 50% applies to CPU and memory requests. Both values are Cluster Autoscaler defaults."
  evidence: "A fully requested node is not removed, even if its pods are idle."
  evidenceSources: [cluster-autoscaler]
  matters: "workload"

- id: s004-autoscaler-steps
  title: "Autoscaler step sizes: 100 nodes up and 10 down"
  kind: scope
  sources: [S004]
  section: "Node Scaling, Limits"
  stated: "100 nodes are added and 10 are removed at a time."
  used: "The source's step sizes, with the Cluster Autoscaler defaults for comparison."
  evidence: >-
    By default, Cluster Autoscaler adds up to 1,000 nodes at a time. It removes up to 10, but drains only one at a
    time. Cloud APIs and quotas may impose lower limits.
  evidenceSources: [cluster-autoscaler]
  matters: "workload"

- id: s004-pods-per-node-250
  title: "250 pods per node exceeds the Kubernetes threshold"
  kind: contradiction
  sources: [S004]
  section: "Pod Density"
  stated: "Increase to 250 pods per node."
  used: "Allowed, but flagged as exceeding the threshold of 110 pods per node or 10 per core."
  evidence: "Kubernetes is tested up to that threshold. No results have been published beyond it."
  evidenceSources: [k8s-slos]
  matters: "workload"

- id: s004-node-addresses
  title: "A /24 has 254 addresses, and the node uses one"
  kind: arithmetic
  sources: [S004]
  section: "Pod Density"
  stated: "254 addresses in a /24, and 510 in a /23."
  used: "254 and 510, including one for the gateway. Headroom also checks the cluster CIDR, which the source omits."
  evidence: >-
    The cluster CIDR is exhausted first: a /16 contains 256 /24 ranges, so the 257th node gets no range. The cluster
    and node prefix lengths can differ by at most 16 bits.
  evidenceSources: [kubernetes, headroom]
  matters: "workload"

- id: s004-dns-capacity
  title: "DNS throughput depends on the query type"
  kind: scope
  sources: [S004]
  section: "Service Discovery"
  stated: "10,000 queries per second per replica."
  used: "The source's value, with the CoreDNS benchmarks for comparison."
  evidence: >-
    On two vCPUs, CoreDNS answered 33,669 internal queries per second, but only 6,733 external queries. The search
    list turns each external lookup into five queries.
  evidenceSources: [coredns-scaling]
  matters: "workload"

- id: s004-dns-autoscaling
  title: "Scaling DNS by query rate requires a custom metric"
  kind: scope
  sources: [S004]
  section: "Service Discovery"
  stated: "An HPA runs one replica per 10,000 queries per second."
  used: "The source's rule, with the standard rule based on nodes and cores for comparison."
  evidence: >-
    An HPA supports CPU and memory out of the box, but query rate is a custom metric. The Kubernetes example scales
    by node and core count instead.
  evidenceSources: [k8s-dns-autoscaling, k8s-hpa]
  matters: "workload"

- id: s004-network-policy
  title: "eBPF enforcement depends on the network plugin"
  kind: scope
  sources: [S004]
  section: "Network Policy"
  stated: "Policies run as eBPF programs, with less than 1 ms of latency."
  used: "Listed as a recommendation. The latency value is not used."
  evidence: >-
    Kubernetes defines the API but does not enforce policies. Some plugins use eBPF, and others use iptables or Open
    vSwitch. No measurement supports the latency value.
  evidenceSources: [k8s-services, headroom]
  matters: "workload"

- id: s004-ipvs
  title: "IPVS is deprecated"
  kind: scope
  sources: [S004]
  section: "Load Balancing, ClusterIP"
  stated: "iptables or IPVS rules."
  used: "Use nftables on v1.33 and later."
  evidence: >-
    The kube-proxy ipvs mode is deprecated as of v1.35. The nftables mode has been stable since v1.33, and iptables
    is still the default.
  evidenceSources: [kep-5495]
  matters: "workload"

- id: s004-ingress-type
  title: "Ingress is not a Service type"
  kind: scope
  sources: [S004]
  section: "Load Balancing, Service Types"
  stated: "The Service types are ClusterIP, LoadBalancer and Ingress."
  used: "ClusterIP, NodePort and LoadBalancer. Ingress is a separate resource."
  evidence: >-
    Ingress and its successor, the Gateway API, route traffic to Services. The source omits NodePort and
    ExternalName.
  evidenceSources: [k8s-services]
  matters: "workload"

- id: s004-loadbalancer-tls
  title: "A LoadBalancer Service does not terminate TLS by default"
  kind: scope
  sources: [S004]
  section: "Load Balancing, LoadBalancer"
  stated: "SSL termination."
  used: "Terminate TLS at the Ingress or Gateway."
  evidence: >-
    The Service API defines ports and protocols. TLS termination at the load balancer requires a provider-specific
    annotation.
  evidenceSources: [k8s-services]
  matters: "workload"

- id: s004-volumes-per-node
  title: "The per-node volume limit is missing"
  kind: missing
  sources: [S004]
  section: "Volume Attachment"
  stated: "50,000 attached volumes, with no per-node limit."
  used: "Volumes per node are compared with the cloud provider limits."
  evidence: >-
    Unless the driver reports another limit, the scheduler allows 39 Amazon EBS volumes, 16 Google Persistent Disks
    or 16 Azure Disks per node. 50,000 volumes therefore require at least 1,283 nodes.
  evidenceSources: [k8s-volume-limits]
  matters: "workload"

- id: s004-attach-concurrency
  title: "100 concurrent volume attachments require a flag"
  kind: scope
  sources: [S004]
  section: "Volume Attachment"
  stated: "100 concurrent operations."
  used: "The source's value, with the default for comparison."
  evidence: "The external attacher defaults to 10 workers (--worker-threads). The external provisioner defaults to 100."
  evidenceSources: [csi-attacher]
  matters: "workload"

- id: s004-local-volumes
  title: "Local SSDs are not provisioned dynamically"
  kind: scope
  sources: [S004]
  section: "Persistent Volume Provisioning"
  stated: "Fast provisioners, such as local SSD."
  used: "Pre-provision the volumes, or use a dedicated driver."
  evidence: "Kubernetes has no dynamic provisioner for local volumes (kubernetes.io/no-provisioner)."
  evidenceSources: [k8s-storage-classes]
  matters: "workload"

- id: s004-hpa-behaviour
  title: "The stated HPA scaling rates are not the defaults"
  kind: scope
  sources: [S004]
  section: "Horizontal Pod Autoscaler, Constraints"
  stated: "Scale up by at most 2× per minute and down by at most half, with a five-minute window."
  used: "Used as scaling behavior inputs, with the defaults for comparison."
  evidence: >-
    By default, an HPA doubles the replicas or adds four pods every 15 seconds, with no stabilization window. It
    scales down without a rate limit after five minutes. The range of 2 to 10 replicas is only an example: the
    minimum defaults to 1, and the maximum is required.
  evidenceSources: [k8s-hpa]
  matters: "workload"

- id: s004-hpa-tolerance
  title: "The HPA tolerance is missing"
  kind: missing
  sources: [S004]
  section: "Horizontal Pod Autoscaler, Algorithm"
  stated: "Replicas × current metric / target."
  used: "The same formula, rounded up. No scaling occurs while the ratio is within 10% of 1."
  evidence: "With a 50% target, 52% utilization does not trigger scaling."
  evidenceSources: [k8s-hpa]
  matters: "workload"

- id: s004-vpa-modes
  title: "VPA: Auto mode is deprecated, and two modes are missing"
  kind: scope
  sources: [S004]
  section: "Vertical Pod Autoscaler, Modes"
  stated: "Off, Initial and Auto."
  used: "Off, Initial, Recreate and InPlaceOrRecreate."
  evidence: "Auto is deprecated and is equivalent to Recreate, the default."
  evidenceSources: [vpa]
  matters: "workload"

- id: s004-vpa-restart
  title: "A VPA does not always restart pods"
  kind: scope
  sources: [S004]
  section: "Vertical Pod Autoscaler, Challenges"
  stated: "Requires pod restart."
  used: "A restart is required only if the pod cannot be resized in place."
  evidence: "InPlaceOrRecreate resizes running pods if possible, and evicts them otherwise."
  evidenceSources: [vpa]
  matters: "workload"

- id: s004-federation
  title: "Federated resources are no longer maintained"
  kind: scope
  sources: [S004]
  section: "Cluster Federation"
  stated: "Federated resources and scheduling across clusters."
  used: "Use Karmada or Open Cluster Management."
  evidence: >-
    KubeFed, which provided them, is archived. Karmada tested 100 member clusters, each with 5,000 nodes and 20,000
    pods.
  evidenceSources: [kubefed, karmada]
  matters: "workload"

- id: s004-scrape-interval
  title: "15 s is not the default Prometheus scrape interval"
  kind: scope
  sources: [S004]
  section: "Metrics Collection"
  stated: "A scrape interval of 15 seconds and a retention of 15 days."
  used: "Both values are adjustable inputs."
  evidence: >-
    The retention matches the default, but the default interval is one minute. Four times as many samples require
    four times the disk space.
  evidenceSources: [prometheus-configuration, prometheus-storage]
  matters: "workload"

- id: s004-tail-sampling
  title: "Tracing every error requires tail sampling"
  kind: missing
  sources: [S004]
  section: "Distributed Tracing"
  stated: "Trace 1% of requests, all errors and all requests slower than one second."
  used: "Two rates are shown: the sampled output of the collector, and its input, which must include every request."
  evidence: >-
    Errors and latency are known only when a request ends, so head sampling cannot select by them. The API server
    itself uses head sampling.
  evidenceSources: [tail-sampling, kube-apiserver]
  matters: "workload"

- id: s004-spot-saving
  title: "Spot instances do not always save 70%"
  kind: scope
  sources: [S004]
  section: "Resource Efficiency, Spot Instances"
  stated: "70% cost savings."
  used: >-
    An adjustable input that applies only to nodes that can run on spot instances. Other nodes cost the same as
    before.
  evidence: >-
    Spot prices follow demand, so savings vary by instance type, location and day. Headroom's price books do not
    include spot prices.
  evidenceSources: [headroom]
  matters: "workload"

- id: s004-quota-fairness
  title: "Quotas cap usage but do not ensure fair sharing"
  kind: scope
  sources: [S004]
  section: "Multi-Tenancy, Resource Quotas"
  stated: "Fair sharing."
  used: "Each namespace is capped at an equal share."
  evidence: >-
    A quota rejects requests that exceed it but reserves nothing. Quotas can add up to more than the cluster's
    capacity.
  evidenceSources: [k8s-quota]
  matters: "workload"

- id: cpu-not-cured-by-concurrency
  title: "More concurrency does not fix high controller CPU usage"
  kind: contradiction
  sources: [S000]
  section: "Quick Troubleshooting Guide"
  stated: "High controller CPU usage is caused by low concurrency or expensive operations. Increase concurrency."
  used: >-
    Find the expensive operation, or add CPU. Increase concurrency only if a queue is growing and CPU is available.
  evidence: >-
    More concurrent reconciles use more CPU, not less. In the Metal3 experiments, KCP used 60% of all CPU at a
    concurrency of 100, and the fix was to cache private keys.
  evidenceSources: [S002, S003]
  matters: "operations#troubleshooting"

- id: 429-is-server-side
  title: "HTTP 429 errors come from the API server, and a higher client burst makes them worse"
  kind: contradiction
  sources: [S000]
  section: "Quick Troubleshooting Guide; Key PromQL Queries for Scale Testing"
  stated: "API server 429 errors are caused by rate limiting. Increase the burst and reduce list frequency."
  used: "Reduce LIST calls, give the priority level more seats, or add API servers. Do not raise the client burst."
  evidence: >-
    API Priority and Fairness returns 429 when a priority level's queues are full. The client-side limiter only
    delays calls and never returns 429. Raising it sends more requests to an overloaded server.
  evidenceSources: [k8s-flow-control]
  matters: "operations#troubleshooting"

- id: eks-100-nodes
  title: "EKS has no quota of 100 nodes per cluster"
  kind: scope
  sources: [S000]
  section: "Cloud Provider Specific Solutions, AWS EKS / CAPA Scaling"
  stated: "The default quota is 100 nodes per cluster."
  used: >-
    The quotas are 450 nodes per managed node group and 30 node groups per cluster. 100 is the quota for clusters
    per region.
  evidence: >-
    The EKS service quotas list these defaults, all of which are adjustable. There is no quota for nodes per
    cluster.
  evidenceSources: [aws-eks-quotas]
  matters: "operations#providers"

- id: prefix-delegation-configmap
  title: "Prefix delegation is set on the aws-node DaemonSet, not in a ConfigMap"
  kind: manifest
  sources: [S000]
  section: "Cloud Provider Specific Solutions, AWS Prefix Delegation"
  stated: "An amazon-vpc-cni ConfigMap with ENABLE_PREFIX_DELEGATION and WARM_PREFIX_TARGET."
  used: >-
    Set both as environment variables on the DaemonSet or in the add-on configuration. Also raise the maximum pods
    per node.
  evidence: >-
    The VPC CNI v1.9.0 release notes set the variable on the DaemonSet, and say that the kubelet pod limit must be
    raised manually. The keys that AWS documents for that ConfigMap are enable-windows-ipam and
    enable-network-policy-controller.
  evidenceSources: [aws-vpc-cni]
  matters: "operations#providers"

- id: gke-15000-nodes
  title: "GKE: 15,000 nodes require a quota increase and are no longer the maximum"
  kind: scope
  sources: [S000]
  section: "Cloud Provider Specific Solutions, GCP GKE / CAPG Scaling"
  stated: "15,000 nodes per cluster in the Standard tier."
  used: >-
    15,000 nodes, subject to conditions. A regional cluster with Private Service Connect supports 5,000 without a
    quota increase.
  evidence: >-
    According to Google's documentation on large clusters, more than 5,000 nodes require a quota increase and rule
    out the cluster autoscaler. Since 1.31, GKE supports 65,000 nodes for AI workloads.
  evidenceSources: [gke-large]
  matters: "operations#providers"

- id: small-plan-omits-machine-concurrency
  title: "Small tier: the action plan omits half of the tier's settings"
  kind: contradiction
  sources: [S001]
  section: "Tier: Small, Controller Configuration; Actionable Steps by Scale Tier, Small, Week 2"
  stated: >-
    The configuration sets machine-concurrency to 20 and specifies resources. The patch in the action plan does
    neither.
  used: "The version's defaults, which are higher than both the configuration and the patch since v1.13."
  evidence: >-
    The two sections differ. 30 QPS and a concurrency of 20 are below the v1.13 defaults: 100 QPS and a concurrency
    of 50 and 100.
  evidenceSources: [S001, capi]
  matters: "operations#plan"

- id: creation-rate-threshold
  title: "No known system creates anywhere near 10 clusters per second"
  kind: metric
  sources: [S001]
  section: "Additional Prometheus Alerts for Scale (HighClusterCreationRate)"
  stated: "Alert above 10 clusters per second."
  used: "Alert if more than 100 clusters are created in 10 minutes."
  evidence: >-
    The fastest known run created 1,000 in-memory clusters in about 15 minutes on a laptop, or 1.1 per second.
    Metal3's first 100 clusters took 10 minutes. Even with the correct metric, the alert could not fire.
  evidenceSources: [S002, S003]
  matters: "operations#alerts"

- id: capi-namespaces-miss-capx
  title: 'namespace=~"capi.*" excludes every infrastructure provider'
  kind: metric
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Grafana Dashboard, Key PromQL Queries for Scale Testing; NKP scaling guide: Key PromQL
    Queries for Scale Monitoring
  stated: 'Controller CPU and memory are queried with namespace=~"capi.*".'
  used: 'namespace=~"(caa?p[a-z0-9-]+|baremetal-operator|cluster-api-provider-oci)-system"'
  evidence: >-
    CAPX runs in capx-system, CAPM3 in capm3-system, and the Bare Metal Operator in baremetal-operator-system. None
    of these names starts with capi, and Prometheus anchors the expression.
  evidenceSources: [capx, S003]
  matters: "operations#alerts"

- id: saturation-without-limits
  title: "Usage is compared with CPU and memory limits that are not set"
  kind: metric
  sources: [S000, S001]
  section: >-
    CAPI scaling guide: Key PromQL Queries for Scale Testing; NKP scaling guide: Scale Testing Checklist, During
    Scale: CAPI Monitoring
  stated: "CPU relative to quota and memory relative to limit. Keep both below 80% of the limits."
  used: >-
    Use throttled periods for CPU, and only nonzero limits for memory. Both queries work only after you set limits.
  evidence: >-
    The Cluster API and CAPX release manifests set no limits. A container without limits has no CPU quota, and its
    memory limit is reported as 0, so the query divides by zero.
  evidenceSources: [capi, capx]
  matters: "operations#alerts"

- id: shard-query-groups-shards
  title: "The per-shard query aggregates all shards"
  kind: metric
  sources: [S001]
  section: "Actionable Steps by Scale Tier, Large, Phase 4"
  stated: "Reconcile time by controller shard, grouped by controller."
  used: "Group by namespace and controller, with each shard in its own namespace."
  evidence: "The controller label identifies the reconciler, which has the same name in every shard."
  evidenceSources: [controller-runtime]
  matters: "operations#alerts"

- id: paused-objects-test-nothing
  title: "Paused objects do not exercise the controllers"
  kind: scope
  sources: [S000]
  section: "Implementation Checklist, Phase 2"
  stated: "Test with simulated clusters (KWOK, paused objects)."
  used: >-
    Use the in-memory backend to test controllers, and KWOK to test components that watch nodes. Use paused objects
    only to test etcd and memory.
  evidence: "By design, reconcilers skip objects with spec.paused. These objects only fill etcd and the caches."
  evidenceSources: [capi-book]
  matters: "operations#phases"

- id: capi-issue-5558
  title: "The rate limit flags did not originate in Cluster API issue 5558"
  kind: scope
  sources: [S000]
  section: "Top Resource Links, GitHub Issues for Scale"
  stated: "Issue 5558: rate limit configuration."
  used: "Issue 8052 and pull request 8579."
  evidence: >-
    Pull request 8579 adds the flags and states that it fixes issue 8052. We could not confirm what issue 5558
    covers.
  evidenceSources: [capi-issues]
  matters: "operations#reading"
