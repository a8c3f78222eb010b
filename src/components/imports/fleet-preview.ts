// Previews a cluster list as the user's own grid. Each edit changes the reading, and every part is drawn from the
// account that the reading gives.

import {sum} from "d3-array";
import type {Account, OpenItem} from "../../importers/fleet/account.js";
import type {ImportedFleet} from "../../importers/fleet/imported-fleet.js";
import {type Reading, setSheets} from "../../importers/fleet/reading.js";
import type {DecodedSheet} from "../../lib/common/text/files.js";
import {formatCount} from "../../lib/common/text/format.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {createButton} from "../dom.js";
import {renderEncoding} from "./encoding.js";
import {describeGrid, describeUnreadSheet, listShownRows} from "./fleet-grid.js";
import {formatTotals, renderPanel} from "./fleet-panel.js";
import {countRows, renderLayout, renderRowFilter, renderSheetTabs} from "./fleet-settings.js";
import type {FleetView, RowFilter} from "./fleet-view.js";
import {createPreviewFrame, keepFocus} from "./frame.js";
import {createValuesMenu} from "./values-menu.js";

export interface FinishedFleet {
  /** It differs from the first account if the list changes the plan's provider. */
  readonly account: Account;
  readonly fleet: ImportedFleet | undefined;
  readonly notes: readonly string[];
  readonly apply: () => void;
}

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

/** A longer list shows its totals first, and builds its fleet once the user pauses. */
const MAX_PROMPT_ROWS = 2_000;
const PAUSE_MS = 1_000;

/** @throws Error if the file cannot be split into cells */
export function openFleetPreview({fileName, file: opened, edits: recalled, reopen}: FleetPreviewOptions): void {
  const undoButton = createButton("Undo", undo);
  const frame = createPreviewFrame(fileName, "Import", undoButton);
  const values = createValuesMenu(frame.dialog);
  const history: {file: FleetFile; edits: Reading}[] = [];
  let file = opened;
  let edits = recalled;
  let account = file.read(edits);
  let finished: FinishedFleet | undefined;
  /** Why the last edit was refused, or why the fleet is invalid. */
  let [refusal, problem] = ["", ""];
  let sheet = account.grids[0]?.name ?? "";
  let filter: RowFilter = "all";
  let chosen: OpenItem | undefined;
  let finishTimer: ReturnType<typeof setTimeout> | undefined;
  const requestDraw = createDrawScheduler(frame.dialog, draw);

  /** Reads the list again. An edit that makes it unreadable is refused. */
  function change(next: {file: FleetFile; edits: Reading}, isUndo = false): void {
    try {
      account = next.file.read(next.edits);
      if (!isUndo) history.push({file, edits});
      ({file, edits} = next);
      refusal = "";
      planFinish();
    } catch (error) {
      refusal = getErrorMessage(error);
    }
    requestDraw();
  }

  function undo(): void {
    const last = history.pop();
    if (last) change(last, true);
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
      finished = file.finish(account, edits);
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
    const counts = countRows(account);
    if (filter !== "all" && !counts[filter]) filter = "all";
    const view: FleetView = {
      account,
      sheet,
      filter,
      edit: (edit) => change({file, edits: edit(edits)}),
      show(nextSheet, nextFilter) {
        [sheet, filter] = [nextSheet, nextFilter];
        draw();
        frame.grid.reveal(0, -1);
      },
      reveal,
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
      change({file: await reopen(encoding), edits: {...edits, encoding}});

    const redraw = () => {
      frame.show({
        settings: [
          file.sheets && renderSheetTabs(view, file.sheets),
          grid && [renderRowFilter(view, counts), renderLayout(view, grid)],
          file.encoding && renderEncoding(file.encoding, chooseEncoding)
        ],
        panel: renderPanel(view, {finished, problem: refusal || problem || account.problem}),
        status: isBlocked ? describeBlock(account, counts.open) : formatTotals(account.totals),
        apply: isBlocked ? undefined : () => (finished ?? file.finish(account, edits)).apply()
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
  return `Settle ${openRows ? `the ${formatCount(openRows, "open rows")}` : "the open questions"} to import.`;
}

/**
 * Returns a function that redraws soon. A text box reports its change as the user leaves it, so the redraw waits until
 * the focus has moved and the click on the next control has ended.
 */
function createDrawScheduler(dialog: HTMLElement, draw: () => void): () => void {
  let isPressed = false;
  let isDue = false;
  const schedule = () =>
    setTimeout(() => {
      if (!isDue || isPressed) return;
      isDue = false;
      draw();
    });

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
    schedule();
  };
}
