// Decides which pools a page shows, and applies the user's edits of them to the scenario.

import {editPools, fixUndersizedPools} from "../../lib/analyses/hardware/edits.js";
import {planOnExistingNodes} from "../../lib/analyses/hardware/existing-cluster.js";
import type {PoolRow} from "../../lib/analyses/hardware/pool-rows.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {ScenarioChanges} from "../../lib/inputs/scenario/forms/form.js";
import type {PoolSettings} from "../../lib/inputs/scenario/pool-choices.js";
import type {Plan} from "../../lib/model/plan/values.js";
import {createButton} from "../dom.js";
import {createWhatYouHaveLink} from "../orders/link.js";
import {changeScenario} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/** The pools on screen: the user's existing nodes if there are any, and otherwise those of the plan. */
export interface PoolView {
  readonly live: PlanRenderContext;
  readonly plan: Plan;
  readonly isExisting: boolean;
}

export function getPoolView(live: PlanRenderContext): PoolView {
  const existing = planOnExistingNodes(live.plan, live.catalog);
  return {live, plan: existing ?? live.plan, isExisting: existing !== undefined};
}

/** Converts changes of the pools to changes of the scenario. */
function toScenarioChanges(changes: ScenarioInput): ScenarioChanges {
  return {...changes, pools: changes.pools?.length ? changes.pools : undefined};
}

/** Gives several pools the same settings. Returns an error message, or "" on success. */
export function applyPoolSettings(view: PoolView, rows: readonly PoolRow[], settings: PoolSettings): string {
  const runsEtcd = rows.some(({id}) => view.plan.bill.find((line) => line.id === id)?.hostsEtcd);
  if (runsEtcd && settings.count !== undefined && settings.count % 2 === 0)
    return "These nodes run etcd, so enter an odd number.";

  const pools = editPools(
    view.plan,
    view.live.catalog,
    rows.map((row) => [row, settings])
  );
  changeScenario(toScenarioChanges({pools}));
  return "";
}

/** Creates the button that enlarges undersized pools, or returns `undefined` if only a larger VM size would help. */
export function createFixButton(view: PoolView, rows?: readonly PoolRow[]): HTMLElement | undefined {
  if (view.isExisting) return createWhatYouHaveLink("See what to order");
  const changes = fixUndersizedPools(view.plan, view.live.catalog, rows);
  return (
    changes && createButton("Enlarge to fit", () => changeScenario(toScenarioChanges(changes), "Enlarged to fit."))
  );
}
