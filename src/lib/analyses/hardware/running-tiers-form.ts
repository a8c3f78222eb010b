// Defines the form that says which optional tiers already run beside the existing management nodes.

import {getOwnedHardware} from "../../inputs/scenario/approval.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {
  joinCheckedValues,
  type SettingFormDefinition,
  splitCheckedValues,
  toValidatedScenarioChanges
} from "../../inputs/scenario/forms/form.js";
import {listEnabledTiers, type RunningTierId, runningTierNames} from "../../inputs/scenario/running-tiers.js";
import {hasCanaryCluster, isSplitIntoSubfleets} from "../../model/base/environments.js";
import {listExistingNodeGroups} from "../../model/nodes/existing-nodes.js";

/** Lists the tiers to ask about. A record of management clusters already lists its pools. */
export function listPossibleRunningTiers(scenario: Scenario): RunningTierId[] {
  if (!listExistingNodeGroups(scenario).length || getOwnedHardware(scenario)?.clusters.length) return [];

  // A fleet controller needs several management clusters.
  const canExist = {
    etcd: true,
    thanos: true,
    fleet: isSplitIntoSubfleets(scenario),
    canary: hasCanaryCluster(scenario)
  };
  return listEnabledTiers(scenario).filter((id) => canExist[id]);
}

export const runningTiersForm: SettingFormDefinition = {
  label: "Tiers that you already run",
  layout: "inline",
  hint: () => "A checked tier counts at the size that today's fleet requires. The others are ordered.",
  columns: ({scenario}) => [
    {
      name: "tiers",
      label: "Tiers that you already run",
      control: "checkboxes",
      options: listPossibleRunningTiers(scenario).map((id) => [id, runningTierNames[id]])
    }
  ],
  toRows: ({scenario}) => [{tiers: joinCheckedValues(scenario.runningTiers)}],
  toChanges: ([row]) => toValidatedScenarioChanges("runningTiers", splitCheckedValues(row?.tiers))
};
