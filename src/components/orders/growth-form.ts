// Builds the inputs for the fleet's growth, which show only the fields of the chosen growth model.

import {scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {fleetFormsBySetting} from "../../lib/inputs/scenario/forms/fleet-forms.js";
import {explainWhySettingHasNoEffect} from "../../lib/inputs/scenario/forms/relevance.js";
import {unitPickerFormsBySetting} from "../../lib/inputs/scenario/forms/unit-forms.js";
import {el} from "../dom.js";
import {createScenarioDropdown, createScenarioFieldControl} from "../inputs.js";
import {addFileImportButton} from "../lists.js";
import {multiSettingDropdownsByField} from "../settings/combined-selects.js";
import {createMultiValueSettingEditor} from "../settings/form-editor.js";
import {followScenario} from "./follow-scenario.js";

const forms = {...unitPickerFormsBySetting, ...fleetFormsBySetting};

export async function createGrowthForm(): Promise<HTMLElement> {
  const {apply, subscribe} = await followScenario();
  const createEditor = (key: keyof typeof forms) =>
    createMultiValueSettingEditor(forms[key], scenarioFields[key].help, apply);

  const controls = [
    ["mode", createScenarioDropdown(multiSettingDropdownsByField.mode, apply)],
    ["growthPercent", createEditor("growthPercent")],
    ["to", createScenarioFieldControl("to", apply)],
    ["clustersNumber", createEditor("clustersNumber")],
    ["milestones", addFileImportButton("milestones", "Import spreadsheet", createEditor("milestones"), apply)],
    ["profileGrowth", createEditor("profileGrowth")],
    ["by", createScenarioFieldControl("by", apply)],
    ["growthEvents", createEditor("growthEvents")]
  ] as const;

  subscribe((context) => {
    for (const [key, control] of controls) {
      control.hidden = Boolean(explainWhySettingHasNoEffect(key, context));
      control.show(context);
    }
  });
  const head = el("div", "section-head", el("h2", "", "Growth"));
  return el(
    "div",
    "order-forms",
    head,
    controls.map(([, control]) => control)
  );
}
