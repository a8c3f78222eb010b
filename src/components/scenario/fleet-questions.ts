// Builds the four questions of the Plan your fleet dialog: size, infrastructure, platform and hardware.

import {range} from "d3-array";
import {formatNumber} from "../../lib/common/text/format.js";
import {scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {type ScenarioFormContext, toFormOptions} from "../../lib/inputs/scenario/forms/form.js";
import {resizeRegionList} from "../../lib/inputs/scenario/forms/new-plan.js";
import {createSegmentedControl, type ElementChild, el} from "../dom.js";
import {
  createErrorMessageElement,
  createValidatedTextBox,
  type ScenarioChangeHandler,
  type ScenarioDropdownDefinition,
  type ScenarioFieldControl,
  setSelectOptions
} from "../inputs.js";
import {addFileImportButton} from "../lists.js";
import {multiSettingDropdownsByField} from "../settings/combined-selects.js";

type Dropdown = Omit<ScenarioDropdownDefinition, "help">;

const regionCount: Dropdown = {
  label: "Regions",
  state: ({scenario}) => ({
    options: toFormOptions(range(1, scenarioFields.regions.maxItems + 1).map(String)),
    value: String(scenario.regions.length)
  }),
  toChanges: (value, {scenario}) => resizeRegionList(scenario, Number(value))
};

/**
 * Creates the questions, which report their answers to `apply`. Owning a running cluster is not a setting, so that
 * answer goes to `onRunningChange`.
 */
export function createFleetQuestions(
  apply: ScenarioChangeHandler,
  onRunningChange: (isRunning: boolean) => void
): ScenarioFieldControl[] {
  return [
    createSizeQuestion(apply),
    createInfrastructureQuestion(apply),
    createPlatformQuestion(apply),
    createHardwareQuestion(apply, onRunningChange)
  ];
}

function renderQuestion(name: string, show: ScenarioFieldControl["show"], answer: ElementChild): ScenarioFieldControl {
  const element = el("div", {class: "question", role: "group", "aria-label": name}, el("b", "", name), answer);
  return Object.assign(element, {show});
}

function createSizeQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  let context: ScenarioFormContext;

  // Typing a count replaces an imported list, whose totals become the counts.
  const createCountBox = (key: "clusters" | "machines") =>
    createValidatedTextBox(scenarioFields[key], (value) => {
      const {classes, clusters, machines} = context.scenario;
      return apply({...(classes.length && {classes: undefined, clusters, machines}), [key]: value});
    });
  const clusters = createCountBox("clusters");
  const machines = createCountBox("machines");

  // A machine count that was too low may be valid for the new cluster count.
  clusters.control.addEventListener("change", () => {
    if (machines.control.ariaInvalid === "true") machines.control.dispatchEvent(new Event("change"));
  });

  function show(next: ScenarioFormContext): void {
    context = next;
    const {scenario, input} = context;
    clusters.write(formatNumber(scenario.clusters));
    machines.write(input.machines || scenario.classes.length ? formatNumber(scenario.machines) : "");
    machines.control.placeholder = formatNumber(scenario.machines);
  }

  const counts = el(
    "div",
    "row",
    el("label", "", clusters.control, " clusters"),
    el("label", "", machines.control, " machines")
  );
  const answer = addFileImportButton("classes", "Import a list", Object.assign(counts, {show}), apply);
  answer.append(clusters.message, machines.message);
  return renderQuestion("Size", answer.show, answer);
}

function createInfrastructureQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const message = createErrorMessageElement();
  const provider = createSelect({...multiSettingDropdownsByField.provider, label: "Runs on"}, apply, message);
  const regions = createSelect(regionCount, apply, message);
  const noun = el("span", "");

  function show(context: ScenarioFormContext): void {
    provider.show(context);
    regions.show(context);
    noun.textContent = context.scenario.regions.length === 1 ? "region" : "regions";
  }
  return renderQuestion(
    "Runs on",
    show,
    el("div", "row", provider, el("span", "", "in ", regions, " ", noun), message)
  );
}

function createPlatformQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const message = createErrorMessageElement();
  const platform = createSelect({...multiSettingDropdownsByField.platform, label: "Managed with"}, apply, message);
  return renderQuestion("Managed with", platform.show, el("div", "row", platform, message));
}

function createSelect(dropdown: Dropdown, apply: ScenarioChangeHandler, message: HTMLElement): ScenarioFieldControl {
  const select = el("select", {"aria-label": dropdown.label});

  function show(context: ScenarioFormContext): void {
    const {options, value} = dropdown.state(context);
    setSelectOptions(select, options);
    select.value = value;
    select.onchange = () => {
      message.textContent = apply(dropdown.toChanges(select.value, context));
      if (message.textContent) select.value = value;
    };
  }
  return Object.assign(select, {show});
}

function createHardwareQuestion(
  apply: ScenarioChangeHandler,
  onRunningChange: (isRunning: boolean) => void
): ScenarioFieldControl {
  const labels = {
    existing: "Existing VM hosts",
    new: "New servers",
    cloud: "New cloud instances",
    running: "A running cluster"
  };
  let isRunning = false;

  const choices = createSegmentedControl("Hardware options", labels, undefined, (id) => {
    isRunning = id === "running";
    onRunningChange(isRunning);
    apply({hosts: id === "existing" || id === "new" ? id : undefined});
  });

  function show({scenario}: ScenarioFormContext): void {
    const offered = scenario.priceBook === "onprem" ? ["existing", "new"] : ["cloud"];
    const selected = isRunning ? "running" : offered.includes(scenario.hosts) ? scenario.hosts : "cloud";
    for (const button of choices.querySelectorAll("button")) {
      button.hidden = ![...offered, "running"].includes(button.value);
      button.ariaPressed = String(button.value === selected);
    }
  }
  return renderQuestion("Hardware", show, choices);
}
