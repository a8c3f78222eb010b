// Renders the panel that explains how a clicked number was calculated.

import {groups, sort} from "d3-array";
import {html} from "htl";
import {explainPlanOrBomNumberAtPath} from "../lib/analyses/bom/explain.js";
import {explainPlanValueInAnyLayout} from "../lib/analyses/designs/candidates/explain.js";
import {formatExplainedValue, formatSubstituted, namePlace} from "../lib/analyses/explain/display.js";
import {describeEffect} from "../lib/analyses/explain/effects.js";
import {explainJsonPath, isKeyFigurePath} from "../lib/analyses/growth/json-paths.js";
import {type Currency, convertDollarAmountsInText, getDisplayCurrency} from "../lib/common/text/currency.js";
import {formatQuantity, formatUpToTenDecimals, upperFirst} from "../lib/common/text/format.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {findFieldKey, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {findOverridableScenarioEntry} from "../lib/inputs/scenario/overrides/targets.js";
import type {Explanation} from "../lib/model/base/explanation.js";
import {createDialog} from "./dialog.js";
import {overrideTarget, readOnlyPlans, registeredPlans} from "./displayed-plans.js";
import {createOverrideEditor} from "./override-editor.js";
import {getSiteRootUrl} from "./site-root.js";
import {getTodayIsoDate} from "./state/today.js";

const explainByPath: typeof explainPlanOrBomNumberAtPath = (bomPlan, catalog, path) =>
  (/^(layouts|failure)\./.test(path) ? explainPlanValueInAnyLayout : explainPlanOrBomNumberAtPath)(
    bomPlan,
    catalog,
    path
  );

const title = html`<span id="explain-title"></span>`;
const tree = html`<div class="tree"></div>`;
const panel = createDialog(title, tree, {className: "explain"});
const close = panel.querySelector(".close") as HTMLElement;
let activePath = "";
let activePlanName = "";
/**
 * Whether each node of the formula tree is expanded, so that a redraw can restore it. A node's key is the path of
 * labels from the root.
 */
const expandedEntries = new Map<string, boolean>();

/** Opens the panel beside a number. */
export function openPanel(number: HTMLElement): void {
  expandedEntries.clear();
  activePath = number.dataset.explain ?? "";
  activePlanName = number.closest<HTMLElement>("[data-plan]")?.dataset.plan ?? "";
  document.getElementById("observablehq-main")?.append(panel);
  render();
  if (!panel.open) panel.show();
  anchorPanel(number.getBoundingClientRect());
  close.focus({preventScroll: true});
}

document.addEventListener("keydown", ({key}) => {
  if (key === "Escape" && panel.open) panel.close();
});
panel.addEventListener("close", () => {
  const planSelector = activePlanName && `[data-plan="${CSS.escape(activePlanName)}"] `;
  document
    .querySelector<HTMLElement>(`${planSelector}[data-explain="${CSS.escape(activePath)}"]`)
    ?.focus({preventScroll: true});
});

const PANEL_GAP = 8;

/** Docks the panel on the right. If it would cover the number there, it stands left of that, and beside the rail if it can. */
function anchorPanel({left, right}: DOMRect): void {
  const width = panel.offsetWidth + PANEL_GAP;
  const docked = document.documentElement.clientWidth - width;
  const start = document.getElementById("observablehq-main")?.getBoundingClientRect().left ?? 0;
  const x = right + PANEL_GAP <= docked ? docked : Math.max(PANEL_GAP, Math.min(start, left - width));
  panel.style.setProperty("--left", `${x}px`);
}

const KEY_FIGURE_DELAY_MS = 200;
let redrawTimer: ReturnType<typeof setTimeout> | undefined;

/** Redraws the open explanation panel after the plan changes, keeping its scroll position and keyboard focus. */
export function refreshPanel(planName: string): void {
  if (!panel.open || planName !== activePlanName) return;

  // A key figure needs a whole forecast, which is too slow for every frame of a drag.
  clearTimeout(redrawTimer);
  if (isKeyFigurePath(activePath)) redrawTimer = setTimeout(redraw, KEY_FIGURE_DELAY_MS);
  else redraw();
}

function redraw(): void {
  const {scrollTop} = panel;
  const editedId = document.activeElement?.closest<HTMLElement>("[data-override]")?.dataset.override;
  render();
  panel.scrollTop = scrollTop;
  if (!editedId) return;
  const button = tree.querySelector<HTMLElement>(`[data-override="${CSS.escape(editedId)}"] button`);
  (button ?? close).focus({preventScroll: true});
}

function render(): void {
  const registered = registeredPlans.get(activePlanName);
  if (!registered) return;

  try {
    const explainBom = registered.explain ?? explainByPath;
    const explanation = isKeyFigurePath(activePath)
      ? explainJsonPath(registered.plan, registered.catalog, activePath, getTodayIsoDate(), explainBom)
      : explainBom(registered.plan, registered.catalog, activePath);
    const currency = getDisplayCurrency(registered.plan.inputs);
    const converted = formatExplainedValue(explanation, currency);
    const conversion = `Prices are converted at ${formatUpToTenDecimals(currency.rate)} ${currency.code} per USD.`;
    const effect = convertDollarAmountsInText(
      describeEffect(activePath, registered.plan.ordered, registered.catalog),
      currency
    );

    title.textContent = `Why ${converted}?`;
    tree.replaceChildren(
      converted === formatQuantity(explanation.value, explanation.unit) ? "" : html`<p class="aside">${conversion}</p>`,
      effect && html`<p class="aside">${effect}</p>`,
      html`<ul>${renderEntry(explanation, registered.catalog, 0)}</ul>`,
      renderUnderlyingParameters(explanation, registered.catalog),
      activePath === "summary.tcoUsd"
        ? html`<p class="aside site-only"><a href=${`${getSiteRootUrl()}pages/cost.html#payments`} onclick=${() => panel.close()}>See the payments by year</a></p>`
        : "",
      renderPaths(explanation, activePath)
    );
  } catch {
    title.textContent = "This value is no longer in the plan"; // The inputs changed after the number was clicked.
    tree.replaceChildren();
  }
}

/** Renders the number's CLI path and the data file cell of each parameter, which only contributors and scripts need. */
function renderPaths(explanation: Explanation, path: string): HTMLElement {
  const list = html`<ul></ul>`;
  const listCells = () => {
    const terms = new Set([explanation]);
    for (const term of terms) for (const operand of term.terms ?? []) terms.add(operand);
    const cells = [...terms].flatMap(({label, cell}) =>
      cell ? `${label}: data/${cell.file} (row ${cell.row}, column ${cell.column})` : []
    );
    list.replaceChildren(...[...new Set(cells)].map((text) => html`<li>${text}</li>`));
  };
  return html`<details class="aside paths" ontoggle=${listCells}><summary>CLI path and data files</summary><code>headroom explain ${path}</code>${list}</details>`;
}

const OPEN_LEVELS = 2;
/** More terms than this start closed, so that they read as one table. */
const MAX_OPEN_TERMS = 3;
const MAX_LISTED_PARAMETERS = 6;

/**
 * Renders a short list of the model parameters behind a number, so that users can find them without expanding its
 * formula tree. It takes them from the initially collapsed levels, shallowest first. Returns "" if there are none.
 */
function renderUnderlyingParameters(explanation: Explanation, catalog: Catalog): HTMLElement | string {
  // This is a breadth-first search: the map grows while it is being iterated.
  const levels = new Map([[explanation, 0]]);
  for (const [{terms = []}, level] of levels) for (const term of terms) levels.set(term, levels.get(term) ?? level + 1);

  const cells = [...levels].flatMap(([term, level]) => (term.cell && level > OPEN_LEVELS ? term : []));
  const nearest = groupIdenticalTerms(cells).slice(0, MAX_LISTED_PARAMETERS);
  if (!nearest.length) return "";
  return html`<div><h3>Underlying parameters</h3><ul>${nearest.map(([cell]) => renderEntry(cell, catalog, 1))}</ul></div>`;
}

function renderEntry(
  explanation: Explanation,
  catalog: Catalog,
  level: number,
  count = 1,
  parentPath = ""
): HTMLElement {
  const {place, label, formula} = explanation;
  const products = pairProducts(explanation);
  const terms = products ?? explanation.terms;
  const {plan} = registeredPlans.get(activePlanName) ?? {};
  const currency = getDisplayCurrency(plan?.inputs ?? {});
  const substituted = formatSubstituted(explanation, currency);
  const [onlyTerm] = /^[\d.]+$/.test(substituted ?? "") ? (terms ?? []) : [];
  // Skip a sum of one term, which adds no information and would hide that term's formula.
  if (onlyTerm?.terms) return renderEntry(onlyTerm, catalog, level, count, parentPath);

  const name = place && plan ? namePlace(place, plan.ordered) : place;
  const locationPrefix = name ? `${name}${count > 1 ? ` and ${count - 1} more, each` : ""}: ` : "";
  const head = html`<span class="term"><span>${locationPrefix}${label}</span> <b>${formatExplainedValue(explanation, currency)}</b></span>`;
  if (!terms)
    return html`<li>${head} ${renderOrigin(explanation, catalog, currency)}${renderEditor(explanation, catalog)}</li>`;

  const path = `${parentPath}/${place}:${label}`;
  const isExpanded = expandedEntries.get(path) ?? level < OPEN_LEVELS;
  const grouped = groupIdenticalTerms(terms);
  // Terms in one unit are parts of a whole, or candidates for it. Years and other terms keep their order.
  const isAlike =
    new Set(terms.map(({unit}) => unit)).size === 1 &&
    !terms.some((term) => /\b20\d\d\b/.test(`${term.place} ${term.label}`));
  const listed = isAlike ? sort(grouped, ([term, times]) => -term.value * times) : grouped;
  const isLong = grouped.length > MAX_OPEN_TERMS;
  const list = html`<ul></ul>`;
  const renderTerms = () => {
    if (!list.childElementCount)
      list.append(
        ...listed.map(([term, times]) => renderEntry(term, catalog, isLong ? OPEN_LEVELS : level + 1, times, path))
      );
  };
  const onToggle = ({target}: Event) => {
    expandedEntries.set(path, (target as HTMLDetailsElement).open);
    renderTerms();
  };
  if (isExpanded) renderTerms();

  // The table shows a plain sum better than its numbers in a row, and a lone term needs no formula.
  const isSum = products !== undefined || /^[\d.,]+(?: \+ [\d.,]+)*$/.test(substituted ?? "");
  const hasNames = formula && formula !== substituted && new Set(terms.map((term) => term.label)).size === terms.length;
  const lines = isSum
    ? [!level && terms.length > 1 && `The sum of ${terms.length} terms`]
    : [hasNames && formula, `= ${substituted}`];
  const formulaLine = lines.flatMap((line) => (line ? html`<span class="formula">${line}</span>` : []));
  return html`<li><details open=${isExpanded} ontoggle=${onToggle}><summary>${head}</summary>${formulaLine}${list}</details></li>`;
}

/** Turns the terms of a sum such as "3 × 8 + 11 × 4" into one per product. Returns `undefined` for any other formula. */
function pairProducts({substituted = "", terms = [], label, unit}: Explanation): Explanation[] | undefined {
  const texts = substituted.split(" + ");
  if (texts.length < 2 || terms.length !== 2 * texts.length || !texts.every((text) => /^[\d.]+ × [\d.]+$/.test(text)))
    return undefined;

  return texts.map((text, index) => {
    const [count, size] = terms.slice(2 * index) as [Explanation, Explanation];
    const name = count.place ? label.replace(/^Total /, "") : count.label;
    return {
      label: name,
      place: count.place,
      value: count.value * size.value,
      unit,
      substituted: text,
      terms: [count, size]
    };
  });
}

function renderEditor(term: Explanation, catalog: Catalog): HTMLElement | string {
  const {plan} = registeredPlans.get(activePlanName) ?? {};
  const target = plan && !readOnlyPlans.has(plan) && findOverridableScenarioEntry(term, catalog);
  const {store} = overrideTarget;
  return target && store ? createOverrideEditor(target, store) : "";
}

/** Merges and counts a formula's identical operands, so that 30 equally sized management clusters become one entry. */
function groupIdenticalTerms(terms: readonly Explanation[]): [Explanation, number][] {
  const same = groups(terms, ({label, value, substituted}) => `${label}|${value}|${substituted}`);
  return same.map(([, all]) => [all[0] as Explanation, all.length]);
}

const kindNames: Readonly<Record<string, string>> = {
  measured: "Measured",
  published: "Published",
  guide: "From an unofficial guide",
  estimate: "Estimated"
};

/**
 * Renders where a value in a formula comes from: the user's override, a scenario setting or a cited source. A citation
 * includes its date and evidence.
 */
function renderOrigin(
  {field, source = "", section, ...facts}: Explanation,
  {sources}: Catalog,
  currency: Currency
): HTMLElement {
  if (facts.defaultValue !== undefined)
    return html`<span class="origin"><b>Your value.</b> The default is ${formatExplainedValue({value: facts.defaultValue, unit: facts.unit}, currency, formatUpToTenDecimals)}.</span>`;

  if (field) {
    const key = findFieldKey(field);
    return html`<span class="origin">Setting: ${key ? scenarioFields[key].label : field}</span>`;
  }

  const {kind, measuredRange, asOf, confidence, why} = facts;
  const row = sources.find(({id}) => id === source);
  const link = html`<a href=${`${getSiteRootUrl()}pages/measurements.html#${source}`}>${row?.title ?? source}</a>`;
  const reason = why ? `. ${upperFirst(why).replace(/\.?$/, ".")}` : "";
  const details = [
    kind && (kindNames[kind] ?? kind),
    asOf ?? row?.date,
    confidence && `Confidence: ${confidence}`,
    measuredRange && `Evidence: ${measuredRange}`
  ];
  return html`<span class="origin">${link}${section && `, ${section}`}${reason}
    <small>${details.filter(Boolean).join(" · ")}</small></span>`;
}
