import {groups} from "d3-array";
import {html} from "htl";
import type {Catalog} from "../lib/catalog/tables.js";
import type {Explanation} from "../lib/model/explanation.js";
import {explain} from "../lib/plan/explain.js";
import type {Plan} from "../lib/plan/plan.js";
import {fields, findFieldKey} from "../lib/scenario/fields.js";
import {extractPageParameters, formatLink, withPageParameters} from "../lib/scenario/link.js";
import {convertDollarAmountsInText, getDisplayCurrency} from "../lib/text/currency.js";
import {formatExact, formatQuantity, upperFirst} from "../lib/text/format.js";
import {getErrorMessage} from "../lib/text/parse.js";
import {fileName, save} from "./files.js";

/** Plans with what explains a path of theirs: pages that show more than a plan have numbers of their own. */
const shown = new Map<string, {plan: Plan; catalog: Catalog; explain: typeof explain}>();

/**
 * Has the numbers of a page explain themselves by this plan, and its files made of it. Where a page shows several plans, those
 * with a name explain what stands in an element with `data-plan` of that name.
 */
export function show(plan: Plan, catalog: Catalog, name = "", explained = explain): Plan {
  shown.set(name, {plan, catalog, explain: explained});
  if (panel.open) render();
  return plan;
}

/** A button that makes a file of the plan of the page when it is pressed: `download("Bill (CSV)", "bill", "csv", …)`. */
export function download(
  title: string,
  what: string,
  ending: string,
  make: (plan: Plan, catalog: Catalog, link: string) => BlobPart | Promise<BlobPart>
): HTMLElement {
  const said = html`<span role="alert" class="message"></span>`;
  const press = async () => {
    const {plan, catalog} = shown.get("") ?? {};
    if (!plan || !catalog) return;
    try {
      const query = withPageParameters(formatLink(plan.scenario, catalog), extractPageParameters(location.search));
      const link = location.origin + location.pathname + query;
      save(fileName(what, plan.scenario, ending), await make(plan, catalog, link));
      said.textContent = "";
    } catch (error) {
      said.textContent = `Download failed: ${getErrorMessage(error)}.`;
    }
  };
  return html`<span class="download"><button type="button" onclick=${press}>${title}</button>${said}</span>`;
}

const title = html`<h2 id="explain-title"></h2>`;
const tree = html`<div class="tree"></div>`;
const close = html`<button type="button" class="quiet" aria-label="Close explanation" onclick=${() => panel.close()}>×</button>`;
const panel: HTMLDialogElement = html<HTMLDialogElement>`<dialog class="explain" aria-labelledby="explain-title"><header>${title}${close}</header>${tree}</dialog>`;
let [path, name] = ["", ""];

document.addEventListener("click", ({target}) => {
  const number = target instanceof Element && target.closest<HTMLElement>("[data-explain]");
  if (!number) return;
  path = number.dataset.explain ?? "";
  name = number.closest<HTMLElement>("[data-plan]")?.dataset.plan ?? "";
  document.getElementById("observablehq-main")?.append(panel);
  render();
  if (!panel.open) panel.show();
  anchorPanel(number.getBoundingClientRect());
  close.focus({preventScroll: true});
});
document.addEventListener("keydown", ({key}) => {
  if (key === "Escape" && panel.open) panel.close();
});
panel.addEventListener("close", () => {
  const inPlan = name && `[data-plan="${CSS.escape(name)}"] `;
  document.querySelector<HTMLElement>(`${inPlan}[data-explain="${CSS.escape(path)}"]`)?.focus({preventScroll: true});
});

const PANEL_GAP = 8;

/** Places the panel below the number that it explains, or above it if there is more space there. */
function anchorPanel({left, top, bottom}: DOMRect): void {
  const isBelow = innerHeight - bottom >= top;
  const x = Math.max(PANEL_GAP, Math.min(left, document.documentElement.clientWidth - panel.offsetWidth - PANEL_GAP));
  panel.style.setProperty("--left", `${x}px`);
  panel.style.setProperty("--top", isBelow ? `${bottom + PANEL_GAP}px` : "auto");
  panel.style.setProperty("--bottom", isBelow ? "auto" : `${innerHeight - top + PANEL_GAP}px`);
  panel.style.setProperty("--space", `${(isBelow ? innerHeight - bottom : top) - 2 * PANEL_GAP}px`);
}

function render(): void {
  const by = shown.get(name);
  if (!by) return;
  try {
    const found = by.explain(by.plan, by.catalog, path);
    const currency = getDisplayCurrency(by.plan.scenario);
    const inUsd = formatQuantity(found.value, found.unit);
    const converted = convertDollarAmountsInText(inUsd, currency);
    const conversion = `Prices are in USD: ${inUsd} at ${formatExact(currency.rate)} ${currency.code} per USD.`;
    title.textContent = `Why ${converted}?`;
    tree.replaceChildren(
      converted === inUsd ? "" : html`<p class="aside">${conversion}</p>`,
      html`<ul>${entry(found, by.catalog, 0)}</ul>`,
      restsOn(found, by.catalog),
      html`<details class="aside"><summary>Path for <code>headroom explain</code></summary><code>${path}</code></details>`
    );
  } catch {
    title.textContent = "This value is no longer in the plan"; // the number was there before the inputs moved
    tree.replaceChildren();
  }
}

const OPEN_LEVELS = 2;
const NEAREST = 6;

/** The figures of tables that are nearest to a number, among those that lie folded away. */
function restsOn(found: Explanation, catalog: Catalog): HTMLElement | string {
  const levels = new Map([[found, 0]]); // grows while it is read, level by level
  for (const [{terms = []}, level] of levels) for (const term of terms) levels.set(term, levels.get(term) ?? level + 1);
  const cells = [...levels].flatMap(([term, level]) => (term.cell && level > OPEN_LEVELS ? term : []));
  const nearest = alike(cells).slice(0, NEAREST);
  if (!nearest.length) return "";
  return html`<div><h3>Underlying parameters</h3><ul>${nearest.map(([cell]) => entry(cell, catalog, 1))}</ul></div>`;
}

function entry(explanation: Explanation, catalog: Catalog, level: number, count = 1): HTMLElement {
  const {place, label, value, unit, terms, substituted, formula} = explanation;
  const [only] = /^[\d.]+$/.test(substituted ?? "") ? (terms ?? []) : [];
  if (only?.terms) return entry(only, catalog, level, count); // a sum of one says nothing, and folds its formula away
  const where = place ? `${place}${count > 1 ? ` and ${count - 1} more` : ""}: ` : "";
  const head = html`<span>${where}${label} <b>${formatQuantity(value, unit)}</b></span>`;
  if (!terms) return html`<li>${head} ${originOf(explanation, catalog)}</li>`;
  const list = html`<ul></ul>`;
  const unfold = () => {
    if (!list.childElementCount)
      list.append(...alike(terms).map(([term, times]) => entry(term, catalog, level + 1, times)));
  };
  const names =
    formula && new Set(terms.map((term) => term.label)).size === terms.length
      ? html`<span class="formula">${formula}</span>`
      : "";
  return html`<li><details open=${level < OPEN_LEVELS} ontoggle=${unfold}><summary>${head}</summary>${names}<span class="formula">= ${substituted}</span>${list}</details></li>`;
}

/** Terms that read the same, as one with its count: thirty management clusters of one size are one entry. */
function alike(terms: readonly Explanation[]): [Explanation, number][] {
  const same = groups(terms, ({label, value, substituted}) => `${label}|${value}|${substituted}`);
  return same.map(([, all]) => [all[0] as Explanation, all.length]);
}

const kindNames: Readonly<Record<string, string>> = {
  measured: "Measured",
  published: "Published",
  guide: "From an unofficial guide",
  estimate: "Estimated"
};

/** Describes where a value comes from: a setting, or a source with its date, evidence and table cell. */
function originOf({field, source = "", section, cell, ...facts}: Explanation, {sources}: Catalog): HTMLElement {
  if (field) {
    const key = findFieldKey(field);
    return html`<span class="origin">Setting: ${key ? fields[key].label : field}</span>`;
  }

  const {kind, measuredRange, asOf, confidence, why} = facts;
  const row = sources.find(({id}) => id === source);
  const link = html`<a href=${`${siteRoot()}pages/measurements.html#${source}`}>${row?.title ?? source}</a>`;
  const reason = why ? `. ${upperFirst(why).replace(/\.?$/, ".")}` : "";
  const details = [
    kind && (kindNames[kind] ?? kind),
    asOf ?? row?.date,
    confidence && `Confidence: ${confidence}`,
    measuredRange && `Evidence: ${measuredRange}`,
    cell && `data/${cell.file} (row ${cell.row}, column ${cell.column})`
  ];
  return html`<span class="origin">${link}${section && `, ${section}`}${reason}
    <small>${details.filter(Boolean).join(" · ")}</small></span>`;
}

/** The way from this page to the first one, which holds below any path. */
export const siteRoot = () => (location.pathname.includes("/pages/") ? "../" : "./");
