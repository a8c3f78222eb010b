// Defines the steps that move between pages, or act on the baseline and the undo history.

import {chooseFromFileMenu} from "../browser.js";
import {type Action, changePage, clickButton} from "./action.js";

const STATE_BUTTON = ".plan-state button:not(.what-if)";
const titles = ["Overview", "BOM", "Cost", "Orders", "Layouts", "IOPS and network", "Decision memo"];

const travel = (direction: "Back" | "Forward"): Action => ({
  list: async ({page}) => ((await page.evaluate(`navigation.canGo${direction}`)) ? [""] : []),
  run: ({page}) => page[`go${direction}`](),
  navigates: true
});

export const documentActions: Readonly<Record<string, Action>> = {
  pin: {weight: 2, ...clickButton(STATE_BUTTON, "Pin"), keepsFigures: true, setsBaseline: true},
  reset: {weight: 0.5, ...clickButton(STATE_BUTTON, "Reset")},
  undo: {...clickButton(STATE_BUTTON, "Undo"), skipsUndo: true, setsBaseline: true},
  redo: {
    weight: 8,
    list: ({steps}) => (steps.at(-1) === "undo" ? [""] : []),
    run: ({page}) => chooseFromFileMenu(page, "Redo"),
    setsBaseline: true
  },
  page: {
    list: (meeting) => titles.filter((title) => title !== meeting.title),
    run: ({page}, title) => changePage(page, title),
    navigates: true
  },
  back: {weight: 1.5, ...travel("Back")},
  forward: {weight: 6, ...travel("Forward")},
  reload: {weight: 0.7, run: ({page}) => page.reload(), navigates: true}
};
