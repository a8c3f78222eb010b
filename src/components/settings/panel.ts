// Builds the contents of the Settings drawer: the common inputs first, and the rest in collapsed groups.

import {projectMonthlyFleets} from "../../lib/analyses/growth/growth-path.js";
import {formatCount} from "../../lib/common/text/format.js";
import {listLoadedPriceBooks} from "../../lib/inputs/catalog/catalog-prices.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {describeSettingValue} from "../../lib/inputs/scenario/describe-changes.js";
import {
  type FieldGroup,
  type FieldKey,
  fieldGroupNames,
  listFieldsInGroup,
  type Scenario,
  scenarioFields
} from "../../lib/inputs/scenario/fields.js";
import {nameNumberPairFormsBySetting} from "../../lib/inputs/scenario/forms/amount-forms.js";
import {fleetFormsBySetting} from "../../lib/inputs/scenario/forms/fleet-forms.js";
import type {ScenarioFormContext, SettingFormDefinition} from "../../lib/inputs/scenario/forms/form.js";
import {explainWhySettingHasNoEffect} from "../../lib/inputs/scenario/forms/relevance.js";
import {unitPickerFormsBySetting} from "../../lib/inputs/scenario/forms/unit-forms.js";
import {
  completeScenario,
  pickNonDefaultFields,
  resolvePriceBookId,
  resolvePriceBookIds
} from "../../lib/inputs/scenario/scenario.js";
import {createButton, el} from "../dom.js";
import {
  createScenarioDropdown,
  createScenarioFieldControl,
  type ScenarioChangeHandler,
  type ScenarioDropdownDefinition,
  type ScenarioFieldControl
} from "../inputs.js";
import {addFileImportButton} from "../lists.js";
import {createWhatYouHaveLink, ownedHardwareKeys} from "../orders/link.js";
import {loadCatalogWithPrices} from "../state/prices.js";
import type {ScenarioStore} from "../state/store.js";
import {multiSettingDropdownsByField, needsSeparateNkpEditionInput} from "./combined-selects.js";
import {createMultiValueSettingEditor} from "./form-editor.js";

/** The common settings shown at the top of the Settings drawer, in blocks of related fields. */
const commonBlocks: readonly (readonly FieldKey[])[] = [
  ["provider", "platform", "edition", "hostedControlPlanes", "basis", "headroomPercent"],
  ["mode", "growthPercent", "to", "clustersNumber", "milestones", "profileGrowth", "by", "growthEvents"],
  ["centraliseMetrics", "objectRetentionDays", "rawRetentionDays", "fiveMinuteRetentionDays", "tieredRetention"],
  ["regions", "hybridManagement"],
  ["hosts", "bareMetal", "server"],
  ["currency"]
];

/** The settings that share another setting's form control. For example, `per` is edited in the control for `mode`. */
const editedWith: Partial<Record<FieldKey, FieldKey>> = {
  clustersPercent: "growthPercent",
  per: "mode",
  regionClusters: "regions",
  regionProviders: "regions"
};
const editedElsewhere: readonly FieldKey[] = ["clusters", "machines", ...ownedHardwareKeys];

const forms: Partial<Record<FieldKey, SettingFormDefinition>> = {
  ...nameNumberPairFormsBySetting,
  ...fleetFormsBySetting,
  ...unitPickerFormsBySetting
};
const selects: Partial<Record<FieldKey, ScenarioDropdownDefinition>> = multiSettingDropdownsByField;

/**
 * Help text that overrides a field's default help, where the default describes CLI or URL syntax instead of the form.
 */
const formHelp: Partial<Record<FieldKey, string>> = {
  regions: "Each region's size and provider. The first region also hosts any fleet-wide services, such as Thanos.",
  growthPercent: "Growth in workload clusters. Use a negative rate for a shrinking fleet.",
  currency: "Prices are in USD. To display costs in another currency, select it and enter an exchange rate.",
  residency: "The workload clusters in these regions are never managed from another region."
};

const importButtons = {
  classes: "Import cluster list",
  vmSizes: "Import VM sizes",
  milestones: "Import spreadsheet"
};

/** The contents of the Settings drawer, with the methods that update and focus its inputs. */
export interface SettingsPanel {
  readonly element: HTMLElement;
  /** Brings the inputs up to date with the scenario. */
  readonly show: () => void;
  /** Expands the group that contains a field's input, and focuses the input. */
  readonly focus: (key: FieldKey) => void;
}

interface Setting {
  readonly element: HTMLElement;
  readonly input: ScenarioFieldControl;
  readonly note: HTMLElement;
}

/** Creates the inputs for all scenario settings. By default, it hides those that have no effect on the current plan. */
export function createSettingsPanel(store: ScenarioStore): SettingsPanel {
  const settings = new Map<FieldKey, Setting>();
  /**
   * The settings that the user opened from a link or search result. They stay visible even if they do not affect the
   * plan.
   */
  const requested = new Set<FieldKey>();
  const changed = el("ul", {class: "changes", "aria-label": "Changed settings"});
  const changedTitle = el("summary", "");
  const showsAll = el("input", {type: "checkbox"});
  const showsHelp = el("input", {type: "checkbox"});
  let catalog: Catalog = store.catalog;

  function addSetting(key: FieldKey): HTMLElement {
    const input = createInput(key, (changes) => store.trySet(changes));
    const note = el("small", "note");
    const element = el("div", "setting", input, note);
    settings.set(key, {element, input, note});
    return element;
  }

  function createCollapsedGroup(group: FieldGroup): HTMLElement {
    const keys = listFieldsInGroup(group).filter(
      (key) => !settings.has(key) && !editedWith[key] && !editedElsewhere.includes(key)
    );
    return el("details", "", el("summary", "", group), keys.map(addSetting));
  }

  function show(): void {
    const input = store.value;
    const scenario = completeScenario(input, store.catalog);
    const hasBook =
      listLoadedPriceBooks(catalog)
        .map(({id}) => id)
        .join() === resolvePriceBookIds(input).join();
    const context: ScenarioFormContext = {scenario, input, catalog: hasBook ? catalog : store.catalog};
    const nonDefaultFields = pickNonDefaultFields(input, store.catalog);

    for (const [key, setting] of settings) {
      const reason = explainWhySettingHasNoEffect(key, context);
      const isWanted = showsAll.checked || (key in nonDefaultFields && key in input) || requested.has(key);
      // The RTO replaces this older limit, which is shown only to the scenarios that set it.
      const isRetired = key === "outageMinutes" && scenario.outageMinutes === "none";
      setting.input.show(context);
      setting.note.textContent = reason ? `No effect on this plan. ${reason}` : describeResult(key, scenario);
      setting.element.hidden =
        key === "edition" ? !needsSeparateNkpEditionInput(scenario) : isRetired || (Boolean(reason) && !isWanted);
    }
    for (const section of element.querySelectorAll<HTMLElement>(":scope > details:has(.setting), .block"))
      section.hidden = !section.querySelector(".setting:not([hidden])");

    showChanged(Object.keys(nonDefaultFields) as FieldKey[], context);
    if (!hasBook) loadPrices();
  }

  /** Loads the price book, which provides the cloud regions and the prices that can be overridden. */
  async function loadPrices(): Promise<void> {
    const loaded = await loadCatalogWithPrices(store.catalog, store.value).catch(() => undefined); // the page reports a failure
    if (loaded?.prices?.id !== resolvePriceBookId(store.value) || loaded === catalog) return;
    catalog = loaded;
    show();
  }

  function showChanged(keys: readonly FieldKey[], {scenario}: ScenarioFormContext): void {
    const items = keys.map((key) => {
      const {label} = scenarioFields[key];
      const reset = () => {
        store.set({[key]: undefined}, `Reset to default: ${label}.`);
        changedTitle.focus();
      };
      const remove = Object.assign(createButton("×", reset, "quiet"), {ariaLabel: `Reset ${label}`});
      return el("li", "", `${label}: `, el("b", "", describeSettingValue(key, scenario)), " ", remove);
    });
    changedTitle.textContent = `Changed from the defaults (${keys.length})`;
    changed.replaceChildren(...items);
  }

  function focus(requestedKey: FieldKey): void {
    const key = requestedKey === "edition" ? "platform" : (editedWith[requestedKey] ?? requestedKey);
    requested.add(key);
    show();

    const setting = settings.get(key)?.element;
    setting?.closest("details")?.setAttribute("open", "");
    setting?.scrollIntoView({block: "start"});
    setting?.querySelector<HTMLElement>("input:not([hidden]), select, button")?.focus();
  }

  const blocks = commonBlocks.map((keys) => el("div", "block", keys.map(addSetting)));
  const element = el(
    "div",
    "settings",
    el("div", "common", blocks),
    el("p", "", "Enter existing nodes, servers and hosts under ", createWhatYouHaveLink(), "."),
    fieldGroupNames.map(createCollapsedGroup),
    el("details", "", changedTitle, changed),
    el(
      "p",
      "view-options",
      el("label", "", showsHelp, "Show descriptions"),
      el("label", "", showsAll, "Show settings that have no effect on this plan")
    )
  );
  showsAll.addEventListener("change", show);
  showsHelp.addEventListener("change", () => element.classList.toggle("with-help", showsHelp.checked));
  return {element, show, focus};
}

/** States the fleet that a growth target leads to, or returns "" for other settings. */
function describeResult(key: FieldKey, scenario: Scenario): string {
  const hasTarget = scenario.profileGrowth.length ? key === "profileGrowth" : key === "to";
  const last = hasTarget && projectMonthlyFleets(scenario, new Date().toISOString().slice(0, 10)).at(-1);
  return last ? `Result: ${formatCount(last.clusters, "clusters")}, ${formatCount(last.machines, "machines")}.` : "";
}

function createInput(key: FieldKey, apply: ScenarioChangeHandler): ScenarioFieldControl {
  const select = selects[key];
  if (select) return createScenarioDropdown(select, apply);

  const form = forms[key];
  const editor = form
    ? createMultiValueSettingEditor(form, formHelp[key] ?? scenarioFields[key].help, apply)
    : createScenarioFieldControl(key, apply);
  const canImport = key === "classes" || key === "vmSizes" || key === "milestones";
  return canImport ? addFileImportButton(key, importButtons[key], editor, apply) : editor;
}
