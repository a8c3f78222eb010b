// Decides how the remote write path uses zones: to avoid cross-zone charges, and to survive the loss of a zone.

import {evaluateAsNumbers, toNumberFromOneSample} from "../../../lib/common/engine/value.js";
import {getManagementLayoutParameter} from "../../../lib/inputs/catalog/lookup.js";
import {isVersionAtLeast} from "../../../lib/inputs/catalog/versions.js";
import type {Scenario} from "../../../lib/inputs/scenario/fields.js";
import type {ConfigGenerationInputs} from "../context.js";
import type {ManifestTemplateParams} from "../template-renderer.js";
import {findLoadBalancerCloud} from "./load-balancer.js";

/** Returns the number of zones that the plan assumes in each region. */
export const countZones = ({catalog}: Pick<ConfigGenerationInputs, "catalog">): number =>
  evaluateAsNumbers(() => toNumberFromOneSample(getManagementLayoutParameter("sites", catalog).likely));

/**
 * Returns whether remote write stays in one zone from the load balancer to the router. The plan's cost assumes that on
 * the clouds that charge for traffic between zones.
 */
export const routesWithinZone = (scenario: Scenario): boolean =>
  ["aws", "gcp"].includes(findLoadBalancerCloud(scenario));

/** Returns whether the ingesters are divided among the zones, with the copies of each series in different zones. */
export const hasZoneAwareIngesters = ({survive}: Scenario): boolean => survive === "zone";

/**
 * Returns the template parameters that make a Service prefer endpoints in the client's zone. The trafficDistribution
 * field is enabled by default since Kubernetes v1.31, and PreferSameZone is stable since v1.35. Source: KEP-4444 and
 * KEP-3015.
 */
export function buildSameZoneRouting({versions: {kubernetes}}: ConfigGenerationInputs): ManifestTemplateParams {
  if (!isVersionAtLeast(kubernetes, "v1.31"))
    return {serviceAnnotations: {"service.kubernetes.io/topology-mode": "Auto"}};
  return {trafficDistribution: isVersionAtLeast(kubernetes, "v1.35") ? "PreferSameZone" : "PreferClose"};
}
