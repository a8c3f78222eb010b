// Reads what a page shows. `waitUntilIdle()` and `readScreen()` run in the browser.

import {parseComparison} from "../../../src/lib/analyses/compare/document.js";
import {parseAddress} from "../../../src/lib/inputs/scenario/address.js";
import {describeScenarioChanges} from "../../../src/lib/inputs/scenario/describe-changes.js";
import {parseScenarioQuery} from "../../../src/lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../../../src/lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../support/library.js";

/** The rail shows only that there is a what-if, so these come from the address. */
interface Comparison {
  /** The baseline's clusters and machines. */
  readonly baseline: string;
  /** The changes that a click on the what-if lists, or "" if the plan is the baseline. */
  readonly whatIf: string;
}

export type Screen = ReturnType<typeof readScreen> & Comparison;

export function readComparison(address: string): Comparison {
  const {query = ""} = parseAddress(new URL(address));
  const input = query ? parseScenarioQuery(query, catalog).input : initialExampleScenario;
  const {baseline = input} = parseComparison(query, catalog);
  const {clusters, machines} = completeScenario(baseline, catalog);
  return {
    baseline: `${clusters} clusters, ${machines} machines`,
    whatIf: describeScenarioChanges(baseline, input, catalog).join("; ")
  };
}

/** Resolves to "" once nothing on screen is busy and the address is still, or else to the text of what stays busy. */
export async function waitUntilIdle({scope, timeout}: {scope: string; timeout: number}): Promise<string> {
  const isShown = (element: Element) => {
    const box = (element.closest("[data-pending]") ?? element).getBoundingClientRect();
    return element.checkVisibility() && box.top < innerHeight && box.bottom >= 0;
  };
  const markers = `${scope} :is(.computing, [aria-busy=true], [data-pending], observablehq-loading)`;
  const required = [".rail", "h1", ...(scope === "main" ? [] : [".key-figures"])];
  const end = Date.now() + timeout;

  for (let calm = 0, address = ""; calm < 3; address = location.href) {
    await new Promise((resolve) =>
      calm ? requestAnimationFrame(() => setTimeout(resolve)) : setTimeout(resolve, 150)
    );
    if (document.querySelector(".observablehq--error")) return "";

    const isLoading = required.some((selector) => !document.querySelector(selector)?.textContent.trim());
    const busy = isLoading ? document.body : [...document.querySelectorAll(markers)].find(isShown);
    calm = busy || address !== location.href ? 0 : calm + 1;
    if (!busy || Date.now() < end) continue;

    // Cells run in animation frames, so a browser that stops painting also leaves them dimmed.
    const frames = await new Promise((resolve) => {
      requestAnimationFrame(() => resolve(""));
      setTimeout(resolve, 5_000, "The browser paints no frames.");
    });
    const banner = document.querySelector(".unloaded")?.textContent;
    return [`${busy.id || busy.className}: ${busy.textContent.slice(0, 80)}`, banner, frames]
      .filter(Boolean)
      .join(" | ");
  }
  return "";
}

export function readScreen() {
  const all = (selector: string) =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter((element) => element.checkVisibility());
  const text = (selector: string) =>
    all(selector)
      // biome-ignore lint/performance/useDomNodeTextContent: only the text that a user sees counts
      .map(({innerText}) => innerText)
      .join(" ")
      .replace(/\s+/g, " ")
      .trim();
  const toNumber = (words = "") => Number(words.match(/\d[\d,.]*/)?.[0].replaceAll(",", ""));
  const readFigure = (element: Element) => {
    const value = element.cloneNode(true) as Element;
    for (const delta of value.querySelectorAll(".delta")) delta.remove();
    return toNumber(value.textContent);
  };
  const readBox = (id: string) => toNumber(document.querySelector<HTMLInputElement>(`#field-${id}`)?.value);

  const figures: Record<string, number> = {clusters: readBox("workload-clusters"), machines: readBox("machines")};
  const tiles = {
    vcpu: /^Compute/,
    runway: /^Runway/,
    upfront: /^Upfront/,
    monthly: /^Monthly/,
    amortized: /^Amortized/,
    tco: /^(?!Approved).*TCO$/
  };
  for (const {textContent, nextElementSibling: tile} of all(".key-figures dt")) {
    const [key] = Object.entries(tiles).find(([, pattern]) => pattern.test(textContent)) ?? [];
    if (key && tile) figures[key] ??= readFigure(tile.querySelector("b") ?? tile);
  }
  for (const key of ["vcpu", "upfront", "monthly"]) {
    // A total below the screen can lag behind.
    const [total] = all(`#nodes tfoot [data-column=${key}]`);
    if (total && !total.closest("[aria-busy=true], [data-pending]")) figures[key] = readFigure(total) || 0;
  }

  const buttons = all(".plan-state button:not([aria-disabled=true])").map(({textContent}) => textContent);
  return {
    address: location.href,
    figures,
    heading: text("h1"),
    lead: text(".lead, .headline-alert, .design-offer"),
    showsWhatIf: buttons.some((name) => name.startsWith("What if")),
    canUndo: buttons.includes("Undo"),
    toast: text(".toast span"),
    notice: text(".link-message, .saved-message"),
    alert: text(".pool-alert"),
    error: text(".observablehq--error").slice(0, 300),
    garbage: text("main").match(/.{0,50}(\bNaN\b|\bundefined\b|\bInfinity\b|\bnull\b|\[object ).{0,50}/)?.[0],
    blank: all("#architecture, #steps, #bill, #nodes").find(
      (section) => !section.textContent.trim() && !section.querySelector("observablehq-loading")
    )?.id
  };
}

/** Describes the figures that both screens show with different values, or returns "". */
export const compareFigures = ({figures: a}: Screen, {figures: b}: Screen): string =>
  Object.keys(a)
    .filter((key) => key in b && !Object.is(a[key], b[key]))
    .map((key) => `${key} ${a[key]} -> ${b[key]}`)
    .join(", ");

export const readParameters = ({address}: Screen): URLSearchParams =>
  new URLSearchParams(parseAddress(new URL(address)).query);

export const hasNoPlan = ({error, figures}: Screen): boolean => Boolean(error) || Number.isNaN(figures.tco);
