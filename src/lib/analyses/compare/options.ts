// Decides which scenarios a decision memo compares, in which order and under which names.

import {group} from "d3-array";
import {formatCount} from "../../common/text/format.js";
import {formatTruncatedList} from "../../common/text/message-template.js";
import {toSentenceCase} from "../../common/text/sentence-case.js";
import {listLoadedPriceBooks} from "../../inputs/catalog/catalog-prices.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {describeSettingValue, findChangedSettings} from "../../inputs/scenario/describe-changes.js";
import {
  type FieldKey,
  fieldKeys,
  listFieldsInGroup,
  type ScenarioInput,
  scenarioFields
} from "../../inputs/scenario/fields.js";
import {describeFleetEdits} from "../../inputs/scenario/fleet/describe-edits.js";
import {initialExampleScenario} from "../../inputs/scenario/scale-tiers.js";
import {listHubNames} from "../../model/placement/hubs.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {survivedFailureLabels} from "../designs/assessment/survival.js";
import {formatHostingTitle, listHostingChoices} from "../designs/candidates/providers.js";
import {automaticManagement} from "../designs/candidates/settings.js";
import {getDesignName} from "../designs/options/names.js";
import {formatSettingValue} from "./assumptions.js";
import {MAX_COMPARED_SCENARIOS} from "./comparison.js";
import {getScenarioKey} from "./scenario-key.js";

/** The candidate scenarios for a decision memo (a printable comparison of plans). */
export interface DecisionMemoCandidateScenarios {
  readonly baseline: ScenarioInput;
  /** The scenarios that the user saved for comparison or opened from a share link, oldest first. */
  readonly alternatives: readonly ScenarioInput[];
  /** The scenario that the user is currently editing. */
  readonly current: ScenarioInput;
}

/** The scenarios that a decision memo compares, in display order. */
export interface OrderedDecisionMemoScenarios {
  readonly inputs: readonly ScenarioInput[];
  /** The index in `inputs` of the scenario that the user is editing. */
  readonly selected: number;
  /** The number of alternatives that were left out to stay within `MAX_COMPARED_SCENARIOS`. */
  readonly omitted: number;
}

/**
 * Orders a decision memo's scenarios: the baseline, the saved alternatives, then the scenario being edited. Duplicates
 * keep only their first occurrence, so that saving or selecting a scenario does not move it. If there are too many
 * scenarios, the oldest alternatives are dropped.
 */
export function orderDecisionMemoScenarios(
  {baseline, alternatives, current}: DecisionMemoCandidateScenarios,
  catalog: Catalog,
  today: string
): OrderedDecisionMemoScenarios {
  const toKey = (input: ScenarioInput) => getScenarioKey(input, catalog, today);

  // A saving against the example that the site opens with would be a saving against a fleet that does not exist.
  if (!alternatives.length && toKey(baseline) === toKey(initialExampleScenario))
    return {inputs: [current], selected: 0, omitted: 0};

  const all = [baseline, ...alternatives.map((input) => inheritGrowthSettings(current, input)), current];
  const distinct = Array.from(group(all, toKey), ([key, [first = {}]]) => (key === toKey(current) ? current : first));

  const removable = distinct.slice(1).filter((input) => input !== current);
  const omitted = removable.slice(0, Math.max(0, distinct.length - MAX_COMPARED_SCENARIOS));
  const inputs = distinct.filter((input) => !omitted.includes(input));
  return {inputs, selected: inputs.indexOf(current), omitted: omitted.length};
}

/**
 * Fills in the missing growth settings of a scenario from an older share link, using those of `current`. Only older
 * links lack a start date, so an `alternative` that has one is returned unchanged.
 */
export function inheritGrowthSettings(current: ScenarioInput, alternative: ScenarioInput): ScenarioInput {
  if (alternative.start) return alternative;
  const growth = listFieldsInGroup("Growth").flatMap((key) =>
    key in current && key !== "sizedFor" ? [[key, current[key]]] : []
  );
  return {...Object.fromEntries(growth), ...alternative};
}

/**
 * Returns the keys of the settings in which any plan differs from the first plan, ignoring name and currency. A start
 * date of "auto" versus an explicit date counts as a difference only if no other setting differs.
 */
export function findDifferingSettings(plans: readonly BomPlan[], catalog: Catalog): FieldKey[] {
  const [baseline = {}, ...others] = plans.map(({inputs}) => inputs);
  const changed = new Set(others.flatMap((scenario) => findChangedSettings(baseline, scenario, catalog)));
  changed.delete("name");
  changed.delete("currency");

  const starts = new Set(plans.map(({inputs}) => inputs.start).filter((start) => start !== "auto"));
  if (starts.size < 2 && changed.size > 1) changed.delete("start");
  return fieldKeys.filter((key) => changed.has(key));
}

/** The settings to try first when generating names that tell the compared plans apart, in order of preference. */
const namingOrder: readonly FieldKey[] = [
  "clusters",
  "regions",
  "provider",
  "basis",
  "managementClusters",
  "minManagementClusters",
  "managementRegions",
  "layout",
  "platform",
  "centraliseMetrics"
];

/** The settings that a row of the layout table changes. */
const layoutKeys: readonly string[] = [...Object.keys(automaticManagement), "survive", "placement"];

/**
 * Names each option after its rows in Servers or cloud and the layout table, if those differ, and then by the settings that
 * still distinguish it, such as "350 clusters, 2 regions". A plan keeps its own name if that name is unique.
 */
export function nameOptions(
  options: readonly {readonly bomPlan: BomPlan; readonly catalog: Catalog}[],
  tables: Catalog,
  today: string
): string[] {
  const plans = options.map(({bomPlan}) => bomPlan);
  const differing = findDifferingSettings(plans, tables);
  const comparesPlaces = differing.some((key) => hostingKeys.includes(key));
  const places = options.map(({bomPlan, catalog}) => (comparesPlaces ? namePlace(bomPlan, catalog) : ""));
  const comparesLayouts = differing.some((key) => layoutKeys.includes(key));
  const layouts = options.map(({bomPlan, catalog}) => (comparesLayouts ? getDesignName(bomPlan, catalog, today) : ""));

  return plans.map((plan, index) => {
    const {name, clusters} = plan.inputs;
    const namesakes = plans.filter(({inputs}) => inputs.name === name).length;
    if (name && namesakes === 1) return name;

    const peers = plans.filter((_, other) => layouts[other] === layouts[index] && places[other] === places[index]);
    const difference = describeDifferences(peers, tables)[peers.indexOf(plan)];
    // A name that all options share is in the memo's title.
    const parts = [namesakes < plans.length && name, places[index], layouts[index], difference];
    return toSentenceCase(parts.filter(Boolean).join(", ") || formatCount(clusters, "clusters"));
  });
}

/** The settings that a row of Servers or cloud changes. */
export const hostingKeys: readonly FieldKey[] = ["priceBook", "hosts", "commitment"];

/** Returns the title of a plan's row in Servers or cloud, or "" if it has none. */
export function namePlace({inputs}: BomPlan, catalog: Catalog): string {
  const choices = listHostingChoices(inputs, listLoadedPriceBooks(catalog), catalog);
  const current = choices.find(({changes}) => !Object.keys(changes).length);
  return current ? formatHostingTitle(current) : "";
}

/** Describes each plan by the settings that are needed to tell it from the others. */
function describeDifferences(plans: readonly BomPlan[], catalog: Catalog): string[] {
  const differing = findDifferingSettings(plans, catalog);
  const [first] = plans;
  const hasEdits = differing.some((key) => key === "classes" || key === "profileGrowth");
  const isScaled = !hasEdits || !first || plans.every(({inputs}) => !describeFleetEdits(first.inputs, inputs).length);
  // The user knows an edited fleet table by the edit, not by its totals.
  const keys = new Set<FieldKey>([
    ...(isScaled ? [] : ["classes" as const]),
    ...namingOrder.filter((key) => differing.includes(key)),
    ...differing
  ]);

  let names = plans.map(() => "");
  for (const key of keys) {
    const phrases = describeSetting(key, plans);
    const longer = names.map((name, index) => [name, phrases[index]].filter(Boolean).join(", "));
    if (new Set(longer).size > new Set(names).size) names = longer;
  }
  return names;
}

/** Describes one setting of each plan in a short phrase, such as "350 clusters" or "with Thanos". */
function describeSetting(key: FieldKey, plans: readonly BomPlan[]): string[] {
  const regionCounts = new Set(plans.map(({inputs}) => inputs.regions.length));
  return plans.map((plan) => {
    const scenario = plan.inputs;
    if (key === "clusters" || key === "machines") return formatCount(scenario[key], key);
    if (key === "classes" && plans[0])
      return plan === plans[0]
        ? ""
        : describeFleetEdits(plans[0].inputs, scenario).slice(0, 2).join(", ") ||
            (scenario.classes.length === plans[0].inputs.classes.length
              ? ""
              : formatCount(scenario.classes.length, "cluster profiles"));
    if (key === "regions" && regionCounts.size > 1) return formatCount(scenario.regions.length, "regions");
    if (key === "layout") return scenario.layout === "auto" ? "automatic" : "";
    if (key === "managementClusters" || key === "minManagementClusters")
      return formatCount(plan.ordered.management.clusters, "management clusters");
    if (key === "hubs") return `hubs in ${formatTruncatedList(listHubNames(plan.ordered.management))}`;
    if (key === "basis" && scenario.basis !== "larger") return `${formatSettingValue(key, scenario)} sizing`;
    if (key === "centraliseMetrics") return scenario.centraliseMetrics ? "with Thanos" : "without Thanos";
    if (key === "survive")
      return scenario.survive === "none" ? "without failover" : `survives ${survivedFailureLabels[scenario.survive]}`;
    if (key === "provider" || key === "platform") return formatSettingValue(key, scenario);
    return `${scenarioFields[key].label}: ${describeSettingValue(key, scenario)}`;
  });
}
