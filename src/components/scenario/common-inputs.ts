/** Inputs that set several scenario fields at once: the provider, the growth and the available host capacity. */

import {isGrowing} from "../../lib/growth/fleet.js";
import {decimalFrom, fieldId} from "../../lib/scenario/field-kinds.js";
import {type FieldKey, fields, type Scenario} from "../../lib/scenario/fields.js";
import {ASSUMED_PERCENT} from "../../lib/scenario/growth-fields.js";
import {type Checked, parseField} from "../../lib/scenario/parse.js";
import {runsOn, runsOnChoices} from "../../lib/scenario/runs-on.js";
import {formatNumber} from "../../lib/text/format.js";
import {type Child, el} from "../dom.js";
import {type FieldInput, typedBox} from "../inputs.js";
import type {Changes} from "./store.js";

type SetFields = (changes: Changes) => void;

function labeledField(key: FieldKey, label: string, control: HTMLElement, ...below: Child[]): HTMLElement {
  control.id = fieldId(fields[key]);
  return el("div", {class: "field", title: fields[key].help}, el("label", {for: control.id}, label), control, below);
}

/** Offers each provider, and each cloud with its managed Kubernetes. Leaving a managed service resets everything that it set. */
export function providerInput(set: SetFields): FieldInput {
  const options = runsOnChoices.map(({id, name}) => el("option", {value: id}, name));
  const select = el("select", "", options);
  let resets: Changes = {};
  select.addEventListener("change", () =>
    set({...resets, priceBook: undefined, ...runsOnChoices[select.selectedIndex]?.input})
  );

  const show = (scenario: Scenario) => {
    const {id, input} = runsOn(scenario);
    resets = Object.fromEntries(Object.keys(input).map((key) => [key, undefined]));
    select.value = id;
  };
  return Object.assign(labeledField("provider", fields.provider.label, select), {show});
}

/** A new growth target or rate replaces the one before. */
const noGrowth: Changes = {to: undefined, growthPercent: undefined, mode: undefined, clustersPercent: undefined};

/** One box for growth, which takes either a rate ("20%/year") or a target cluster count ("200"). */
export function growthTargetInput(set: SetFields): FieldInput {
  const box = typedBox({...fields.to, label: "Growth"}, (next) => set({...noGrowth, ...(next as Changes)}), readGrowth);
  box.control.inputMode = "text";

  const show = (scenario: Scenario) => {
    box.write(scenario.to === "none" ? enteredRate(scenario) : String(scenario.to), true);
    box.control.placeholder = `${describeGrowth(scenario)}${isGrowing(scenario) ? "" : " (default)"}`;
  };
  return Object.assign(labeledField("to", "Growth rate or target cluster count", box.control, box.message), {show});
}

/** Summarizes the growth in a few words: "+20%/year" or "Grows to 600". */
export function describeGrowth(scenario: Scenario): string {
  const {to, mode, per, clustersNumber} = scenario;
  if (to !== "none") return `Grows to ${formatNumber(to)}`;
  if (enteredRate(scenario)) return enteredRate(scenario);
  if (mode === "linear") return `${signed(clustersNumber)} clusters/${per}`;
  return mode === "milestones" ? "Growth milestones" : formatRate(ASSUMED_PERCENT, per);
}

const signed = (value: number) => `${value < 0 ? "−" : "+"}${Math.abs(value)}`;
const formatRate = (percent: number, per = "year") => `${signed(percent)}%/${per}`;

function enteredRate({growthPercent, mode, clustersPercent, per}: Scenario): string {
  if (growthPercent !== "auto") return formatRate(growthPercent);
  return mode === "compound" && clustersPercent !== "auto" ? formatRate(clustersPercent, per) : "";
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

const capacityUnits = {vcpu: "vCPU", memoryGiB: "GiB RAM", diskTB: "TB disk", hosts: "hosts"};

/** One box per resource that is available on existing hosts. It is hidden for clouds and new servers. */
export function availableCapacityInput(set: SetFields): FieldInput {
  let free: Scenario["free"] = {};
  const boxes = Object.entries(capacityUnits).map(([name, unit]) => {
    const label = `${fields.free.label} (${unit})`;
    const box = typedBox({...fields.free, ...decimalFrom(0, fields.free.max, ""), label, default: "none"}, (next) => {
      const {[name]: _, ...others} = free;
      set({free: typeof next === "number" ? {...others, [name]: next} : others});
    });
    Object.assign(box.control, {ariaLabel: label, placeholder: ""});
    return {name, box, element: el("label", "", box.control, unit)};
  });

  const root = el(
    "fieldset",
    {class: "amounts", title: fields.free.help},
    el("legend", "", fields.free.label),
    boxes.map(({element}) => element),
    boxes.map(({box}) => box.message)
  );
  const show = (scenario: Scenario) => {
    free = scenario.free;
    root.hidden = scenario.priceBook !== "onprem" || scenario.hosts !== "existing";
    for (const {name, box} of boxes) box.write(String(free[name] ?? ""), true);
  };
  return Object.assign(root, {show});
}
