// Selects the Service annotations that configure the load balancer of the remote write endpoint.

import type {Scenario} from "../../../lib/inputs/scenario/fields.js";

type Annotations = Readonly<Record<string, string>>;

const internalAnnotationsByCloud: Readonly<Record<string, Annotations>> = {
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

/** Without this annotation, AWS creates a Classic Load Balancer, which costs more per GB. */
const networkLoadBalancer: Annotations = {"service.beta.kubernetes.io/aws-load-balancer-type": "nlb"};

/** Returns the cloud that provides the load balancer: the plan's provider if that is a cloud, or else its price book. */
export const findLoadBalancerCloud = ({provider, priceBook}: Scenario): string =>
  provider in internalAnnotationsByCloud ? provider : priceBook;

/** Returns the annotations that select the load balancer's type and make it internal, or `undefined` if it needs none. */
export function getLoadBalancerAnnotations(scenario: Scenario): Annotations | undefined {
  const cloud = findLoadBalancerCloud(scenario);
  const internal = scenario.remoteWritePath === "private" ? internalAnnotationsByCloud[cloud] : undefined;
  return cloud === "aws" ? {...internal, ...networkLoadBalancer} : internal;
}
