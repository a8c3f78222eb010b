// Keeps the built-in tables and diagram up to date on an added page, where no cells wire them.

import type {BomGrouping} from "../../lib/analyses/bom/groups.js";
import {type CurrentAndBaselinePlans, renderBomTable} from "../bom-table.js";
import {createReplacedSection, type UpdatablePageSection} from "../dom.js";
import {registerDisplayedPlan} from "../explain.js";
import {createGeneratorFromScenarioStore} from "../page-scenario.js";
import {loadPricesAndComputePlan, type PlanRenderContext, watchBaselinePlan} from "../state/live-plan.js";
import {watchBaselineQuery, watchQuery} from "../workers/watch.js";

export function createBomTable(bar: HTMLElement, by: BomGrouping): HTMLElement {
  const section = createReplacedSection((view: CurrentAndBaselinePlans) => renderBomTable(view, by));
  return follow(section, {
    live: watchPlan(bar),
    baseline: watchBaselinePlan(),
    forecast: watchQuery("keyFigures"),
    baselineForecast: watchBaselineQuery("keyFigures")
  });
}

export async function createDiagram(bar: HTMLElement): Promise<HTMLElement> {
  const {renderDiagram} = await import("../diagram.js");
  const section = createReplacedSection(({live}: {readonly live: PlanRenderContext}) => renderDiagram(live));
  return follow(section, {live: watchPlan(bar)});
}

export async function createLayoutTable(bar: HTMLElement): Promise<HTMLElement> {
  const [{createSheetTable}, {watchSheet}, {listLayoutColumns}] = await Promise.all([
    import("../sheet/table.js"),
    import("../sheet/watch.js"),
    import("../sheet/layout-columns.js")
  ]);
  return follow(createSheetTable("Options"), {live: watchPlan(bar), sheet: watchSheet(listLayoutColumns)});
}

/** Yields the plan whenever the input bar has a new value, at most once per frame. */
function watchPlan(bar: HTMLElement): AsyncGenerator<Promise<PlanRenderContext>> {
  return createGeneratorFromScenarioStore((store, notify) => {
    let frame = 0;
    const update = async () => {
      const live = await loadPricesAndComputePlan(store.catalog, store.value);
      registerDisplayedPlan(live.bomPlan, live.catalog);
      return live;
    };
    bar.addEventListener("input", () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => notify(update()));
    });
    notify(update());
  });
}

type Sources<State> = {readonly [Key in keyof State]-?: AsyncGenerator<State[Key] | Promise<State[Key]>>};

/** Shows the latest value of every source in a section, once each has one. Returns the section's element. */
function follow<State>({element, show}: UpdatablePageSection<State>, sources: NoInfer<Sources<State>>): HTMLElement {
  const state: Record<string, unknown> = {};
  const entries = Object.entries<AsyncGenerator<unknown>>(sources);

  async function read(key: string, source: AsyncGenerator<unknown>): Promise<void> {
    for await (const value of source) {
      state[key] = value;
      if (Object.keys(state).length === entries.length) show({...state} as State);
    }
  }

  for (const [key, source] of entries)
    read(key, source).catch((error: unknown) => element.replaceChildren(`${error}. Reload the page to try again.`));
  return element;
}
