// Draws the flow of centralized metrics from clusters to queries, next to the inputs that size it.

import type {MetricsStage} from "../../lib/analyses/bom/metrics-flow.js";
import {listMetricsStages} from "../../lib/analyses/bom/metrics-flow.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import type {BomTierId} from "../../lib/inputs/tiers/registry.js";
import {el} from "../dom.js";
import type {ScenarioFieldControl} from "../inputs.js";
import {createScenarioFieldControl} from "../inputs.js";
import {getScenarioStore} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {formatTierStyle} from "../swatch.js";

const INPUTS = ["metricsFilter", "seriesPerCluster", "scrapeSeconds", "objectRetentionDays"] as const;

const tierByStage: Readonly<Record<MetricsStage["id"], BomTierId>> = {
  clusters: "platform",
  ingestion: "observability",
  storage: "object-storage",
  queries: "thanos"
};

/** Creates the section once, so that its inputs keep the focus. It is hidden unless metrics are centralized. */
export function createMetricsFlow(): {element: HTMLElement; show(live: PlanRenderContext): Promise<void>} {
  const stages = el("ol", {class: "metrics-stages", "aria-label": "Metrics flow"});
  const inputs = el("div", "metrics-inputs");
  const element = el(
    "section",
    "card",
    el("div", "section-head", el("h2", "", "Centralized metrics")),
    el("div", "metrics-flow", stages, inputs)
  );
  element.hidden = true;
  let controls: ScenarioFieldControl[] = [];

  async function show({plan, catalog}: PlanRenderContext): Promise<void> {
    const flow = listMetricsStages(plan, catalog);
    element.hidden = !flow.length;
    stages.replaceChildren(...flow.map(renderStage));
    if (!flow.length) return;

    const store = await getScenarioStore();
    if (!controls.length) {
      controls = INPUTS.map((key) => createScenarioFieldControl(key, (changes) => store.trySet(changes)));
      inputs.append(...controls);
    }
    const context = {scenario: completeScenario(store.value, store.catalog), input: store.value, catalog};
    for (const control of controls) control.show(context);
  }
  return {element, show};
}

function renderStage({id, name, amount, details, cost}: MetricsStage): HTMLElement {
  return el(
    "li",
    {style: formatTierStyle(tierByStage[id])},
    el("small", "", name),
    el("b", "", amount),
    details.map((detail) => el("small", "", detail)),
    el("span", "", cost)
  );
}
