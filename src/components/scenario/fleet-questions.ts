// Builds the questions of the Plan your fleet dialog: size, growth, infrastructure, regions, resilience, tiers, metrics
// retention, hardware, currency and on-premises prices.

import {range} from "d3-array";
import {listFacts} from "../../lib/analyses/decision/assumptions/facts.js";
import {getQuestion} from "../../lib/analyses/decision/assumptions/questions.js";
import {existingHostsForm} from "../../lib/analyses/hardware/owned-host-forms.js";
import {getDisplayCurrency} from "../../lib/common/text/currency.js";
import {omitDayIfFirstOfMonth} from "../../lib/common/text/dates.js";
import {formatNumber, lowerFirst} from "../../lib/common/text/format.js";
import {getProviderMetadata} from "../../lib/inputs/catalog/vocabulary.js";
import {listRunningPools} from "../../lib/inputs/scenario/approval.js";
import {type Scenario, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {formatNumberCell, type ScenarioFormContext, toFormOptions} from "../../lib/inputs/scenario/forms/form.js";
import {getGrowthModel, growsOnlyByProfile} from "../../lib/inputs/scenario/forms/growth-model.js";
import {resizeRegionList} from "../../lib/inputs/scenario/forms/new-plan.js";
import {regionSharesForm} from "../../lib/inputs/scenario/forms/region-forms.js";
import {unitPickerFormsBySetting} from "../../lib/inputs/scenario/forms/unit-forms.js";
import {DEFAULT_GROWTH_PERCENT} from "../../lib/inputs/scenario/growth-fields.js";
import {getOptionLabel} from "../../lib/inputs/scenario/link.js";
import {getBomTier} from "../../lib/inputs/tiers/registry.js";
import {createFactBox, type FactBox} from "../assumptions/fact-box.js";
import {createButton, createSegmentedControl, type ElementChild, el} from "../dom.js";
import {createFleetTable} from "../fleet/table.js";
import {
  type ScenarioChangeHandler,
  type ScenarioDropdownDefinition,
  type ScenarioFieldControl,
  setSelectOptions
} from "../inputs.js";
import type {ImportControl} from "../lists.js";
import {addFileImportButton} from "../lists.js";
import {multiSettingDropdownsByField} from "../settings/combined-selects.js";
import {createMultiValueSettingEditor} from "../settings/form-editor.js";
import {createErrorMessageElement, createValidatedTextBox} from "../text-box.js";
import {LICENSE_REPLACED, replacesLicense} from "./follow-prices.js";

type Dropdown = Omit<ScenarioDropdownDefinition, "help">;

const regionCount: Dropdown = {
  label: "Regions",
  state: ({scenario}) => ({
    options: toFormOptions(range(1, scenarioFields.regions.maxItems + 1).map(String)),
    value: String(scenario.regions.length)
  }),
  toChanges: (value, {scenario}) => resizeRegionList(scenario, Number(value))
};

/** A fleet on bare metal has no hypervisor, so its management clusters start on bare metal too. */
const infrastructure: Dropdown = {
  ...multiSettingDropdownsByField.provider,
  label: "Runs on",
  toChanges(value, context) {
    const changes = multiSettingDropdownsByField.provider.toChanges(value, context);
    const isBareMetal = (id: Scenario["provider"] = scenarioFields.provider.default) =>
      getProviderMetadata(id).machinesOn === "bare-metal";
    if (isBareMetal(changes.provider)) return {...changes, hosts: "new", bareMetal: true};
    const {provider, bareMetal} = context.scenario;
    return isBareMetal(provider) && bareMetal ? {...changes, hosts: undefined, bareMetal: undefined} : changes;
  }
};

const survivedFailure: Dropdown = {
  label: scenarioFields.survive.label,
  state({scenario}) {
    const offered = scenarioFields.survive.options.filter((id) => id !== "region" || scenario.regions.length > 1);
    return {
      options: offered.map((id) => [id, lowerFirst(getOptionLabel(scenarioFields.survive, id))]),
      value: offered.includes(scenario.survive) ? scenario.survive : "none"
    };
  },
  toChanges: (value) => ({survive: value === "none" ? undefined : (value as Scenario["survive"])})
};

/**
 * Creates the questions, which report their answers to `apply`. Owning a running cluster is not a setting, so that
 * answer goes to `onRunningChange`.
 */
export function createFleetQuestions(
  apply: ScenarioChangeHandler,
  onRunningChange: (isRunning: boolean) => void
): {questions: ScenarioFieldControl[]; importFile: ImportControl["importFile"]} {
  const size = createSizeQuestion(apply);
  const prices = createPriceQuestions(apply);
  const questions = [
    size,
    createGrowthQuestion(apply),
    createInfrastructureQuestion(apply),
    createRegionsQuestion(apply),
    createSurvivalQuestion(apply),
    createTiersQuestion(apply),
    createRetentionQuestion(apply),
    createHardwareQuestion(apply, onRunningChange, prices.link),
    createCurrencyQuestion(apply),
    prices.questions
  ];
  return {questions, importFile: size.importFile};
}

function renderQuestion(name: string, show: ScenarioFieldControl["show"], answer: ElementChild): ScenarioFieldControl {
  const element = el("div", {class: "question", role: "group", "aria-label": name}, el("b", "", name), answer);
  return Object.assign(element, {show});
}

function createSizeQuestion(apply: ScenarioChangeHandler): ImportControl {
  const createCountBox = (key: "clusters" | "machines") =>
    createValidatedTextBox(scenarioFields[key], (value) => apply({[key]: value}));
  const clusters = createCountBox("clusters");
  const machines = createCountBox("machines");

  // A machine count that was too low may be valid for the new cluster count.
  clusters.control.addEventListener("change", () => {
    if (machines.control.ariaInvalid === "true") machines.control.dispatchEvent(new Event("change"));
  });

  const table = createFleetTable(apply, (file) => answer.importFile(file));
  const profiles = createLinkedControl("Several kinds of clusters", table, ({scenario}) => scenario.classes.length > 0);

  function show(context: ScenarioFormContext): void {
    const {scenario, input} = context;
    profiles.show(context);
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
  return Object.assign(renderQuestion("Size", answer.show, [answer, profiles]), {importFile: answer.importFile});
}

/** Creates a link that gives way to a control. The control appears by itself if `isNeeded` holds. */
function createLinkedControl(
  text: string,
  control: ScenarioFieldControl,
  isNeeded?: (context: ScenarioFormContext) => boolean
): ScenarioFieldControl {
  const content = el("div", {class: "linked-forms", hidden: ""}, control);
  const link = createButton(text, open, "text-link");

  function reveal(): void {
    link.hidden = true;
    content.hidden = false;
  }

  function open(): void {
    reveal();
    if (!content.querySelector("input")) content.querySelector<HTMLElement>(".add")?.click();
    content.querySelector<HTMLElement>("input")?.focus();
  }

  function show(context: ScenarioFormContext): void {
    if (isNeeded?.(context)) reveal();
    control.show(context);
  }
  return Object.assign(el("div", "linked", link, content), {show});
}

function createGrowthQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const labels = {target: "To a target", compound: "Percent per year", none: "None"};
  const createBox = (key: "to" | "targetDate" | "growthPercent") => {
    const box = createValidatedTextBox(scenarioFields[key], (value) => apply({[key]: value}));
    box.control.ariaLabel = scenarioFields[key].label;
    return box;
  };
  const boxes = {to: createBox("to"), targetDate: createBox("targetDate"), growthPercent: createBox("growthPercent")};
  boxes.growthPercent.control.placeholder = String(DEFAULT_GROWTH_PERCENT);
  const target = el("span", "", boxes.to.control, " clusters by ", boxes.targetDate.control);
  const rate = el("span", "", boxes.growthPercent.control, "% per year");
  const byProfile = el("small", "", "Every row of the fleet table has its own growth.");
  const messages = Object.values(boxes).map(({message}) => message);

  let context: ScenarioFormContext;
  /** The user's choice stays while its box is empty or 0. */
  let choice: string | undefined;
  const choices = createSegmentedControl("Growth model", labels, undefined, (id) => {
    if (id === choice) return;
    choice = id;
    // An error in a box that is about to be hidden could not be corrected.
    for (const box of Object.values(boxes)) box.reset();
    const changes = multiSettingDropdownsByField.mode.toChanges(id === "target" ? id : "compound", context);
    apply({...changes, clustersPercent: undefined, ...(id === "none" && {growthPercent: 0})});
    if (id !== "none") boxes[id === "target" ? "to" : "growthPercent"].control.select();
  });

  function show(next: ScenarioFormContext): void {
    context = next;
    const {to, targetDate, growthPercent} = context.scenario;
    const isByProfile = growsOnlyByProfile(context.scenario);
    const isEmpty = to === "none" && (choice === "target" || (choice === "compound" && growthPercent === 0));
    if (!isEmpty) choice = to === "none" && growthPercent === 0 ? "none" : getGrowthModel(context.scenario);
    for (const button of choices.querySelectorAll("button")) button.ariaPressed = String(button.value === choice);
    target.hidden = choice !== "target";
    rate.hidden = choice !== "compound" || isByProfile;
    byProfile.hidden = choice === "target" || !isByProfile;
    boxes.to.write(to === "none" ? "" : formatNumber(to));
    boxes.targetDate.write(targetDate === "none" ? "" : omitDayIfFirstOfMonth(targetDate));
    boxes.growthPercent.write(growthPercent === "auto" ? "" : formatNumberCell(growthPercent));
  }
  return renderQuestion("Growth", show, el("div", "row", choices, target, rate, byProfile, messages));
}

function createInfrastructureQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const message = createErrorMessageElement();
  const provider = createSelect(infrastructure, apply, message);
  const platform = createSelect({...multiSettingDropdownsByField.platform, label: "Managed with"}, apply, message);
  const regions = createSelect(regionCount, apply, message);
  const noun = el("span", "");

  function show(context: ScenarioFormContext): void {
    for (const select of [provider, platform, regions]) select.show(context);
    noun.textContent = context.scenario.regions.length === 1 ? "region" : "regions";
  }
  const answer = [provider, el("span", "", "with ", platform), el("span", "", "in ", regions, " ", noun), message];
  return renderQuestion("Runs on", show, el("div", "row", answer));
}

function createRegionsQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const editor = createMultiValueSettingEditor(regionSharesForm, "", apply);
  editor.classList.add("region-shares");
  // The generated names are placeholders, so typing replaces them.
  editor.addEventListener("focusin", ({target}) => target instanceof HTMLInputElement && target.select());
  const question = renderQuestion(
    "Regions",
    (context) => {
      const {regions, classes} = context.scenario;
      question.hidden = regions.length < 2 || (classes.length > 0 && classes.every(({region}) => region));
      editor.show(context);
    },
    editor
  );
  return question;
}

function createSurvivalQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const message = createErrorMessageElement();
  const select = createSelect(survivedFailure, apply, message);
  return renderQuestion("Survives", select.show, el("div", "row", el("span", "", "the loss of ", select), message));
}

function createRetentionQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const editor = createMultiValueSettingEditor(unitPickerFormsBySetting.objectRetentionDays, "", apply);
  const question = renderQuestion(
    "Retention",
    (context) => {
      question.hidden = !context.scenario.centraliseMetrics;
      editor.show(context);
    },
    el("div", "row", editor, "of metrics in Thanos")
  );
  return question;
}

function createCurrencyQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const editor = createMultiValueSettingEditor(unitPickerFormsBySetting.currency, "", apply);
  editor.classList.add("currency");
  return renderQuestion("Currency", editor.show, editor);
}

function createTiersQuestion(apply: ScenarioChangeHandler): ScenarioFieldControl {
  const tiers = (["etcd", "thanos", "fleet"] as const).flatMap((id) => {
    const {name, setting, scope} = getBomTier(id);
    if (!setting) return [];
    const value = scope === "global" || "own";
    const checkbox = el("input", {type: "checkbox"});
    checkbox.onchange = () => apply({[setting]: checkbox.checked ? value : undefined});
    return {id, setting, value, checkbox, label: el("label", "", checkbox, ` ${name}`)};
  });

  function show({scenario}: ScenarioFormContext): void {
    for (const {id, setting, value, checkbox, label} of tiers) {
      checkbox.checked = scenario[setting] === value;
      label.hidden = id === "etcd" ? scenario.managedControlPlane : id === "fleet" && scenario.clusters === 1;
    }
  }
  const labels = tiers.map(({label}) => label);
  return renderQuestion("Include", show, el("div", "row", labels));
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
  onRunningChange: (isRunning: boolean) => void,
  pricesLink: HTMLElement
): ScenarioFieldControl {
  const labels = {
    existing: "Existing VM hosts",
    new: "New servers",
    metal: "Bare metal",
    cloud: "New cloud instances",
    running: "A running cluster"
  };
  /** It is `undefined` until the user answers. */
  let isRunning: boolean | undefined;
  let hasNodes = false;

  const choices = createSegmentedControl("Hardware options", labels, undefined, (id) => {
    isRunning = id === "running";
    onRunningChange(isRunning);
    if (isRunning && hasNodes) apply({});
    else if (id === "metal") apply({hosts: "new", bareMetal: true});
    else apply({hosts: id === "existing" || id === "new" ? id : undefined, bareMetal: undefined});
  });

  const ownHosts = createLinkedControl("Enter your hosts", createMultiValueSettingEditor(existingHostsForm, "", apply));

  function show(context: ScenarioFormContext): void {
    const {scenario} = context;
    const offered = scenario.priceBook === "onprem" ? ["existing", "new", "metal"] : ["cloud"];
    const hosts = scenario.bareMetal && scenario.hosts === "new" ? "metal" : scenario.hosts;
    hasNodes = listRunningPools(scenario.ownNodes).length > 0;
    const selected = (isRunning ?? hasNodes) ? "running" : offered.includes(hosts) ? hosts : "cloud";
    for (const button of choices.querySelectorAll("button")) {
      button.hidden = ![...offered, "running"].includes(button.value);
      button.ariaPressed = String(button.value === selected);
    }
    ownHosts.hidden = selected !== "existing";
    ownHosts.show(context);
  }
  return renderQuestion("Hardware", show, el("div", "", choices, el("div", "links", ownHosts, pricesLink)));
}

/** Creates the questions about on-premises prices, and the link that reveals them. */
function createPriceQuestions(apply: ScenarioChangeHandler): {link: HTMLElement; questions: ScenarioFieldControl} {
  const chargeback = createPriceQuestion("chargeback", "Monthly chargeback", apply);
  const license = createPriceQuestion("license", "Hypervisor", apply);
  const replaced = el("p", "footnote", LICENSE_REPLACED);
  const element = el("div", {hidden: ""}, chargeback, license, replaced);
  const link = createButton("", open, "text-link");

  function open(): void {
    link.hidden = true;
    element.hidden = false;
    element.querySelector<HTMLElement>(".question:not([hidden]) input")?.focus();
  }

  function show(context: ScenarioFormContext): void {
    chargeback.show(context);
    license.show(context);
    replaced.hidden = !replacesLicense(context.scenario);
    link.textContent = chargeback.hidden ? "Enter your license price" : "Enter chargeback or license";
    link.hidden = !element.hidden || (chargeback.hidden && license.hidden);
  }
  return {link, questions: Object.assign(element, {show})};
}

/** Asks for a price that only the user knows. An empty box leaves the question to the Overview. */
function createPriceQuestion(
  id: "chargeback" | "license",
  name: string,
  apply: ScenarioChangeHandler
): ScenarioFieldControl {
  const boxes: FactBox[] = [];
  const answer = el("div", {class: "row", "data-fact": id});
  const messages = el("div", "");
  let context: ScenarioFormContext;

  function show(next: ScenarioFormContext): void {
    context = next;
    const {scenario, catalog} = context;
    question.hidden = !Object.values(listFacts(scenario, catalog)).flat().includes(id);

    const {inputs} = getQuestion(id, context);
    for (const [index, input] of inputs.entries()) {
      const box = boxes[index] ?? createFactBox(input, ({write}, value) => apply(write(value, context.input)));
      if (!boxes[index]) {
        boxes.push(box);
        answer.append(box.element);
        messages.append(...box.messages);
      }
      box.show(input, getDisplayCurrency(scenario));
    }
  }
  const question = renderQuestion(name, show, el("div", "", answer, messages));
  return question;
}
