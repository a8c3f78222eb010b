// Connects the Clusters and Machines sliders to the scenario.

import {formatToAboutThreeDigits} from "../../lib/common/text/format.js";
import {type Scenario, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {resizeProfiles} from "../../lib/inputs/scenario/fleet/resize-profiles.js";
import {countMachines} from "../../lib/inputs/scenario/machine-ratio.js";
import {followTarget} from "../../lib/inputs/scenario/overtaken-target.js";
import {sumClustersAndMachinesInProfiles} from "../../lib/inputs/scenario/parse.js";
import {completeScenario, getDefaultMachineCount} from "../../lib/inputs/scenario/scenario.js";
import {createButton, setText} from "../dom.js";
import {reportLoadFailure} from "../load-failure.js";
import type {ScenarioChanges, ScenarioStore} from "../state/store.js";
import {ask} from "../workers/ask.js";
import {prepareSliders} from "../workers/stops.js";
import {followTypedCounts} from "./own-plan.js";
import {createFleetSizeSlider} from "./slider.js";

export interface FleetSliders {
  readonly elements: readonly HTMLElement[];
  readonly show: (scenario: Scenario) => void;
}

type CountKey = "clusters" | "machines";

/**
 * Creates the cluster count and machine count sliders. While they are linked, changing the cluster count keeps the
 * number of machines per cluster constant.
 */
export function createFleetSliders(store: ScenarioStore): FleetSliders {
  const {catalog} = store;
  const typed = followTypedCounts(store);
  let isLinked = true;
  /** The scenario before the cluster slider moved. A fixed machine count returns to it if more clusters raised it. */
  let anchor = completeScenario(store.value, catalog);
  /** The slider that is changing the scenario. Its own bars stay valid. */
  let moving: CountKey | undefined;

  function toChanges(key: CountKey, value: number | undefined): ScenarioChanges {
    if (key === "machines") return {machines: value};

    const count = value ?? scenarioFields.clusters.default;
    const current = completeScenario(store.value, catalog);
    const to = followTarget(current, count, [completeScenario(store.baseline, catalog), anchor]);
    const fleet = {clusters: value, ...(to !== current.to && {to})};
    if (anchor.classes.length) return {...fleet, ...(!isLinked && {machines: anchor.machines})};

    const scaled = isLinked ? countMachines(count, store.machinesPerCluster) : anchor.machines;
    const total = Math.max(count, scaled);
    return {...fleet, machines: total === getDefaultMachineCount(count, catalog) ? undefined : total};
  }

  function createSlider(key: CountKey, label: string, caption?: HTMLElement) {
    function onInput(value: number | undefined, isDragging?: boolean): string {
      function move(): string {
        moving = key;
        const problem = isDragging ? store.drag(toChanges(key, value)) : store.trySet(toChanges(key, value));
        moving = undefined;
        return problem;
      }
      return isDragging ? move() : typed.apply(key, value, move);
    }

    const slider = createFleetSizeSlider(key, {
      label,
      onInput,
      onTyped: (count) => typed.finish(key, count),
      onGrab: () => store.beginEdit(),
      onRelease: () => store.endEdit(),
      ...(caption && {caption})
    });
    return {...slider, key, toInput: (value: number) => store.preview(toChanges(key, value))};
  }

  const link = createButton("", toggleLink, "quiet link");
  link.title = "Choose whether the machine count scales with the cluster count";
  const clusters = createSlider("clusters", "Clusters");
  const machines = createSlider("machines", "Machines", link);

  function toggleLink(): void {
    isLinked = !isLinked;
    show(completeScenario(store.value, catalog));
    prepareAgain();
  }

  function show(scenario: Scenario): void {
    if (moving !== "clusters") anchor = scenario;
    for (const {key, chart} of [clusters, machines]) if (key !== moving) chart.markOutdated();

    const baseline = completeScenario(store.baseline, catalog);
    const minMachines = scenario.classes.length
      ? sumClustersAndMachinesInProfiles(resizeProfiles(store.mix, {clusters: scenario.clusters, machines: 0})).machines
      : scenario.clusters;
    clusters.show({value: scenario.clusters, baseline: baseline.clusters, minValue: 1});
    machines.show({value: scenario.machines, baseline: baseline.machines, minValue: minMachines});

    link.ariaPressed = String(isLinked);
    const density = formatToAboutThreeDigits(scenario.machines / scenario.clusters);
    setText(link, `${density} per cluster, ${isLinked ? "scales with clusters" : "total stays fixed"}`);
  }

  async function markBudget(): Promise<void> {
    const input = store.value;
    const hasBudget = [input.budget, input.totalBudget].some((usd) => typeof usd === "number");
    try {
      const limit = hasBudget ? await ask("budgetClusters", input) : undefined;
      if (input === store.value) clusters.showBudget(limit);
    } catch (error) {
      if (!reportLoadFailure(error)) throw error;
    }
  }

  show(anchor);
  const prepareAgain = prepareSliders(store, [clusters, machines]);
  store.on("settle", markBudget);
  markBudget();
  return {elements: [clusters.element, machines.element], show};
}
