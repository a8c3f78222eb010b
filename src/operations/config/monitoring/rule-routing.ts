// Decides which evaluator selects the rules on workload cluster metrics, and where it sends its alerts.

import {usesThanos} from "../../../lib/model/fleet/size-fleet.js";
import {type ConfigGenerationInputs, hasPlatformPrometheus} from "../context.js";

/**
 * Returns whether the generated Prometheus pair runs beside NKP's Prometheus, which then evaluates the management
 * cluster's alerts. Both use NKP's Alertmanager.
 */
export const runsBesidePlatformPrometheus = (context: ConfigGenerationInputs): boolean =>
  hasPlatformPrometheus(context) && usesThanos(context.plan);

/** Returns the `app.kubernetes.io/part-of` label of the rules that a Prometheus pair evaluates. */
export const getPrometheusRuleOwner = (context: ConfigGenerationInputs): string =>
  runsBesidePlatformPrometheus(context) ? "headroom-workloads" : "headroom";

/** Returns the namespace and port name of the Service alertmanager-operated. NKP's chart renames the port. */
export const locateAlertmanager = (
  context: ConfigGenerationInputs
): {alertmanagerNamespace: string; alertmanagerPort: string} =>
  runsBesidePlatformPrometheus(context)
    ? {alertmanagerNamespace: "kommander", alertmanagerPort: "http-web"}
    : {alertmanagerNamespace: "monitoring", alertmanagerPort: "web"};
