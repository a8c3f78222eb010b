// Selects the alerts of the Kubernetes and node exporter mixins, which metrics.sh renders from kube-prometheus-stack.

import {getModelParameterRow} from "../../../lib/inputs/catalog/lookup.js";
import {evaluatesMixinAlerts} from "../../../lib/model/demand/metrics-filter.js";
import type {ConfigFile} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {type ManifestTemplateParams, renderManifestFile} from "../template-renderer.js";
import {getPrometheusRuleOwner} from "./rule-routing.js";

/** Generates the Helm values that render only the alerts, if the agents send their series. */
export const generateMixinValues = (context: ConfigGenerationInputs): ConfigFile[] =>
  evaluatesMixinAlerts(context.plan.scenario) ? [renderManifestFile("monitoring/mixin-values.yaml", context)] : [];

/** Returns the parameters of the part of metrics.sh that installs the alerts. */
export const buildMixinScriptParams = (context: ConfigGenerationInputs): ManifestTemplateParams => ({
  hasMixins: evaluatesMixinAlerts(context.plan.scenario),
  ruleSeconds: Math.ceil(getModelParameterRow(context.catalog, "mixin-rule-seconds").value),
  ruleOwner: getPrometheusRuleOwner(context)
});
