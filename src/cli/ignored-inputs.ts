// Tells the user on standard error about inputs that a plan does not follow, for outputs that have no warnings.

import {isSameData} from "../lib/common/engine/memoize-by-value.js";
import {type FieldKey, type Scenario, type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {explainWhySettingHasNoEffect, metricsRules} from "../lib/inputs/scenario/forms/relevance.js";
import {SERVER_PRICE_ID} from "../lib/inputs/scenario/server-spec.js";
import {type Plan, plan} from "../lib/model/plan/plan.js";
import {prepareScenario} from "../lib/model/plan/prepare.js";
import {listIgnoredInputWarnings, listNotices, listUnusedPriceWarnings} from "../lib/notices/plan-notices.js";
import {choosesServers} from "../lib/notices/server-notices.js";
import {formatFlagName} from "./arguments.js";
import type {CliEnvironment} from "./environment.js";
import type {CliInvocation} from "./invocation.js";

/** Prints one line per ignored input. `prefix` identifies the scenario if a command has several. */
export function printIgnoredInputs(planned: Plan, {log}: Pick<CliEnvironment, "log">, prefix = ""): void {
  // The site hides server settings that have no effect, so the plan has only a note about them.
  const notes = choosesServers(planned.scenario)
    ? listNotices(planned).filter(({code}) => code === "server-settings")
    : [];
  for (const {message} of [...listIgnoredInputWarnings(planned), ...notes]) log(`${prefix}${message}`);
}

/** Prints the prices that a scenario does not use, for a command that has not planned it. */
export async function printUnusedPrices(input: ScenarioInput, call: CliInvocation): Promise<void> {
  if (!input.ownBook && !input.prices && call.command.book === undefined) return;

  const prepared = prepareScenario(input, await call.loadPricedCatalog(input), call.today);
  for (const {message} of listUnusedPriceWarnings(plan(prepared.input, prepared.catalog))) call.files.log(message);
}

/** These commands describe one plan. The others compare it with plans to which a flag can apply. */
const singlePlanCommands: readonly string[] = ["plan", "bom", "grow", "risk", "config", "explain"];

/** The plan has its own notice if one of these settings has no effect. */
const keysWithNotice: readonly string[] = [
  "bareMetal",
  "server",
  "serverCount",
  "serverSize",
  "instanceFamilies",
  "shards",
  "growthPercent",
  "clustersPercent",
  "targetDate",
  "quota",
  "quotaEach"
];

/** Prints the flags that have no effect. The site hides such settings, so the plan has no warning about them. */
export function printUnusedFlags(scenario: Scenario, {command, catalog, files}: CliInvocation): void {
  const {input, name} = command;
  for (const key of Object.keys(input) as FieldKey[]) {
    const forMetrics = metricsRules.find(({keys, applies}) => keys.includes(key) && !applies(scenario));
    const isChecked =
      singlePlanCommands.includes(name) &&
      // An import gives this number to the clusters that list none.
      key !== "controlPlaneMachines" &&
      !keysWithNotice.includes(key) &&
      !isSameData(input[key], scenarioFields[key].default);
    const reason = forMetrics
      ? `${forMetrics.reason} To use it, add --centralize-metrics true`
      : isChecked && explainWhySettingHasNoEffect(key, {scenario, input, catalog});
    if (!reason) continue;

    const advice = key === "discountPercent" ? ` For a discount on servers, use --prices ${SERVER_PRICE_ID}:USD` : "";
    files.log(`${formatFlagName(key)} has no effect. ${reason.replace(/^Applies/, "It applies")}${advice}`);
  }
}
