// Lists the tables in data/ from which deployment configuration is generated, and derives their types.

import * as guide from "../../lib/inputs/catalog/schemas.js";
import type {RowsByTableName} from "../../lib/inputs/catalog/tables.js";
import {defineTable} from "../../lib/inputs/catalog/tables.js";
import * as configuration from "./table-schemas.js";

/** The tables from which deployment configuration is generated. Pages load them only if needed. */
export const deploymentConfigTableDefinitions = {
  flags: defineTable("flags/flags.csv", configuration.componentFlagSchema, "versioned"),
  changedDefaults: defineTable("flags/changed-defaults.csv", configuration.changedFlagDefaultSchema, "none"),
  wrongFlags: defineTable("flags/wrong-flags.csv", configuration.flagNameCorrectionRowSchema, "none"),
  featureGates: defineTable("flags/feature-gates.csv", configuration.featureGateSchema, "none"),
  admissionPlugins: defineTable("flags/admission-plugins.csv", configuration.featureGateSchema),
  flagRanges: defineTable("flags/flag-ranges.csv", configuration.flagAllowedValuesSchema, "none"),
  componentNames: defineTable("flags/component-names.csv", configuration.componentAliasSchema),
  oldestVersions: defineTable(
    "flags/oldest-versions.csv",
    configuration.oldestVersionWithKnownFlagsSchema,
    "versioned"
  ),
  configVersions: defineTable("flags/versions.csv", configuration.componentVersionSchema),
  managers: defineTable("flags/managers.csv", configuration.controllerDeploymentSchema, "versioned"),
  capiSupport: defineTable("flags/capi-support.csv", configuration.capiKubernetesSupportSchema),
  providerContracts: defineTable("providers/*/contracts.csv", configuration.providerMinCapiVersionSchema, "versioned"),
  operators: defineTable("providers/*/operators.csv", configuration.providerRequiredOperatorVersionSchema, "none"),
  providerReconcilers: defineTable(
    "providers/*/reconcilers.csv",
    configuration.providerReconcilerObjectKindSchema,
    "none"
  ),
  infrastructure: defineTable(
    "providers/*/infrastructure.csv",
    configuration.providerCrdKindsByVersionRowSchema,
    "versioned"
  ),
  providerTemplates: defineTable(
    "providers/*/template.yaml",
    configuration.providerClusterManifestTemplateSchema,
    "versioned"
  ),
  platformCharts: defineTable("flags/platform-charts.yaml", configuration.platformComponentHelmChartSchema),
  platformSetups: defineTable("flags/platform-setups.yaml", configuration.platformInstallInstructionsSchema),
  controlPlaneProviders: defineTable("flags/control-plane-providers.yaml", configuration.controlPlaneProviderSchema),
  variables: defineTable("flags/variables.yaml", configuration.shellScriptVariableSchema, "none"),
  objects: defineTable("flags/objects.yaml", configuration.kubernetesManifestTemplatesSchema, "none"),
  addons: defineTable("providers/*/addons.csv", configuration.clusterAddonSchema, "versioned"),
  stateMetrics: defineTable("flags/state-metrics.csv", configuration.kubeStateMetricDefinitionSchema),
  panels: defineTable("flags/panels.csv", configuration.dashboardPanelSchema),
  settings: defineTable("flags/settings.yaml", configuration.deploymentConfigSettingTemplateSchema),
  priorityLevels: defineTable("flags/priority-levels.csv", configuration.apiPriorityLevelSchema),
  configRules: defineTable("flags/rules.csv", guide.modelParameterSchema)
};

/** A Kubernetes manifest from data/manifests. */
export interface BundledKubernetesManifest {
  /** The comment at the top of the file, which says what the manifest is and how to apply it. */
  readonly about: string;
  readonly documents: readonly object[];
}

export type DeploymentConfigTables = RowsByTableName<typeof deploymentConfigTableDefinitions> & {
  /** The text of each file in data/scripts, keyed by relative file path. */
  readonly scripts: Readonly<Record<string, string>>;
  readonly manifests: Readonly<Record<string, BundledKubernetesManifest>>;
};
