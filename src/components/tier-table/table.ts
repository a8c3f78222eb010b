// Renders the Overview's tier table, which is the diagram, the tier switches and the BOM in one.

import {max, sum} from "d3-array";
import {type Bom, type BomLine, type BomTierId, getBomTierName} from "../../lib/analyses/bom/bom.js";
import type {BomHardwareColumn} from "../../lib/analyses/bom/columns.js";
import {bomHardwareColumns, bomTargetColumns} from "../../lib/analyses/bom/columns.js";
import {
  type BomGroup,
  type BomTotals,
  describeBomLineSizes,
  formatMachineCount,
  getMachineNoun,
  groupBom,
  sumBomLines
} from "../../lib/analyses/bom/groups.js";
import {type HubColumn, listHubColumns} from "../../lib/analyses/bom/hub-columns.js";
import {describeTiersOmittedByInstaller} from "../../lib/analyses/bom/installer-support.js";
import {holdsReceive} from "../../lib/analyses/bom/metrics-notes.js";
import {formatCurrencyAmount} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber, lowerFirst, upperFirst} from "../../lib/common/text/format.js";
import type {Scenario} from "../../lib/inputs/scenario/fields.js";
import {offersGuideSizing} from "../../lib/inputs/scenario/platform.js";
import {poolRoles} from "../../lib/inputs/scenario/pool-choices.js";
import {bomTiers} from "../../lib/inputs/tiers/registry.js";
import {getMonthlyFigure} from "../../lib/notices/key-figures.js";
import {buildCurrentAndBaselineBoms, type CurrentAndBaselinePlans, getFigurePath, renderTarget} from "../bom-table.js";
import {renderDeltaFromBaseline, renderMoneyDeltaFromBaseline} from "../delta.js";
import {createButton, type ElementChild, el, type UpdatablePageSection} from "../dom.js";
import {renderGuideLink} from "../guide/link.js";
import {renderInlineStackedBar} from "../meter.js";
import {createAddLineMenu, renderNotebookLink} from "../notebook/add-line.js";
import {changeScenario} from "../page-scenario.js";
import {patchChildren} from "../patch.js";
import {getSiteRootUrl} from "../site-root.js";
import {dimUntilServerIsChosen} from "../state/live-plan.js";
import {formatTierStyle} from "../swatch.js";
import {makeFocusableWhenScrollable, renderExplainableNumber} from "../table.js";
import {countFreeRows, describeLine, foldLines} from "./lines.js";
import {countServers, describeServerSize, renderServerOrder} from "./servers.js";
import {renderSquares} from "./squares.js";
import {describeAbsentTier, renderSaving, renderTierSwitch, type TierOffers} from "./tier-switch.js";

export interface TierTableState extends CurrentAndBaselinePlans {
  readonly offers: TierOffers;
}

interface Table extends TierTableState {
  readonly columns: readonly BomHardwareColumn[];
  readonly bom: Bom;
  readonly before: Bom;
  readonly isWhatIf: boolean;
  readonly hubs: readonly HubColumn[];
  readonly groups: readonly BomGroup[];
  readonly costKey: "monthly" | "amortized";
  /** The most machines in one cell, and the highest cost of one row. */
  readonly largest: {readonly count: number; readonly cost: number};
}

/** These tiers keep a row while they are off. The others appear only if the plan or its baseline has them. */
const usualTiers: readonly BomTierId[] = ["etcd", "observability", "fleet", "thanos", "object-storage"];
/** The window's width from which RAM and disk fit beside one hub, and the width that each further hub takes. */
const WIDE_PX = 1_240;
const HUB_PX = 150;

function listHardwareColumns(hubs: number): BomHardwareColumn[] {
  const hasRoom =
    innerWidth - (document.body.classList.contains("has-drawer") ? HUB_PX : 0) >= WIDE_PX + HUB_PX * (hubs - 1);
  return bomHardwareColumns.filter(({onOverview}) => onOverview === "always" || (onOverview && hasRoom));
}

/** Counts the columns between Size and the bar of the cost. */
const countFigureColumns = ({columns}: Table): number => columns.length + bomTargetColumns.length + 1;

export function createTierTable(): UpdatablePageSection<TierTableState> {
  const table = el("table", "");
  const box = el("div", {class: "table", role: "region", "aria-label": "Bill of materials"}, table);
  const note = el("p", "footnote");
  const element = el(
    "div",
    "card tier-table",
    makeFocusableWhenScrollable(box),
    el("div", "table-foot", createAddLineMenu(""), note)
  );

  // The rows are patched in place, which keeps no listeners but this one.
  table.addEventListener("change", ({target}) =>
    changeScenario({basis: (target as HTMLSelectElement).value as Scenario["basis"]})
  );

  function show(state: TierTableState): void {
    const content = prepareTable(state);
    const {live, bom, before, groups, hubs} = content;
    const tiers = bomTiers
      .filter(({id}) => id !== "lines")
      .map(({id}) => {
        const group = groups.find(({tier}) => tier === id);
        const keepsRow = usualTiers.includes(id) || before.lines.some(({tier}) => tier === id);
        return group ? renderTierRow(id, group, content) : keepsRow && renderAbsentRow(id, content);
      });

    element.dataset.hubs = String(hubs.length);
    element.classList.toggle("wide", content.columns.length > 1);
    element.classList.toggle("what-if", content.isWhatIf);
    const lines = foldLines(groups, countFreeRows(innerWidth, innerHeight) - tiers.filter(Boolean).length);
    patchChildren(table, [
      el("thead", "", renderHeadings(content)),
      el(
        "tbody",
        "",
        renderServerRow(content),
        tiers,
        lines.map((group) => renderLineRow(group, content)),
        renderOtherCosts(content)
      ),
      el("tfoot", "", renderTotalRow(content))
    ]);
    element.style.setProperty("--rows", String(table.rows.length - 1));
    const method = table.querySelector("select");
    if (method) method.value = live.plan.scenario.basis;

    const hint = "Click a tier to edit its nodes, or a number to see its formula. ";
    const omitted = describeTiersOmittedByInstaller(bom.lines, live.plan.scenario);
    patchChildren(note, [
      el("span", "screen-only", hint),
      el("span", "", omitted, " "),
      offersGuideSizing(live.plan.scenario) ? renderGuideLink() : el("span", "")
    ]);
  }
  return {element, show};
}

function prepareTable(state: TierTableState): Table {
  const {live, baseline} = state;
  const {bom, before} = buildCurrentAndBaselineBoms(state);
  const hubs = listHubColumns(live.plan);
  const groups = groupBom(bom, "tier");
  // Servers and prepayments would otherwise be missing from every row.
  const {monthly, amortized} = sumBomLines(bom.lines);
  const costKey = live.plan.cost?.upfront.plan && amortized !== monthly ? "amortized" : getMonthlyFigure(live.plan).key;
  const largest = {
    count: max(groups, ({lines}) => max(hubs, (hub) => sumBomLines(selectLines(lines, hub)).vms)) ?? 0,
    cost: max(groups, (group) => group[costKey]) ?? 0
  };
  return {
    ...state,
    bom,
    before,
    isWhatIf: baseline.input !== live.input,
    hubs,
    groups,
    costKey,
    largest,
    columns: listHardwareColumns(hubs.length)
  };
}

const selectLines = (lines: readonly BomLine[], {regions}: HubColumn) =>
  lines.filter(({region}) => regions.includes(region));

function renderHeadings({live, bom, hubs, costKey, isWhatIf, columns}: Table): HTMLElement {
  const {scenario} = live.plan;
  const noun = getMachineNoun(bom.lines);
  const hasOutlines = isWhatIf || bom.lines.some(({existing, quantity}) => (existing ?? quantity) < quantity);
  const heading = (className: string, ...content: ElementChild[]) =>
    el("th", {scope: "col", class: className}, content);

  const methods = {
    demand: "Calculated",
    guide: "NKP guide",
    ...(scenario.basis === "larger" && {larger: "Larger of the two"})
  };
  const options = Object.entries(methods).map(([value, name]) => el("option", {value}, name));
  const method = el("select", {"aria-label": "Sizing method", title: "Sizing method"}, options);
  method.disabled = scenario.lockHardware;

  return el(
    "tr",
    "",
    heading(
      "",
      el("h2", "", "Bill of materials"),
      el("span", "squares-key", hasOutlines ? "Outlined ones are added" : `One square is one ${noun}`)
    ),
    hubs.map(({name, note}) =>
      heading("hub", el("b", {title: name}, name || upperFirst(`${noun}s`)), el("div", {title: note}, note))
    ),
    heading("size", "Size", offersGuideSizing(scenario) && [": ", method]),
    columns.map((column) => heading("numeric", column.heading)),
    bomTargetColumns.map(({key, heading: text}) =>
      heading(key === "latencyMs" ? "numeric latency" : "numeric", text.replace("per ", "per\u00a0"))
    ),
    heading("numeric cost", costKey === "amortized" ? "Amortized monthly" : "Monthly (OpEx)"),
    heading("share", el("span", "visually-hidden", "Share and change"))
  );
}

function renderServerRow(table: Table): ElementChild {
  const {live, baseline, hubs, forecast, isWhatIf} = table;
  if (!countServers(live.plan)) return undefined;

  const cells = hubs.map(({regions}) => {
    const count = countServers(live.plan, regions);
    const ordered = sum(forecast?.value.firstOrder.items ?? [], ({kind, region, quantity}) =>
      kind === "server" && regions.includes(region) ? quantity : 0
    );
    const owned = live.plan.scenario.approved ? count - ordered : count;
    const before = isWhatIf ? countServers(baseline.plan, regions) : owned;
    return el("td", "hub", renderSquares({count, before, noun: "servers"}, Math.max(count, table.largest.count)));
  });
  const link = el("a", {href: `${getSiteRootUrl()}pages/bill.html#servers`}, "Servers");
  const row = el(
    "tr",
    {class: "servers", style: "--color: var(--ink)"},
    el("th", {scope: "row"}, el("div", "tier", el("i", "swatch"), link)),
    cells,
    el("td", "size", describeServerSize(live.plan)),
    el("td", {class: "price", colspan: String(countFigureColumns(table))}, renderServerOrder(table)),
    el("td", "share", renderDeltaFromBaseline(countServers(live.plan), countServers(baseline.plan)))
  );
  return dimUntilServerIsChosen(row, live);
}

const editTier = async (tier: BomTierId): Promise<void> =>
  (await import("../pools/pool-dialog.js")).openPoolDialog(tier);

function renderTierRow(tier: BomTierId, group: BomGroup, table: Table): HTMLElement {
  const {live, bom, before} = table;
  const {lines, condition} = group;
  const linesBefore = before.lines.filter((line) => line.tier === tier);
  const hasPools = lines.some(({role, quantity}) => quantity && role && poolRoles.includes(role));
  const name = hasPools
    ? Object.assign(
        createButton(group.name, () => editTier(tier), "expander"),
        {ariaLabel: `${group.name}: choose hardware`}
      )
    : group.name;

  const row = el(
    "tr",
    {style: formatTierStyle(tier), "data-tier": tier, "data-opens": hasPools && ""},
    el(
      "th",
      {scope: "row"},
      el(
        "div",
        "tier",
        renderTierSwitch(tier, live, bom),
        el("div", "", name, renderSaving(tier, live, bom, table.offers))
      )
    ),
    renderHubCells(lines, linesBefore, table),
    renderSize(group, table),
    renderHardware(group, condition, table),
    bomTargetColumns.map(({key, format}) => el("td", "numeric", renderTarget(group, key, format))),
    renderCost(lines, linesBefore, condition, table)
  );
  row.onclick = ({target}) => void (hasPools && !(target as Element).closest("button") && editTier(tier));
  return row;
}

function renderHubCells(
  lines: readonly BomLine[],
  linesBefore: readonly BomLine[],
  {hubs, isWhatIf, largest}: Table
): HTMLElement[] {
  return hubs.map((hub) => {
    const inHub = selectLines(lines, hub);
    const {vms: count, objectTB} = sumBomLines(inHub);
    const kept = isWhatIf
      ? sumBomLines(selectLines(linesBefore, hub)).vms
      : sum(inHub, ({existing, quantity}) => existing ?? quantity);
    const squares = renderSquares({count, before: kept, noun: `${getMachineNoun(lines)}s`}, largest.count);
    return el("td", "hub", el("div", "", objectTB > 0 && el("span", "", `${formatNumber(objectTB)} TB`), squares));
  });
}

/** Renders one of the user's own lines, or several that are folded into one row. */
function renderLineRow(group: BomGroup, table: Table): HTMLElement {
  const {name, lines, condition, notebookId} = group;
  const ids = new Set(lines.map((line) => line.notebookId));
  const linesBefore = table.before.lines.filter((line) => ids.has(line.notebookId));
  const contents = notebookId === undefined ? [...new Set(lines.map(({component}) => component))] : describeLine(lines);
  const text = contents.join(", ");
  return el(
    "tr",
    {style: formatTierStyle("lines"), "data-tier": "lines"},
    el(
      "th",
      {scope: "row"},
      el("div", "tier", el("i", "swatch"), el("div", {class: "line-name", title: name}, renderNotebookLink(name)))
    ),
    renderHubCells(lines, linesBefore, table),
    el("td", {class: "size", title: text}, el("div", "line-name", text)),
    renderHardware(group, condition, table),
    bomTargetColumns.map(() => el("td", "numeric", "–")),
    renderCost(lines, linesBefore, condition, table)
  );
}

const renderHardware = (totals: BomTotals, condition: string, {columns}: Table): HTMLElement[] =>
  columns.map(({key}) =>
    el("td", "numeric", renderExplainableNumber(totals[key] || undefined, getFigurePath(key, condition)))
  );

function renderSize({tier, lines, vms, objectTB}: BomGroup, {live}: Table): HTMLElement {
  const sizes = describeBomLineSizes(lines.filter((line) => !line.objectTB));
  const shortfall = lines.find((line) => line.shortfall)?.shortfall;
  const days = formatCount(live.plan.scenario.objectRetentionDays, "days");
  const machines = sizes.length > 1 ? `${formatNumber(vms)} in ${sizes.length} sizes` : sizes[0];
  const title = [shortfall && `Too small. ${shortfall}`, ...sizes].filter(Boolean).join("\n");
  return el(
    "td",
    {class: shortfall ? "size warning" : "size", title},
    objectTB ? [el("span", "phone-only", `${formatNumber(objectTB)} TB. `), `Kept for ${days}`] : machines,
    tier === "observability" && holdsReceive(live.plan) && el("small", "", " With Thanos Receive"),
    shortfall && el("span", "visually-hidden", ". Too small")
  );
}

/** @param condition selects the lines for an explanation. It is "" for the total, and `undefined` if there is none. */
function renderCost(
  lines: readonly BomLine[],
  linesBefore: readonly BomLine[],
  condition: string | undefined,
  {live, bom, costKey, largest}: Table
): ElementChild {
  const amount = sumBomLines(lines)[costKey];
  const format = (value: number) => formatCurrencyAmount(value, bom.currency);
  const figure =
    condition === undefined
      ? format(amount)
      : renderExplainableNumber(amount, getFigurePath(costKey, condition), format);
  const share = Math.min(1, amount / largest.cost || 0);
  const bar = condition !== "" && renderInlineStackedBar([{share, color: "var(--color)"}]);
  const change = renderMoneyDeltaFromBaseline(amount, sumBomLines(linesBefore)[costKey], bom.currency);
  return [
    dimUntilServerIsChosen(el("td", "numeric cost", amount ? figure : "–"), live),
    dimUntilServerIsChosen(el("td", "share", el("div", "", bar || el("span", ""), change)), live)
  ];
}

function renderAbsentRow(tier: BomTierId, table: Table): HTMLElement {
  const {live, bom, before, hubs, offers, costKey} = table;
  const {reason, price} = describeAbsentTier(tier, live, bom, offers);
  const removed = sumBomLines(before.lines.filter((line) => line.tier === tier))[costKey];
  return el(
    "tr",
    {class: "quiet", style: formatTierStyle(tier), "data-tier": tier},
    el("th", {scope: "row"}, el("div", "tier", renderTierSwitch(tier, live, bom), getBomTierName(tier))),
    el("td", {class: "remark", colspan: String(hubs.length + 1)}, usualTiers.includes(tier) ? reason : "Removed"),
    el("td", {class: "price", colspan: String(countFigureColumns(table))}, price),
    el("td", "share", el("div", "", el("span", ""), renderMoneyDeltaFromBaseline(0, removed, bom.currency)))
  );
}

/** Renders one row for the costs that belong to no tier, such as data transfer and licenses. */
function renderOtherCosts(table: Table): ElementChild {
  const {bom, before, hubs, costKey} = table;
  const select = ({lines}: Bom) => lines.filter((line) => !line.tier && line.notebookId === undefined && line[costKey]);
  const lines = select(bom);
  if (!lines.length && !select(before).length) return undefined;

  const names = upperFirst(lines.map(({component}) => lowerFirst(component)).join(", "));
  return el(
    "tr",
    {class: "other-costs", style: "--color: var(--tier-other)"},
    el("th", {scope: "row"}, el("div", "tier", el("i", "swatch"), "Other costs")),
    el("td", {class: "remark", colspan: String(hubs.length + countFigureColumns(table)), title: names}, names),
    renderCost(lines, select(before), undefined, table)
  );
}

function renderTotalRow(table: Table): HTMLElement {
  const {bom, before, hubs} = table;
  return el(
    "tr",
    "",
    el("th", {scope: "row"}, "Total"),
    hubs.map((hub) => el("td", "hub", hubs.length > 1 && formatNumber(sumBomLines(selectLines(bom.lines, hub)).vms))),
    el(
      "td",
      "size",
      `${formatMachineCount(bom.lines)} `,
      renderDeltaFromBaseline(sumBomLines(bom.lines).vms, sumBomLines(before.lines).vms)
    ),
    renderHardware(sumBomLines(bom.lines), "", table),
    bomTargetColumns.map(() => el("td", "numeric")),
    renderCost(bom.lines, before.lines, "", table)
  );
}
