// Previews a cluster list as the user's own grid. Each edit changes the reading, and every part is drawn from the
// account that the reading gives.

import {sum} from "d3-array";
import type {Account, OpenItem} from "../../importers/fleet/account.js";

import {type Reading, setSheets} from "../../importers/fleet/reading.js";
import type {DecodedSheet} from "../../lib/common/text/files.js";
import {formatCount} from "../../lib/common/text/format.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {createButton} from "../dom.js";
import {renderEncoding} from "./encoding.js";
import {describeGrid, describeUnreadSheet, listShownRows, nameFieldMenu} from "./fleet-grid.js";
import {formatTotals, renderPanel} from "./fleet-panel.js";
import {countRows, renderLayout, renderRowFilter, renderSheetTabs} from "./fleet-settings.js";
import type {FinishedFleet, FleetView, RowFilter} from "./fleet-view.js";
import {createPreviewFrame, keepFocus} from "./frame.js";
import {isQuestion} from "./open-items.js";
import {createValuesMenu} from "./values-menu.js";

export interface FleetFile {
  readonly sheets?: readonly DecodedSheet[] | undefined;
  /** The encoding in which the file was opened, if it is not Unicode. */
  readonly encoding?: string | undefined;
  readonly read: (edits: Reading) => Account;
  /** @throws Error if anything is open, or the fleet is invalid */
  readonly finish: (account: Account, edits: Reading) => FinishedFleet;
}

export interface FleetPreviewOptions {
  readonly fileName: string;
  readonly file: FleetFile;
  readonly edits: Reading;
  readonly reopen: (encoding: string) => Promise<FleetFile>;
}

interface Choices {
  readonly file: FleetFile;
  readonly edits: Reading;
}

/** A longer list shows its totals first, and builds its fleet once the user pauses. */
const MAX_PROMPT_ROWS = 2_000;
const PAUSE_MS = 2_000;

/** @throws Error if the file cannot be split into cells */
export function openFleetPreview({fileName, file: opened, edits: recalled, reopen}: FleetPreviewOptions): void {
  const undoButton = createButton("Undo", undo);
  const frame = createPreviewFrame(fileName, "Import", undoButton);
  const values = createValuesMenu(frame.dialog);
  const history: Choices[] = [];
  let choices: Choices = {file: opened, edits: recalled};
  /** The choices of the account, which trails them until the next redraw. */
  let accounted = choices;
  let account = opened.read(recalled);
  let finished: FinishedFleet | undefined;
  /** Why the last edit was refused, or why the fleet is invalid. */
  let [refusal, problem] = ["", ""];
  let sheet = account.grids[0]?.name ?? "";
  let filter: RowFilter = "all";
  let chosen: OpenItem | undefined;
  let finishTimer: ReturnType<typeof setTimeout> | undefined;
  const requestDraw = createDrawScheduler(frame.dialog, draw);

  function change(next: Choices): void {
    history.push(choices);
    choices = next;
    requestDraw();
  }

  function undo(): void {
    choices = history.pop() ?? choices;
    requestDraw();
  }

  /** Reads the list again if it was edited. Edits that make it unreadable are taken back. */
  function updateAccount(): void {
    if (accounted === choices) return;
    try {
      account = choices.file.read(choices.edits);
      accounted = choices;
      refusal = "";
      planFinish();
    } catch (error) {
      refusal = getErrorMessage(error);
      history.length = Math.max(0, history.lastIndexOf(accounted));
      choices = accounted;
    }
  }

  function apply(): void {
    updateAccount();
    (finished ?? accounted.file.finish(account, accounted.edits)).apply();
  }

  function planFinish(): void {
    clearTimeout(finishTimer);
    finished = undefined;
    problem = "";
    if (account.problem || account.open.length) return;

    if (sum(account.grids, ({rows}) => rows.length) <= MAX_PROMPT_ROWS) finish();
    else
      finishTimer = setTimeout(() => {
        finish();
        requestDraw();
      }, PAUSE_MS);
  }

  function finish(): void {
    try {
      finished = accounted.file.finish(account, accounted.edits);
      account = finished.account;
    } catch (error) {
      problem = getErrorMessage(error);
    }
  }

  function reveal(item: OpenItem): void {
    const isOpenFor = ({result}: Account["grids"][number]["rows"][number]) =>
      result.state === "open" && result.item === item;
    const grid = account.grids.find(({rows}) => rows.some(isOpenFor));
    if (!grid) return;
    sheet = grid.name;
    if (filter !== "open") filter = "all";
    draw();

    const row = listShownRows(grid, filter).findIndex(isOpenFor);
    const column = grid.columns.findIndex(({heading}) => item.headings.includes(heading));
    frame.grid.reveal(row, column);
    frame.grid.focus();
  }

  function draw(): void {
    updateAccount();
    const {file} = choices;
    const counts = countRows(account);
    if (filter !== "all" && !counts[filter]) filter = "all";
    const view: FleetView = {
      account,
      sheet,
      filter,
      edit: (edit) => change({file, edits: edit(choices.edits)}),
      show(nextSheet, nextFilter) {
        [sheet, filter] = [nextSheet, nextFilter];
        draw();
        frame.grid.reveal(0, -1);
      },
      reveal,
      revealColumn(heading) {
        const menus = [...frame.grid.element.querySelectorAll("select")];
        menus.find(({ariaLabel}) => ariaLabel === nameFieldMenu(heading))?.focus({focusVisible: true});
      },
      chosen,
      answer(item) {
        chosen = item;
        draw();
        frame.dialog.querySelector<HTMLElement>(".import-answer.chosen > *")?.focus({focusVisible: true});
      },
      openValues: (grid, heading, anchor, row) => values.open(view, {sheet: grid.name, heading, row}, anchor)
    };
    const grid = account.grids.find(({name}) => name === sheet) ?? (file.sheets ? undefined : account.grids[0]);
    const isBlocked = Boolean(problem || account.problem || account.open.length);
    const chooseEncoding = async (encoding: string) =>
      change({file: await reopen(encoding), edits: {...choices.edits, encoding}});

    const redraw = () => {
      frame.show({
        settings: [
          file.sheets && renderSheetTabs(view, file.sheets),
          grid && [renderRowFilter(view, counts), renderLayout(view, grid)],
          file.encoding && renderEncoding(file.encoding, chooseEncoding)
        ],
        panel: renderPanel(view, {finished, problem: refusal || problem || account.problem}),
        status: isBlocked ? describeBlock(account, counts.open) : formatTotals(account.totals),
        apply: isBlocked ? undefined : apply
      });
      frame.grid.show(grid ? describeGrid(view, grid) : describeUnreadSheet(() => file.read(setSheets({}, [sheet]))));
      values.show(view);
      undoButton.ariaDisabled = String(!history.length);
    };
    keepFocus(frame.dialog, redraw, () =>
      frame.dialog.querySelector(".import-answer :is(input, button), .primary:enabled")
    );
  }

  frame.dialog.addEventListener("keydown", (event) => {
    const isTyping = event.target instanceof HTMLInputElement && event.target.type !== "checkbox";
    if ((event.ctrlKey || event.metaKey) && event.key === "z" && !isTyping) undo();
  });
  frame.dialog.addEventListener("close", () => clearTimeout(finishTimer));
  planFinish();
  draw();
  frame.open();
}

function describeBlock({open}: Account, openRows: number): string {
  if (!open.length) return "The list cannot be imported as it is read now.";
  const questions = open.filter(isQuestion).length;
  if (questions) return `Answer ${formatCount(questions, "questions")} to import.`;
  return `Settle ${formatCount(openRows, "open rows")} to import.`;
}

/**
 * Returns a function that redraws soon. A text box reports its change as the user leaves it, so the redraw waits until
 * the focus has moved and the click on the next control has ended.
 */
function createDrawScheduler(dialog: HTMLElement, draw: () => void): () => void {
  let isPressed = false;
  let isDue = false;
  const drawIfDue = () => {
    if (!isDue || isPressed) return;
    isDue = false;
    draw();
    dialog.classList.remove("outdated");
  };
  // A long list takes a while to read, so the browser first paints the control that changed.
  const schedule = () => requestAnimationFrame(() => setTimeout(drawIfDue));

  // The list of a select takes the release of its own press.
  dialog.addEventListener("pointerdown", ({target}) => {
    isPressed = !(target as Element).closest("select");
  });
  for (const type of ["pointerup", "pointercancel", "pointerleave", "keydown"])
    dialog.addEventListener(type, () => {
      isPressed = false;
      schedule();
    });
  return () => {
    isDue = true;
    dialog.classList.add("outdated");
    schedule();
  };
}
