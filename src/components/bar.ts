import {html} from "htl";
import {addMonths, dateText} from "../lib/growth/dates.js";
import {growthFrom, isGrowing} from "../lib/growth/fleet.js";
import {decimalFrom, fieldId} from "../lib/scenario/field-kinds.js";
import {type FieldKey, fields, type Scenario, type ScenarioInput} from "../lib/scenario/fields.js";
import {ASSUMED_PERCENT} from "../lib/scenario/growth-fields.js";
import {optionText, shownValue} from "../lib/scenario/link.js";
import {type Checked, parseField} from "../lib/scenario/parse.js";
import {runsOn, runsOnChoices} from "../lib/scenario/runs-on.js";
import {platformIdOf} from "../lib/sizing/platform.js";
import {shortDate} from "../lib/text/dates.js";
import {formatCount, formatNumber} from "../lib/text/format.js";
import {choiceControl, type FieldInput, slider, typedBox, typedControl} from "./inputs.js";

/** Fields to set; undefined takes a field back to its default. */
export type Changes = {readonly [Key in FieldKey]?: ScenarioInput[Key] | undefined};

/** Fields that have no other input than that of the bar. */
export const inBar: readonly FieldKey[] = ["clusters", "machines", "to", "growthPercent", "by", "provider", "platform"];

/**
 * Creates the inputs that are always visible. On a phone, they collapse into a one-line summary with an Edit button.
 *
 * @param end the buttons behind them
 */
export function barInput(set: (changes: Changes) => void, editRegions: () => void, end: HTMLElement): FieldInput {
  const shows: FieldInput["show"][] = [];
  const setter = (key: FieldKey) => (next: unknown) => set({[key]: next});
  const part = <Made extends {show: FieldInput["show"]}>(made: Made) => {
    shows.push(made.show);
    return made;
  };

  /** Machines that were typed stay as the clusters change. Each cluster has one at least, for as long as there are so many. */
  let [typed, raised]: (number | undefined)[] = [];
  shows.push((_, {machines}) => {
    if (!raised || machines !== raised) [typed, raised] = [machines, undefined];
  });
  const setClusters = (next: unknown) => {
    raised = typed && Math.max(typed, Number(next ?? fields.clusters.default));
    set({clusters: next as number | undefined, machines: raised});
  };

  const dial = (key: "clusters" | "machines", label: string, use: (next: unknown) => void) =>
    html`<span class="dial">${labelled(key, part(typedControl(key, use)), label)}${part(slider(key, use))}</span>`;
  const captioned = (control: HTMLElement, caption: string): HTMLElement =>
    html`<span class="dial">${control}<small aria-hidden="true">${caption}</small></span>`;
  const provider = captioned(labelled("provider", part(runsOnControl(set))), "Provider");
  const platform = captioned(labelled("platform", part(choiceControl("platform", setter("platform")))), "Platform");
  const regions = html`<button type="button" class="chip" onclick=${editRegions}></button>`;
  const bar = html`<div class="bar">${dial("clusters", "Clusters", setClusters)}${dial("machines", "Machines", setter("machines"))}
    ${part(growthInput(set))}<i></i>${provider}${platform}${regions}${part(freeInput(set))}${end}</div>`;

  const [fleet, where] = [html`<b></b>`, html`<small></small>`];
  const opener = html`<button type="button" aria-expanded="false">Edit</button>`;
  opener.addEventListener("click", () => {
    opener.ariaExpanded = String(opener.ariaExpanded !== "true");
    opener.textContent = opener.ariaExpanded === "true" ? "Done" : "Edit";
  });
  return Object.assign(html`<div><p class="short-form"><span>${fleet}${where}</span>${opener}</p>${bar}</div>`, {
    show(scenario: Scenario, input: ScenarioInput) {
      for (const show of shows) show(scenario, input);
      regions.textContent = regionsText(scenario);
      [fleet.textContent, where.textContent] = shortForm(scenario);
    }
  });
}

/** Wraps a control in a label, with optional text before it and a unit after it. */
function labelled(
  key: FieldKey,
  {control, message}: {control: HTMLElement; message: HTMLElement | string},
  text = "",
  unit = ""
): HTMLElement {
  control.ariaLabel ??= fields[key].label;
  control.id ||= fieldId(fields[key]);
  return html`<label title=${fields[key].help}>${text} ${control} ${unit}${message}</label>`;
}

/** Creates one box for growth, either a target ("200") or a rate ("+20%/year"), and one for the end date. */
function growthInput(set: (changes: Changes) => void): FieldInput {
  const grows = typedBox(
    {...fields.to, label: "Growth"},
    (next) => set({...noGrowth, ...(next as Changes)}),
    readGrowth
  );
  grows.control.ariaLabel = "Growth rate or target cluster count";
  grows.control.inputMode = "text";
  const by = typedControl("by", (by) => set({by: by as string | undefined}));
  by.control.ariaLabel = "Until (end date)";
  const hint = html`<small></small>`;
  const show = (scenario: Scenario, input: ScenarioInput) => {
    const {to, horizon, mode, per} = scenario;
    const text = to === "none" ? rateOf(scenario) : String(to);
    grows.write(text, true);
    by.show(scenario, input);
    grows.control.placeholder = mode === "compound" ? rateText(ASSUMED_PERCENT, per) : optionText(fields.mode, mode);
    by.control.placeholder = shortDate(
      addMonths(growthFrom(scenario, new Date().toISOString().slice(0, 10)).start, horizon)
    );
    grows.control.classList.toggle("rate", to === "none");
    hint.textContent = describeGrowthBox(scenario);
  };
  return Object.assign(
    html`<span class="dial growing"><span>${labelled("to", grows, "Growth")} ${labelled("by", by, "Until")}</span>${hint}</span>`,
    {show}
  );
}

/** Returns the hint below the growth box, or "" if the box shows a rate that the user entered. */
function describeGrowthBox(scenario: Scenario): string {
  if (scenario.to !== "none") return `Target: ${formatCount(scenario.to, "clusters")}`;
  if (rateOf(scenario)) return "";
  return isGrowing(scenario) ? "Defined in Settings" : "Default. Enter a rate or a target cluster count.";
}

const rateText = (percent: number, per = "year") => `${percent < 0 ? "−" : "+"}${Math.abs(percent)}%/${per}`;

/** What is entered takes the place of what was said of the growth before. */
const noGrowth: Changes = {to: undefined, growthPercent: undefined, mode: undefined, clustersPercent: undefined};

function rateOf({growthPercent, mode, clustersPercent, per}: Scenario): string {
  if (growthPercent !== "auto") return rateText(growthPercent);
  return mode === "compound" && clustersPercent !== "auto" ? rateText(clustersPercent, per) : "";
}

function readGrowth(text: string): Checked {
  const [, monthly] = /^(.*%)\s*(?:(?:a|per|each|\/)\s*month|monthly)\s*$/i.exec(text) ?? [];
  const [, rate = monthly] = /^(.*%)\s*(?:(?:a|per|each|\/)\s*(?:year|yr?)|yearly|p\.? ?a\.?)?\s*$/i.exec(text) ?? [];
  if (rate === undefined && /%|^\s*[+−-]/.test(text))
    return {problem: `must be a cluster count such as 200 or a rate such as 20%/year, got ${JSON.stringify(text)}`};
  const key = rate === undefined ? "to" : "growthPercent";
  const checked = parseField(fields[key], rate ?? text, "box");
  if ("problem" in checked) return {problem: checked.problem};
  return {value: monthly ? {clustersPercent: checked.value, per: "month"} : {[key]: checked.value}};
}

/** Who leaves a managed service leaves all that it set; prices follow the provider again. */
function runsOnControl(set: (changes: Changes) => void) {
  const control = html<HTMLSelectElement>`<select>${runsOnChoices.map(({id, name}) => html`<option value=${id}>${name}</option>`)}</select>`;
  let left: Changes = {};
  control.addEventListener("change", () =>
    set({...left, priceBook: undefined, ...runsOnChoices[control.selectedIndex]?.input})
  );
  const show = (scenario: Scenario) => {
    const {id, input} = runsOn(scenario);
    left = Object.fromEntries(Object.keys(input).map((key) => [key, undefined]));
    control.value = id;
  };
  return {control, message: "", show};
}

const isOnOwnHosts = ({priceBook, hosts}: Scenario) => priceBook === "onprem" && hosts === "existing";

function freeInput(set: (changes: Changes) => void): FieldInput {
  let free: Scenario["free"] = {};
  const boxes = Object.entries({vcpu: "vCPU", memoryGiB: "GiB"}).map(([name, unit]) => {
    const label = `Available host capacity (${unit})`;
    const box = typedBox({...fields.free, ...decimalFrom(0, fields.free.max, unit), label, default: "none"}, (next) => {
      const {[name]: _, ...others} = free;
      set({free: typeof next === "number" ? {...others, [name]: next} : others});
    });
    Object.assign(box.control, {ariaLabel: label, id: fieldId({label: `free ${unit}`}), placeholder: "?"});
    return {name, write: box.write, element: labelled("free", box, "", unit)};
  });
  const root = html`<span class="dial free"><span>${boxes.map(({element}) => element)}</span><small>Available host capacity</small></span>`;
  const show = (scenario: Scenario) => {
    free = scenario.free;
    root.hidden = !isOnOwnHosts(scenario);
    for (const {name, write} of boxes) write(String(free[name] ?? ""), true);
  };
  return Object.assign(root, {show});
}

function regionsText({regions}: Scenario): string {
  const [first] = regions;
  return regions.length > 1 || !first || first.name === "region-1"
    ? formatCount(regions.length, "regions")
    : first.name;
}

/** "60 clusters, target 200 by December 2028", and where they run. */
function shortForm(scenario: Scenario): [string, string] {
  const {clusters, to, by} = scenario;
  const rate = rateOf(scenario) && `, ${rateOf(scenario)}`;
  const later = to === "none" ? rate : `, target ${formatNumber(to)}${by === "none" ? "" : ` by ${dateText(by)}`}`;
  const free = isOnOwnHosts(scenario) ? shownValue("free", scenario) : "";
  const where = [runsOn(scenario).name, optionText(fields.platform, platformIdOf(scenario))];
  if (scenario.regions.length > 1) where.push(regionsText(scenario));
  return [formatCount(clusters, "clusters") + later, where.join(", ") + (free && `; ${free} available`)];
}
