import {html} from "htl";
import type {Catalog} from "../lib/catalog/tables.js";
import {layoutsToDecide} from "../lib/compare/compare.js";
import {letters, MOST_COMPARED, scenarioNames} from "../lib/compare/comparison.js";
import {formatComparison, parseComparison} from "../lib/compare/link.js";
import type {MemoOption} from "../lib/compare/memo.js";
import {plan} from "../lib/plan/plan.js";
import {fieldsOf, type ScenarioInput} from "../lib/scenario/fields.js";
import {formatLink, parseStoredLink, type Reading} from "../lib/scenario/link.js";
import {setParameter} from "./kept.js";
import {withPrices} from "./prices.js";
import {remember, remembered, savedScenarios, saveScenarios} from "./storage.js";

type Options = HTMLElement & {value: readonly ScenarioInput[]};

/** Plans to decide between beside that of the page, as an input for `view`: those of the link, and those that this browser keeps. */
export function optionsInput(catalog: Catalog): Options {
  const last = location.search ? "" : remembered("comparison"); // a link is never mixed with what the browser keeps
  const linked = parseComparison(new URLSearchParams(location.search).get("d.with") ?? last, catalog);
  const queries = linked.comparison.scenarios.map((one) => formatLink(one, catalog));
  const chosen = new Set(queries);
  const readingsOf = (query: string) =>
    linked.readings[queries.indexOf(query)] ?? parseStoredLink(query, catalog).readings ?? [];
  const list = html`<span class="row"></span>`;
  const root = html<Options>`<div class="row options"><span>Compare with</span>${list}</div>`;
  const inputs = () => [...chosen].map((query) => parseStoredLink(query, catalog).input);

  function changed(): void {
    const others = formatComparison({scenarios: inputs().slice(0, MOST_COMPARED - 1), reason: ""}, catalog);
    setParameter("d.with", others);
    remember("comparison", others || undefined);
    root.dispatchEvent(new Event("input", {bubbles: true}));
    show();
  }

  /** What else a plan that is compared may mean; who takes that has it from then on, in what was saved too. */
  function offer(query: string, name: string, {input, note, take}: Reading): HTMLElement {
    const taken = () => {
      const [meant, saved] = [formatLink(input, catalog), savedScenarios()];
      if (query === remembered("today")) remember("today", meant);
      const scenarios = saved.scenarios.map((one) => (one.query === query ? {...one, query: meant} : one));
      saveScenarios({...saved, scenarios});
      chosen.delete(query);
      chosen.add(meant);
      changed();
    };
    return html`<small>${name}: ${note}. <button type="button" onclick=${taken}>${take}</button></small>`;
  }

  function show(): void {
    const saved = savedScenarios();
    const names = new Map([...chosen].map((query) => [query, query.slice(1, 60)]));
    const today = remembered("today"); // set by an earlier version, from which figures showed their difference
    if (today) names.set(today, "Baseline plan");
    for (const {name, query} of saved.scenarios) names.set(query, name);
    const boxes = [...names].map(([query, name]) => {
      const toggle = (event: Event) => {
        if ((event.target as HTMLInputElement).checked) chosen.add(query);
        else chosen.delete(query);
        changed();
      };
      const forget = () => {
        if (query === today) remember("today", undefined);
        saveScenarios({...saved, scenarios: saved.scenarios.filter((one) => one.query !== query)});
        show();
      };
      return html`<label><input type="checkbox" aria-label=${name} checked=${chosen.has(query)} onchange=${toggle}> ${name}
        <button type="button" class="quiet" aria-label=${`Delete ${name}`} onclick=${forget}>×</button></label>`;
    });
    const offers = [...chosen].flatMap((query) =>
      readingsOf(query).map((one) => offer(query, names.get(query) ?? "", one))
    );
    const none = html`<small>other layouts (default). To compare your own plan, open Settings and select Save to compare.</small>`;
    list.replaceChildren(...(boxes.length ? [...boxes, ...offers] : [none]));
  }

  show();
  return Object.defineProperty(root, "value", {get: inputs});
}

/** The plan of the page as the first option, and others: those that were chosen, or else the layouts that are worth a decision. */
export async function optionsOf(
  input: ScenarioInput,
  others: readonly ScenarioInput[],
  catalog: Catalog
): Promise<(Pick<MemoOption, "letter" | "name" | "plan" | "catalog"> & {readonly input: ScenarioInput})[]> {
  const growth = Object.fromEntries(fieldsOf("Growth").flatMap((key) => (key in input ? [[key, input[key]]] : [])));
  const all = others.length
    ? [input, ...others.map((other): ScenarioInput => ({...growth, ...other}))]
    : layoutsToDecide(input, await withPrices(catalog, input));
  const planned = await Promise.all(
    all.slice(0, MOST_COMPARED).map(async (one) => {
      const priced = await withPrices(catalog, one);
      return {input: one, plan: plan(one, priced), catalog: priced};
    })
  );
  const names = scenarioNames(planned.map(({plan}) => plan));
  return planned.map((each, index) => ({...each, letter: letters[index] ?? "", name: names[index] ?? ""}));
}
