// Renders the full BOM, whose node pools open for editing. Its rows stay in the document, so that an input keeps the focus.

import {index, sum} from "d3-array";
import {sumBomLines} from "../../lib/analyses/bom/groups.js";
import {lockHardware, planAutomaticHardware} from "../../lib/analyses/hardware/edits.js";
import {type PairedRow, pairBomRows} from "../../lib/analyses/hardware/paired-rows.js";
import type {PoolGroup, PoolRow} from "../../lib/analyses/hardware/pool-rows.js";
import {getPoolKey, groupPoolRows, listPoolRows} from "../../lib/analyses/hardware/pool-rows.js";
import {listNodeSizeOptions} from "../../lib/analyses/hardware/size-options.js";
import type {PoolOutlook} from "../../lib/analyses/queries/pool-outlook.js";
import type {PoolP90} from "../../lib/analyses/queries/ranges.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {isSameData} from "../../lib/common/engine/memoize-by-value.js";
import {upperFirst} from "../../lib/common/text/format.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {type Scenario, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {showListedPrices, storeListedPrices} from "../../lib/inputs/scenario/input-units.js";
import {GLOBAL_REGION, parseFieldText} from "../../lib/inputs/scenario/parse.js";
import {getSelectedRegion} from "../../lib/inputs/scenario/pool-choices.js";
import {usesBareMetalNodes} from "../../lib/inputs/scenario/scenario.js";
import {rateSettingKeys} from "../../lib/model/cost/pricing.js";
import {findHardwareChoiceProblems} from "../../lib/model/nodes/choice-problems.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import {type CurrentAndBaselinePlans, createFigureColumns} from "../bom-table.js";
import type {ElementChild, UpdatablePageSection} from "../dom.js";
import {createButton, dimElementWhenStale, el, setText} from "../dom.js";
import {registerDisplayedPlan} from "../explain.js";
import {createAddLineMenu} from "../notebook/add-line.js";
import {changeScenario} from "../page-scenario.js";
import {patchChildren} from "../patch.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {makeFocusableWhenScrollable} from "../table.js";
import {createErrorMessageElement} from "../text-box.js";
import {createResetButton} from "./locked-control.js";
import {renderGroupTitle, renderOtherRows, renderServerRows, renderTotalRow} from "./other-rows.js";
import {createPoolRow, POOL_PLAN_NAME} from "./pool-row.js";
import {getPoolView} from "./pool-view.js";

export interface PoolTableState extends CurrentAndBaselinePlans {
  readonly outlook: BackgroundCalculationResult<PoolOutlook> | undefined;
  readonly simulation: BackgroundCalculationResult<PoolP90> | undefined;
}

/** @param showsPool Selects the pools to show. They start open, and the table has no toolbar, other items or total. */
export function createPoolTable(showsPool?: (row: PoolRow) => boolean): UpdatablePageSection<PoolTableState> {
  const head = el("thead", "");
  const servers = el("tbody", "");
  const others = el("tbody", "");
  const foot = el("tfoot", "");
  const table = el("table", "");
  const box = el(
    "div",
    {class: "table stacks", role: "region", "aria-label": showsPool ? "Node pools" : "Bill of materials"},
    table
  );
  const toolbar = el("div", "section-head");
  const catalogField = createCatalogField();
  const legend = el(
    "p",
    "footnote screen-only",
    !showsPool && "Open a node pool to edit it and see its load. ",
    "Each bar is a pool's load, and its vertical line is the most that the pool may carry. The light part is the load that 90% of simulations stay below (the P90)."
  );
  const element = el(
    "div",
    {class: "pool-table", "data-plan": POOL_PLAN_NAME},
    !showsPool && toolbar,
    makeFocusableWhenScrollable(box),
    showsPool ? legend : el("div", "table-foot", createAddLineMenu(""), legend),
    !showsPool && catalogField.element
  );
  const rowsByKey = new Map<string, ReturnType<typeof createPoolRow>>();
  const titles: HTMLElement[] = [];
  let byRegion = false;

  function show(state: PoolTableState): void {
    const {live, baseline, outlook, simulation} = state;
    const {catalog} = live;
    const view = getPoolView(live);
    registerDisplayedPlan(view.live.bomPlan, catalog, POOL_PLAN_NAME);

    const columns = createFigureColumns(state);
    const headings = [
      el("th", {scope: "col"}, "Item"),
      el("th", {scope: "col"}, "Specification"),
      ...columns.renderHeadings()
    ];
    patchChildren(head, [el("tr", "", headings)]);

    const allRows = listPoolRows(view.plan, catalog);
    const rowsBefore = listPoolRows(baseline.plan, baseline.catalog);
    const automatic = index(view.isExisting ? allRows : listAutomaticRows(view.live.bomPlan, catalog), getPoolKey);
    const poolGroups = groupPoolRows(allRows, byRegion);
    const paired = pairBomRows(columns.bom, poolGroups, columns.before, rowsBefore);
    const bodies = poolGroups.flatMap((poolGroup, position) => {
      const groupName = describeGroup(poolGroup);
      const region = getSelectedRegion(poolGroup.regions[0] ?? "", view.plan.scenario.regions);
      const options = getSizeOptions(region, view.plan.scenario, catalog);
      const shown = poolGroup.pools
        .filter(([row]) => !showsPool || showsPool(row))
        .map((rows) => {
          const keys = rows.map(getPoolKey);
          const key = getPoolKey(rows[0]);
          const section = rowsByKey.get(key) ?? createPoolRow(Boolean(showsPool));
          rowsByKey.set(key, section);

          const {group, before} = paired.pools.get(key) as PairedRow;
          const figures = columns.renderCells(group, sumBomLines(before), group.condition);
          const automaticUsd = sum(keys, (each) => automatic.get(each)?.usdPerMonth);
          section.show({view, rows, groupName, group, figures, options, automaticUsd, outlook, simulation});
          return section.element;
        });
      titles[position] ??= el("tbody", "pool-group");
      patchChildren(titles[position], [renderGroupTitle(groupName, headings.length)]);
      return shown.length ? [titles[position], ...shown] : [];
    });
    placeChildren(table, showsPool ? [head, ...bodies] : [head, servers, ...bodies, others, foot]);
    if (showsPool) return;

    patchChildren(servers, renderServerRows(state, headings.length));
    patchChildren(others, renderOtherRows(state, columns, paired, headings.length));
    patchChildren(foot, [renderTotalRow(columns)]);

    const canSplit = byRegion || poolGroups.some(({regions}) => regions.length > 1);
    const split = createButton("Edit regions separately", () => {
      byRegion = !byRegion;
      show(state);
    });
    split.ariaPressed = String(byRegion);
    patchChildren(toolbar, [
      el("h2", "", "Bill of materials"),
      el("span", "actions", canSplit && split, !view.isExisting && renderActions(state))
    ]);
    catalogField.show(live);
  }

  return {element, show};
}

let lastAutomatic:
  | {readonly scenario: Scenario; readonly catalog: Catalog; readonly rows: readonly PoolRow[]}
  | undefined;

/** Lists the pools of the automatic design. Editing a pool does not change them, so the last list is reused. */
function listAutomaticRows(bomPlan: BomPlan, catalog: Catalog): readonly PoolRow[] {
  const planned = bomPlan.ordered;
  if (!planned.scenario.pools.length) return listPoolRows(planned, catalog);

  const scenario = {...bomPlan.inputs, pools: []};
  if (lastAutomatic?.catalog !== catalog || !isSameData(scenario, lastAutomatic.scenario))
    lastAutomatic = {scenario, catalog, rows: listPoolRows(planAutomaticHardware(bomPlan, catalog), catalog)};
  return lastAutomatic.rows;
}

/** Puts `children` in order without moving those that are in place, because a moved input loses the focus. */
function placeChildren(parent: Element, children: readonly Element[]): void {
  for (const child of [...parent.children]) if (!children.includes(child)) child.remove();
  for (const [position, child] of children.entries())
    if (parent.children[position] !== child) parent.insertBefore(child, parent.children[position] ?? null);
}

const getSizeOptions = memoize(listNodeSizeOptions, (region, scenario, catalog) => [
  catalog,
  JSON.stringify([region, scenario.regions, rateSettingKeys.map((key) => scenario[key])])
]);

function describeGroup({environment, regions, clusters}: PoolGroup): string {
  const place = regions.filter((region) => region !== GLOBAL_REGION).join(", ");
  if (!clusters && regions.includes(GLOBAL_REGION))
    return place ? `Global tier, and shared services in ${place}` : "Global tier";
  if (!clusters) return `Shared services: ${place}`;
  const name = environment ? `${upperFirst(environment)} management cluster` : "Management cluster";
  return `${name}${clusters > 1 ? ` × ${clusters}` : ""}: ${place}`;
}

function renderActions({live: {plan, bomPlan, catalog, input}, simulation}: PoolTableState): ElementChild {
  const {scenario} = plan;
  const offer = simulation?.value.offer;
  const isCurrent = simulation?.input === input;
  const sizeForP90 =
    offer &&
    createButton(
      `Size for the P90 (${offer.shortPrice})`,
      () => isCurrent && changeScenario(offer.changes, "Sized for the P90.")
    );
  const lock = scenario.lockHardware
    ? createResetButton("Unlock hardware", scenario)
    : createButton("Lock hardware", () =>
        changeScenario(lockHardware(bomPlan, catalog), "Hardware locked. Drag the sliders to see how far it takes you.")
      );
  return [
    sizeForP90 && dimElementWhenStale(Object.assign(sizeForP90, {id: "size-for-p90", title: offer.price}), isCurrent),
    !scenario.lockHardware && scenario.pools.length > 0 && createResetButton("Reset all", scenario),
    Object.assign(lock, {
      id: "lock-hardware",
      title: "Locked nodes and servers stay as they are while you try other fleets"
    })
  ];
}

/** Creates the input for the sizes that can be ordered: VM sizes on premises, and instance families on a cloud. */
function createCatalogField(): UpdatablePageSection<PlanRenderContext> {
  const box = el("input", {type: "text", spellcheck: "false", autocapitalize: "off"});
  const name = el("small", "");
  const error = createErrorMessageElement();
  const element = el("div", "pool-catalog", el("label", "", name, box), error);
  let shown: string | undefined;

  function show({plan: {scenario}, catalog, currency}: PlanRenderContext): void {
    const key = scenario.priceBook === "onprem" ? "vmSizes" : "instanceFamilies";
    const field = scenarioFields[key];
    const families = [...new Set(catalog.prices?.shapes.map(({family}) => family))];
    setText(name, key === "vmSizes" ? "Your VM sizes" : field.label);
    box.placeholder =
      key === "vmSizes"
        ? "Standard, or a list such as 4x16, 8x32, 16x64"
        : `All, or a list such as ${families.slice(0, 2).join(", ")}`;
    box.onchange = () => {
      const parsed = parseFieldText(field, storeListedPrices(box.value, scenario[key].join(), currency));
      const value = "problem" in parsed ? [] : (parsed.value as string[]);
      const problem =
        "problem" in parsed
          ? parsed.problem
          : findHardwareChoiceProblems({...scenario, pools: [], [key]: value}, catalog)[0]?.message;
      setText(error, problem ? `${field.label} ${problem}.` : "");
      if (!problem) changeScenario({[key]: value.length ? value : undefined});
    };
    element.hidden = usesBareMetalNodes(scenario);
    const text = showListedPrices(scenario[key].join(", "), currency);
    if (shown !== key + text) box.value = text;
    shown = key + text;
  }

  return {element, show};
}
