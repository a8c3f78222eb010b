// Turns the example into the user's own plan, without the questions of Plan your fleet.

import {formatCount} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {ScaleTierPreset} from "../../lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {findScaleTier} from "../../lib/model/base/guide.js";
import {readSitePlan} from "../state/site-plan.js";
import type {ScenarioStore} from "../state/store.js";

type CountKey = "clusters" | "machines";

/** Returns the example that is the baseline. A team's site has none, even if its plan is the same as one. */
export const findExample = (store: ScenarioStore): ScaleTierPreset | undefined =>
  store.example && !readSitePlan(store.catalog) ? store.example : undefined;

/** Replaces the example with a plan, and offers to plan the same fleet with the example's regions and tiers. */
function startPlan(store: ScenarioStore, input: ScenarioInput, example: ScaleTierPreset): void {
  store.replace(input, "", {baseline: input});

  const {clusters, machines, regions} = completeScenario(store.value, store.catalog);
  const withArchitecture = {...example.input, ...store.value, clusters, machines};
  const fleet = `${formatCount(clusters, "clusters")} in ${formatCount(regions.length, "regions")}`;
  store.notify(`Started your own plan, with ${fleet}.`, true, {
    label: "Use the example's architecture",
    accept: () => store.replace(withArchitecture, "Restored the example's architecture.", {baseline: withArchitecture})
  });
}

export interface TypedCounts {
  /**
   * Applies a typed count, and returns an error message or "".
   *
   * @param applyAlone applies it as a slider would
   */
  readonly apply: (key: CountKey, count: number | undefined, applyAlone: () => string) => string;
  /** Records the count that a box ends with, even if the other count rules it out for now. */
  readonly finish: (key: CountKey, count: number | undefined) => void;
}

type Counts = Partial<Record<CountKey, number | undefined>>;

/** Two counts that are typed one after the other, with the example that they were typed into. */
interface Pair {
  readonly example: ScaleTierPreset | undefined;
  readonly finished: Counts;
  /** The plan and its baseline after the last key. Any other edit ends the pair. */
  plans: readonly ScenarioInput[];
}

/**
 * Takes two counts that are typed one after the other as one fleet, in either order. In the untouched example, a count
 * outside its scale tier starts the user's own plan.
 */
export function followTypedCounts(store: ScenarioStore): TypedCounts {
  let pair: Pair | undefined;
  const listPlans = () => [store.value, store.baseline];

  function apply(key: CountKey, count: number | undefined, applyAlone: () => string): string {
    // A machine count that was typed first stays while the cluster count is corrected, so that going back restores the plan.
    const isCorrection = key === "clusters" && !pair?.example && Object.keys(pair?.finished ?? {})[0] === "machines";
    if (
      !pair ||
      (key in pair.finished && !isCorrection) ||
      pair.plans.some((plan, index) => plan !== listPlans()[index])
    )
      pair = {example: store.differsFromBaseline ? undefined : findExample(store), finished: {}, plans: []};

    const problem = count === undefined ? applyAlone() : applyCounts(pair, key, count, applyAlone);
    pair.plans = listPlans();
    return problem;
  }

  function applyCounts({example, finished}: Pair, key: CountKey, count: number, applyAlone: () => string): string {
    const {clusters, machines}: Counts = {...finished, [key]: count};
    const isEnough = machines !== undefined && machines >= (clusters ?? example?.input.clusters ?? 0);
    const counts = {...(clusters && {clusters}), ...(isEnough && {machines})};
    if (key === "machines" && !isEnough) return applyAlone();

    if (example && leavesScaleTier(example, counts, store)) {
      startPlan(store, {clusters: example.input.clusters, ...counts}, example);
      return "";
    }
    // A pause after the first digits of a larger number has started a plan.
    if (example && !findExample(store)) store.replace(example.input, "", {baseline: example.input});
    return clusters && isEnough ? store.trySet(counts) : applyAlone();
  }

  function finish(key: CountKey, count: number | undefined): void {
    if (!pair) return;
    pair.finished[key] = count;
    pair.plans = listPlans();
  }
  return {apply, finish};
}

function leavesScaleTier(
  {id, input}: ScaleTierPreset,
  {clusters, machines}: Counts,
  {catalog}: ScenarioStore
): boolean {
  const fleets = [
    clusters && {clusters, machines: Math.round((clusters * input.machines) / input.clusters)},
    machines && {machines}
  ];
  return fleets.some((fleet) => fleet && findScaleTier({...input, ...fleet}, catalog) !== id);
}
