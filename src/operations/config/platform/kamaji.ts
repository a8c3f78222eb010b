// Generates the Helm values for Kamaji's DataStores, which the user installs.

import {listHostedData} from "../../../lib/model/plan/hosted-data.js";
import type {ConfigFile} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {buildPoolPlacement} from "../node-pools.js";
import {renderManifestFile} from "../template-renderer.js";

/** Generates the values that spread each DataStore's etcd members, or no file if Kamaji hosts no control planes. */
export function generateDataStoreValues(context: ConfigGenerationInputs): ConfigFile[] {
  const {plan} = context;
  if (plan.scenario.hostedControlPlanes !== "kamaji" || !listHostedData(plan).length) return [];
  const placement = buildPoolPlacement("hosted-control-planes");
  return [renderManifestFile("values/kamaji-etcd.yaml", context, {params: {placement}})];
}
