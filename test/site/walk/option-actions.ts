// Defines the steps that add, select, edit and remove options, and checks the sheet against the plan.

import type {Locator} from "playwright-core";
import {MAX_OPTIONS} from "../../../src/lib/analyses/compare/comparison.js";
import type {Sheet} from "../../../src/lib/analyses/compare/sheet/sheet.js";
import {applyOption} from "../../../src/lib/analyses/compare/sheet/sheet.js";
import {parseSheet} from "../../../src/lib/analyses/compare/sheet/stored.js";
import {parseScenarioQuery} from "../../../src/lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../../../src/lib/inputs/scenario/scale-tiers.js";
import {listRedesigns} from "../../sheet/architecture.js";
import {catalog} from "../../support/library.js";
import {TODAY} from "../clock.js";
import {computeTco, keepAsOption, openOptionsDialog, readColumns} from "../sheet.js";
import {type Action, changePage} from "./action.js";
import type {Meeting} from "./meeting.js";
import {hasNoPlan, readParameters, type Screen} from "./screen.js";

interface ListedOption {
  readonly input: ReturnType<typeof applyOption>["input"];
  readonly isSelected: boolean;
  readonly applies: boolean;
}

function readDocument(screen: Screen): {input: ListedOption["input"]; sheet: Sheet | undefined} {
  const parameters = readParameters(screen);
  const input = parameters.size ? parseScenarioQuery(String(parameters), catalog).input : initialExampleScenario;
  const text = parameters.get("d.sheet");
  return {input, sheet: text ? parseSheet(text, input, {catalog, today: TODAY, books: []}).sheet : undefined};
}

/** These steps travel through the history, rename a hub, or take an option's own settings back. */
const unjudged = ["undo", "redo", "back", "forward", "rename-region", "edit-option"];
/** These can name the layout, the place or the hardware of the selected option. */
const redesigns = ["layout", "hardware", "provider", "method", "lock", "hubs", "map-hub"];

/** Checks that a step left the hubs, the failover, the place and the prices of the user's other options alone. */
export function checkOtherOptions(meeting: Meeting, step: string): void {
  const [before, after] = [meeting.before, meeting.now].map((screen) => readDocument(screen).sheet);
  if (!before || !after || unjudged.includes(step)) return;

  const named = step === "reset" ? before.baseline : redesigns.includes(step) ? before.selected : undefined;
  meeting.report("options", listRedesigns(before, after, named).join("; "));
}

/** Lists the options in a screen's address, in the order of the dialog. A plan without options is the only one. */
function listOptions(screen: Screen): ListedOption[] {
  const {input, sheet} = readDocument(screen);
  if (!sheet) return [{input, isSelected: true, applies: true}];

  return sheet.options.map((option) => {
    const applied = applyOption(sheet, option);
    const isSelected = option.id === sheet.selected;
    return {input: isSelected ? input : applied.input, isSelected, applies: !applied.problem};
  });
}

const hasRoomForOption = ({now}: Meeting): boolean => listOptions(now).length < MAX_OPTIONS;

/** Lists the positions, from 1, of the options that pass a test. It is empty until there are several options. */
function listPositions({now}: Meeting, isWanted: (option: ListedOption) => boolean = () => true): number[] {
  const options = listOptions(now);
  return options.length > 1 ? options.flatMap((option, index) => (isWanted(option) ? index + 1 : [])) : [];
}

async function clickOption({page}: Meeting, position: string, verb: "Use" | "Edit"): Promise<void> {
  const dialog = await openOptionsDialog(page);
  const rows = dialog.getByRole("list", {name: "Your options"}).getByRole("listitem");
  await rows
    .nth(Number(position) - 1)
    .getByRole("button", {name: new RegExp(`^${verb} `)})
    .click();
}

async function openEditor(meeting: Meeting, position: string): Promise<Locator> {
  await clickOption(meeting, position, "Edit");
  const dialog = meeting.page.getByRole("dialog", {name: "Edit option"});
  await dialog.waitFor();
  return dialog;
}

async function checkCount(meeting: Meeting, added: number): Promise<void> {
  const [before = 0, now] = [meeting.before, await meeting.lookAtTop()].map((screen) => listOptions(screen).length);
  meeting.report("options", now !== before + added && `${before} options became ${now}`);
}

export const optionActions: Readonly<Record<string, Action>> = {
  "add-option": {
    weight: 4,
    async list(meeting) {
      if (!hasRoomForOption(meeting)) return [];

      const dialog = await openOptionsDialog(meeting.page);
      await dialog.locator("[data-pending]").first().waitFor({state: "detached"});
      const labels = await meeting.listEnabled('.option-dialog [aria-label^="Add "]');
      await dialog.getByRole("button", {name: "Close"}).click();
      return labels.map((label) => label.replace(/^Add /, ""));
    },
    async run(meeting, title) {
      const dialog = await openOptionsDialog(meeting.page);
      await dialog.getByRole("button", {name: `Add ${title}`, exact: true}).click();
      await checkCount(meeting, 1);
    },
    keepsFigures: true
  },
  "keep-option": {
    weight: 2,
    async list(meeting) {
      if (!meeting.now.whatIf || !hasRoomForOption(meeting)) return [];

      // Selecting another option is a what-if too, but leaves nothing to keep.
      const dialog = await openOptionsDialog(meeting.page);
      const count = await dialog.getByRole("button", {name: "Keep as option"}).count();
      await dialog.getByRole("button", {name: "Close"}).click();
      return count ? [""] : [];
    },
    run: ({page, steps}) => keepAsOption(page, `What-if ${steps.length}`),
    keepsFigures: true
  },
  "use-option": {
    weight: 6,
    list: (meeting) => listPositions(meeting, ({isSelected, applies}) => applies && !isSelected),
    async run(meeting, position) {
      const [old] = listPositions(meeting, ({isSelected}) => isSelected);
      await clickOption(meeting, position, "Use");
      meeting.reverse = () => clickOption(meeting, String(old), "Use");
      await checkCount(meeting, 0);
    }
  },
  "rename-option": {
    weight: 2,
    list: (meeting) => listPositions(meeting),
    async run(meeting, position) {
      const dialog = await openEditor(meeting, position);
      const name = `Choice ${meeting.steps.length}`;
      await dialog.getByRole("textbox", {name: "Name"}).fill(name);
      await dialog.getByRole("button", {name: "Done"}).click();
      const stored = readParameters(await meeting.lookAtTop()).get("d.sheet");
      meeting.report("options", !stored?.includes(name) && `the address has no option named ${name}`);
    },
    keepsFigures: true
  },
  /** Takes back the first thing that an option changes. */
  "edit-option": {
    weight: 1.5,
    list: (meeting) => listPositions(meeting),
    async run(meeting, position) {
      const dialog = await openEditor(meeting, position);
      const change = dialog.getByRole("button", {name: /^Take back/}).first();
      if (await change.count()) await change.click();
      await dialog.getByRole("button", {name: "Done"}).click();
      await checkCount(meeting, 0);
    }
  },
  "remove-option": {
    weight: 2,
    // The last option that applies cannot be removed.
    list: (meeting) =>
      listPositions(
        meeting,
        ({isSelected}) => !isSelected || listPositions(meeting, ({applies}) => applies).length > 1
      ),
    async run(meeting, position) {
      await (await openEditor(meeting, position)).getByRole("button", {name: "Remove option"}).click();
      await checkCount(meeting, -1);
    },
    setsBaseline: true
  }
};

/** Checks that the memo's sheet selects the plan on screen, and that each option costs what a new plan would. */
export async function checkSheet(meeting: Meeting): Promise<void> {
  if (meeting.title !== "Decision memo") await changePage(meeting.page, "Decision memo");
  meeting.now = await meeting.lookAtTop();
  if (hasNoPlan(meeting.now)) return;

  const columns = await readColumns(meeting.page);
  const names = columns.map(({name}) => name);
  meeting.report("sheet", new Set(names).size < names.length && `a name is repeated in ${names.join(", ")}`);

  const selected = columns.filter(({isSelected}) => isSelected).map(({tco}) => Number(tco.replace(/\D/g, "")));
  const {tco} = meeting.now.figures;
  meeting.report("sheet", String(selected) !== String(tco) && `the TCO is ${tco}, but the sheet selects ${selected}`);

  // An option that does not apply or cannot be built has no TCO.
  const options = listOptions(meeting.now);
  const expected = await Promise.all(options.map(({input, applies}) => (applies ? computeTco(input) : "")));
  const shown = columns.filter(({isOption, isSelected}) => isOption || isSelected);
  meeting.report("sheet", shown.length !== options.length && `${options.length} options have ${shown.length} columns`);
  for (const column of shown.filter((each) => each.tco)) {
    const index = expected.indexOf(column.tco);
    meeting.report(
      "sheet",
      index < 0 && `${column.name} costs ${column.tco}, but new plans cost ${expected.join(", ")}`
    );
    if (index >= 0) expected.splice(index, 1);
  }
}
