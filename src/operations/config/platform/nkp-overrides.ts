// Generates the configuration overrides for the NKP applications whose default limits are below the plan's needs.

import {getDeploymentConfigParameterValue} from "../../../lib/inputs/catalog/flags.js";
import {scenarioFields} from "../../../lib/inputs/scenario/fields.js";
import {usesThanos} from "../../../lib/model/fleet/size-fleet.js";
import type {ConfigFile} from "../config-file.js";
import {
  type ConfigGenerationInputs,
  findPlatformInstaller,
  hasPlatformPrometheus,
  isFleetTooSmallToNeedTuning
} from "../context.js";
import {listMetricsSites} from "../monitoring/ingestion.js";
import {sizePrometheusLimitGB} from "../monitoring/prometheus.js";
import {buildPoolPlacement} from "../node-pools.js";
import {renderManifestFile, renderScriptFile} from "../template-renderer.js";

const toMiB = (gigabytes: number) => Math.ceil((gigabytes * 1e9) / 2 ** 20);

/** Generates one values file per application, and the script that applies them. Returns no file if the defaults do. */
export function generateNkpOverrideFiles(context: ConfigGenerationInputs): ConfigFile[] {
  if (!findPlatformInstaller(context)) return [];
  const prometheus = sizeNkpPrometheus(context);
  const auditMiB = getDeploymentConfigParameterValue(context, "nkp-audit-memory");
  const applications = [
    ...(isFleetTooSmallToNeedTuning(context) ? [] : [{name: "gatekeeper", params: {auditMiB}}]),
    ...(prometheus ? [{name: "kube-prometheus-stack", params: prometheus}] : [])
  ];
  if (!applications.length) return [];

  const params = {applications: applications.map(({name}) => name).join(" "), diskGiB: prometheus?.diskGiB};
  return [
    renderScriptFile("nkp-overrides.sh", context, {params}),
    ...applications.map(({name, params}) => renderManifestFile(`values/nkp-${name}.yaml`, context, {params}))
  ];
}

/**
 * Returns the settings of NKP's Prometheus, none of which is below its default. Returns `undefined` if the defaults
 * cover the plan, or if the plan's Prometheus is a separate pair.
 */
function sizeNkpPrometheus(context: ConfigGenerationInputs) {
  const {selectedClusterId, scenario} = context.plan;
  if (!hasPlatformPrometheus(context) || usesThanos(context.plan)) return undefined;
  const site = listMetricsSites(context).find(({id}) => id === selectedClusterId);
  if (!site) return undefined;

  const getDefault = (name: string) => getDeploymentConfigParameterValue(context, `nkp-prometheus-${name}`);
  const requestMiB = Math.max(getDefault("request"), toMiB(site.demand.prometheusMemoryGB.likely));
  const limitMiB = Math.max(getDefault("limit"), toMiB(sizePrometheusLimitGB(site)));
  const diskGiB = Math.max(getDefault("disk"), Math.ceil(toMiB(site.prometheusDiskGB) / 1_024));
  const retentionDays = Math.ceil(scenario.prometheusRetentionDays);
  const isCovered =
    requestMiB === getDefault("request") &&
    limitMiB === getDefault("limit") &&
    diskGiB === getDefault("disk") &&
    retentionDays === scenarioFields.prometheusRetentionDays.default;
  if (isCovered && !site.pool) return undefined;
  return {requestMiB, limitMiB, diskGiB, retentionDays, placement: site.pool ? buildPoolPlacement(site.pool.role) : {}};
}
