// Creates the form for the settings of one workload cluster. The URL stores them next to the scenario.

import {
  formatWorkloadClusterQuery,
  type PartialWorkloadClusterSettings,
  parseWorkloadClusterQuery,
  type WorkloadClusterFieldKey,
  workloadClusterFieldDefinitions,
  workloadClusterFieldKeys
} from "../../lib/analyses/workload/fields.js";
import {
  type FieldDefinition,
  formatFieldLabelWithUnit,
  getAutoOrNoneKeyword,
  getFieldElementId
} from "../../lib/inputs/scenario/field-kinds.js";
import {describeAllowedValues, parseFieldText} from "../../lib/inputs/scenario/parse.js";
import {el} from "../dom.js";
import {readQuery} from "../state/address.js";
import {replaceUrlParameters, setUrlParameter} from "../state/url-parameters.js";

const PROFILE_PARAMETER = "k.profile";

export interface WorkloadClusterFormValue {
  readonly settings: PartialWorkloadClusterSettings;
  /** The name of the selected cluster profile (a group of similar workload clusters), or "" if none is selected. */
  readonly profile: string;
}

export interface WorkloadClusterForm extends HTMLElement {
  value: WorkloadClusterFormValue;
  /** Selects a cluster profile, and clears any manually entered node count so that the profile's count applies. */
  selectProfile(name: string): void;
}

/** Creates the workload cluster settings form as an input for Observable's `view`, with initial values from the URL. */
export function createWorkloadClusterForm(): WorkloadClusterForm {
  const {input, problems} = parseWorkloadClusterQuery(readQuery());
  const createField = (key: WorkloadClusterFieldKey) =>
    workloadField(key, input[key], (value) => update({[key]: value}));
  const isBasic = (key: WorkloadClusterFieldKey) => workloadClusterFieldDefinitions[key].group === "cluster";

  const advanced = el("div", "fields", workloadClusterFieldKeys.filter((key) => !isBasic(key)).map(createField));
  const element = el(
    "div",
    "",
    el("div", "fields", workloadClusterFieldKeys.filter(isBasic).map(createField)),
    el("details", "", el("summary", "", "Advanced settings"), advanced),
    problems.map((problem) => el("p", {role: "alert"}, `${problem}.`))
  );
  const profile = new URLSearchParams(readQuery()).get(PROFILE_PARAMETER) ?? "";
  const form: WorkloadClusterForm = Object.assign(element, {value: {settings: input, profile}, selectProfile});

  function update(changes: Readonly<Record<string, unknown>>): void {
    const entries = Object.entries({...form.value.settings, ...changes}).filter(([, value]) => value !== undefined);
    form.value = {...form.value, settings: Object.fromEntries(entries)};
    replaceUrlParameters("w.", formatWorkloadClusterQuery(form.value.settings));
    form.dispatchEvent(new Event("input", {bubbles: true}));
  }

  function selectProfile(name: string): void {
    form.value = {...form.value, profile: name};
    setUrlParameter(PROFILE_PARAMETER, name);

    const nodes = document.getElementById(getFieldElementId(workloadClusterFieldDefinitions.nodes)) as HTMLInputElement;
    nodes.value = "";
    nodes.dispatchEvent(new Event("change"));
  }

  return form;
}

/** Renders one workload setting. `onChange` receives each valid value, or `undefined` if the user clears the field. */
function workloadField(
  key: WorkloadClusterFieldKey,
  initial: unknown,
  onChange: (value: unknown) => void
): HTMLElement {
  const field: FieldDefinition = workloadClusterFieldDefinitions[key];
  const isSwitch = field.type === "switch";
  const message = el("small", {class: "message", role: "alert"});
  const control = el("input", {id: getFieldElementId(field), type: isSwitch ? "checkbox" : "text", title: field.help});
  if (isSwitch) control.checked = Boolean(initial);
  else control.value = String(initial ?? "");
  if (field.type === "number") control.placeholder = getAutoOrNoneKeyword(field) ?? String(field.default);

  control.addEventListener("input", (event) => event.stopPropagation());
  control.addEventListener("change", () => {
    const text = isSwitch ? String(control.checked) : control.value;
    const parsed = text.trim() === "" ? {value: undefined} : parseFieldText(field, text, "box");
    message.textContent =
      "problem" in parsed ? `${field.label} ${parsed.problem || describeAllowedValues(field)}.` : "";
    control.ariaInvalid = String("problem" in parsed);
    if ("value" in parsed) onChange(parsed.value);
  });
  return el("div", "field", el("label", {for: control.id}, formatFieldLabelWithUnit(field)), control, message);
}
