// Selects the Service annotations that give the remote write endpoint a private address.

import type {Scenario} from "../../../inputs/scenario/fields.js";

type Annotations = Readonly<Record<string, string>>;

const annotationsByCloud: Readonly<Record<string, Annotations>> = {
  aws: {"service.beta.kubernetes.io/aws-load-balancer-internal": "true"},
  azure: {"service.beta.kubernetes.io/azure-load-balancer-internal": "true"},
  gcp: {
    "networking.gke.io/load-balancer-type": "Internal",
    "networking.gke.io/internal-load-balancer-allow-global-access": "true"
  },
  hetzner: {"load-balancer.hetzner.cloud/disable-public-network": "true"},
  oci: {"service.beta.kubernetes.io/oci-load-balancer-internal": "true"},
  openstack: {"service.beta.kubernetes.io/openstack-internal-load-balancer": "true"}
};

/**
 * Returns the Service annotations that make the load balancer for Prometheus remote write internal. Returns `undefined`
 * if metrics travel over the public network or the provider needs no annotations.
 */
export function getInternalLoadBalancerAnnotations({
  remoteWritePath,
  provider,
  priceBook
}: Scenario): Annotations | undefined {
  return remoteWritePath === "private" ? (annotationsByCloud[provider] ?? annotationsByCloud[priceBook]) : undefined;
}
