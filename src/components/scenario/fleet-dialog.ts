// Opens the Plan your fleet dialog, which replaces an example with the user's own plan, or edits that plan. It loads on demand.

import {findFleetControllerLayout} from "../../lib/analyses/bom/switches.js";
import {fleetKeys, isSameCell, toCells} from "../../lib/analyses/compare/sheet/cells.js";
import {applyChanges} from "../../lib/analyses/designs/candidates/settings.js";
import {formatCount} from "../../lib/common/text/format.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {resetHardware} from "../../lib/inputs/scenario/chosen-hardware.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {ScenarioChanges} from "../../lib/inputs/scenario/forms/form.js";
import {createNewPlanInput} from "../../lib/inputs/scenario/forms/new-plan.js";
import {applyScenarioPreset, exampleFleets, scaleTierPresets} from "../../lib/inputs/scenario/scale-tiers.js";
import {completeScenario, resolvePriceBookId} from "../../lib/inputs/scenario/scenario.js";
import {createDialog, showDialog} from "../dialog.js";
import {createButton, el} from "../dom.js";
import {getWhatYouHaveUrl} from "../orders/link.js";
import {loadLocator} from "../places.js";
import {listChangedKeys} from "../state/kept-values.js";
import {loadPricesAndComputePlan, openOtherPlan, type PlanRenderContext} from "../state/live-plan.js";
import {ScenarioStore} from "../state/store.js";
import {createFleetQuestions} from "./fleet-questions.js";
import {describeSharedEffect} from "./follow-options.js";
import {findExample} from "./own-plan.js";
import {formatPlanLine} from "./plan-line.js";

const FORM_ID = "fleet-questions";

/** Imports a cluster list into the dialog that is open. */
let importList: ((file: File) => void) | undefined;

/** Asks the opening questions. The page keeps its plan until the user confirms the answers. */
export function openFleetDialog(page: ScenarioStore, list?: File): void {
  const current = document.querySelector(".fleet-dialog");
  if (current) {
    if (list) importList?.(list);
    return;
  }

  const {catalog} = page;
  const answers = new ScenarioStore(catalog, {});
  const isExample = findExample(page) !== undefined;
  answers.replace(isExample ? createNewPlanInput(page.value, page.baseline) : page.value);
  const opened = answers.value;
  let isRunning = false;

  const result = el("p", {class: "result", role: "status"});
  const confirm = el("button", {type: "submit", class: "primary", form: FORM_ID}, "Show my plan");
  const cancel = createButton("Cancel", () => dialog.close());
  const {questions, importFile} = createFleetQuestions(
    (changes) => answers.trySet(changes),
    (value) => {
      isRunning = value;
      confirm.textContent = isRunning ? "Enter what you have" : "Show my plan";
    }
  );
  const form = el("form", {id: FORM_ID}, questions);
  const presets = renderPresets(page, () => dialog.close());
  const dialog = createDialog("Plan your fleet", [form, presets], {
    className: "fleet-dialog",
    actions: [result, cancel, confirm]
  });

  async function show(): Promise<void> {
    const input = answers.value;
    const scenario = completeScenario(input, catalog);
    for (const question of questions) question.show({scenario, input, catalog});

    result.ariaBusy = "true";
    const text = await planAnswers(input, catalog).then(
      formatPlanLine,
      (error: unknown) => `The plan could not be calculated: ${getErrorMessage(error)}.`
    );
    if (input !== answers.value) return;
    result.textContent = text;
    result.ariaBusy = null;
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    confirm.focus(); // The box that is being edited applies its text.
    const invalid = form.querySelector<HTMLElement>('.question:not([hidden]) [aria-invalid="true"]');
    if (invalid) {
      invalid.focus();
      return;
    }

    // The page reports a plan that cannot be calculated.
    const settle = (given: ScenarioInput) =>
      planAnswers(given, catalog).then(
        ({input}) => input,
        () => given
      );
    const [input, before] = await Promise.all([settle(answers.value), isExample ? {} : settle(opened)]);
    if (!dialog.open) return;
    dialog.close();
    if (isExample) page.replace(input, "Replaced the example with your fleet.", {baseline: input});
    else updatePlan(page, before, input);
    if (isRunning) location.assign(getWhatYouHaveUrl());
    else focusHeading();
  }

  form.addEventListener("submit", submit);
  // Leaving a box can add or remove its error, which would move these buttons in the middle of a click.
  for (const button of [cancel, confirm]) button.addEventListener("mousedown", (event) => event.preventDefault());
  // The page's shortcuts, such as Undo, would change the plan behind the dialog.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  answers.on("change", show);
  // The page reports a gazetteer that cannot be loaded.
  answers.on(
    "settle",
    () =>
      answers.needsLocator &&
      loadLocator(catalog).then(
        (locator) => answers.useLocator(locator),
        () => {}
      )
  );
  show();

  showDialog(dialog);
  form.querySelector("input")?.select();
  importList = importFile;
  if (list) importFile(list);
}

/** Applies the answers that changed to the plan and to its baseline, so that a what-if stays one. */
function updatePlan(page: ScenarioStore, before: ScenarioInput, after: ScenarioInput): void {
  const changes: ScenarioChanges = Object.fromEntries(listChangedKeys(before, after).map((key) => [key, after[key]]));
  if (!Object.keys(changes).length) return;

  // The counts, the rows and the regions are valid only together, and the dialog showed them all.
  const isNewFleet = !isSameCell("fleet", toCells(before), toCells(after));
  const fleet = isNewFleet && Object.fromEntries(fleetKeys.map((key) => [key, after[key]]));
  const {sheet} = page;
  const problem = page.answer({...changes, ...fleet}, undefined, "Updated your plan.");
  const effect = sheet && page.sheet && describeSharedEffect(sheet, page.sheet);
  if (problem || effect) page.notify(problem || `Updated your plan. ${effect}`, !problem);
}

/** Renders a button for each preset. The user's own plan stays as the baseline, and keeps its prices and provider. */
function renderPresets(page: ScenarioStore, close: () => void): HTMLElement {
  const buttons = scaleTierPresets.map((preset) => {
    const {id, label, input} = preset;
    const button = createButton(label, () => {
      const next = {
        ...applyScenarioPreset(page.value, preset),
        ...resetHardware(completeScenario(page.value, page.catalog))
      };
      const message = `Loaded the ${label} example fleet.`;
      close();
      // An example stays on its platform.
      const examples = page.example?.input.platform ? exampleFleets : scaleTierPresets;
      const example = page.example && examples.find((other) => other.id === id);
      if (example) page.replace(next, message, {baseline: example.input});
      else openOtherPlan(page, next, message);
    });
    return Object.assign(button, {title: formatCount(input.clusters, "clusters")});
  });
  return el(
    "div",
    {class: "row presets", role: "group", "aria-label": "Examples"},
    el("span", "soft", "Or open an example fleet"),
    buttons
  );
}

/** Plans the answers, without those that a later answer made moot, and with the layout that the fleet controller needs. */
async function planAnswers(answers: ScenarioInput, catalog: Catalog): Promise<PlanRenderContext> {
  const {managedControlPlane, centraliseMetrics, survive, regions = []} = answers;
  const moot = [
    ...(resolvePriceBookId(answers) === "onprem" ? [] : ["hosts", "bareMetal", "ownHosts"]),
    ...(answers.hosts === "new" ? ["ownHosts"] : []),
    ...(managedControlPlane ? ["etcdNodes"] : []),
    ...(centraliseMetrics ? [] : ["objectRetentionDays"]),
    ...(survive === "region" && regions.length < 2 ? ["survive"] : [])
  ];
  const input: ScenarioInput = Object.fromEntries(Object.entries(answers).filter(([key]) => !moot.includes(key)));
  const live = await loadPricesAndComputePlan(catalog, input);
  const layout = input.fleetController && findFleetControllerLayout(live.bomPlan);
  return layout ? loadPricesAndComputePlan(catalog, applyChanges(input, layout.changes)) : live;
}

/** Moves the focus to the page's answer, because the button that opened the dialog is gone. */
function focusHeading(): void {
  const heading = document.querySelector("h1");
  heading?.setAttribute("tabindex", "-1");
  heading?.focus();
}
