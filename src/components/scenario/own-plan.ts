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
  /** Applies a typed count if it describes the user's own fleet, and returns whether it did. */
  readonly apply: (key: CountKey, count: number | undefined) => boolean;
  /** Records that the user has finished typing in a box. */
  readonly finish: (key: CountKey) => void;
}

/**
 * Follows the counts that are typed into the untouched example. One outside its scale tier starts the user's own plan.
 * The other box then completes that plan, and any later edit is a what-if.
 */
export function followTypedCounts(store: ScenarioStore): TypedCounts {
  let started: {example: ScaleTierPreset; plan: ScenarioInput; finished: Set<CountKey>} | undefined;

  function apply(key: CountKey, count: number | undefined): boolean {
    if (started?.plan !== store.value || store.differsFromBaseline) started = undefined;
    const example = started?.example ?? (store.differsFromBaseline ? undefined : findExample(store));
    if (!example || count === undefined || started?.finished.has(key)) return false;

    const finished = started?.finished ?? new Set<CountKey>();
    if (!finished.size) {
      const scaled = key === "clusters" && {
        machines: Math.round((count * example.input.machines) / example.input.clusters)
      };
      const onExample = {...example.input, ...scaled, [key]: count};
      if (findScaleTier(onExample, store.catalog) === example.id) {
        // A pause after the first digits of a larger number has started a plan.
        if (started) store.replace(onExample, "", {baseline: example.input});
        const wasStarted = Boolean(started);
        started = undefined;
        return wasStarted;
      }
    }

    const start = key === "machines" ? {clusters: example.input.clusters} : {};
    const base = finished.size ? store.value : start;
    const input: ScenarioInput = {...base, [key]: count};
    if ((input.machines ?? Infinity) < (input.clusters ?? 0)) return false;

    startPlan(store, input, example);
    started = {example, plan: store.value, finished};
    return true;
  }
  return {apply, finish: (key) => started?.finished.add(key)};
}
