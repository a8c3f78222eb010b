// Keeps the options working while the plan is edited, and tells the user which of them an edit applies to.

import {isSameCell, listChangedCells, toCells} from "../../lib/analyses/compare/sheet/cells.js";
import {confineEdits, listSharedEdits} from "../../lib/analyses/compare/sheet/edit.js";
import type {SheetOption} from "../../lib/analyses/compare/sheet/sheet.js";
import {applyOption, findOption, getSelected, type Sheet} from "../../lib/analyses/compare/sheet/sheet.js";
import {formatList, upperFirst} from "../../lib/common/text/format.js";
import type {PriceBook, PriceBookId} from "../../lib/inputs/catalog/price-books.js";
import {resolvePriceBookId} from "../../lib/inputs/scenario/scenario.js";
import type {ScenarioStore} from "../state/store.js";

export function followOptions(store: ScenarioStore, fetchPriceBook: (id: PriceBookId) => Promise<PriceBook>): void {
  const loadBooks = () => {
    const {sheet} = store;
    const ids = new Set(sheet?.options.map((option) => resolvePriceBookId(applyOption(sheet, option).input)));
    // The sheet reports a price book that cannot be loaded.
    Promise.all([...ids].map((id) => fetchPriceBook(id))).then(
      (books) => store.usePriceBooks(books),
      () => {}
    );
  };
  store.on("commit", loadBooks);
  loadBooks();

  /** A run of edits to the same shared choices, such as the digits of a number, with the sheet on either side. */
  let run: {readonly before: Sheet; readonly after: Sheet; readonly cells: string} | undefined;

  store.on("filed", (previous, message) => {
    const {sheet} = store;
    if (!sheet || sheet.options.length < 2) return;
    if (sheet.selected !== previous.selected) {
      run = undefined;
      const name = getSelected(previous).name || "The option that you were using";
      store.notify(`${message} ${name} keeps its design, so you are now using another option.`.trim(), true);
      return;
    }

    const effect = describeSharedEffect(previous, sheet);
    if (effect) {
      run = undefined;
      store.notify(`${message} ${effect}`.trim(), true);
      return;
    }

    // A text box applies its value again when it is left.
    const own = listChangedCells(getSelected(previous).changes, getSelected(sheet).changes);
    const isRepeat = !own.length && !listChangedCells(previous.shared, sheet.shared).length;
    const last = run?.after === previous ? run : undefined;
    const cells = isRepeat ? last?.cells : listSharedEdits(previous, sheet).join();
    const before = last && last.cells === cells ? last.before : previous;
    run = cells ? {before, after: sheet, cells} : undefined;

    const say = (scope: string) => `${message} The change applies to ${scope}.`.trim();
    const accept = () => {
      if (store.sheet === sheet)
        store.setSheet(confineEdits(before, sheet, store.sheetContext), "The change applies to this option only.");
    };
    const getCells = (state: Sheet, id: number) => toCells(applyOption(state, findOption(state, id)).input);
    const reached = sheet.options.filter(({id}) => listChangedCells(getCells(before, id), getCells(sheet, id)).length);
    if (run && reached.length > 1) {
      const scope =
        reached.length < sheet.options.length ? `${reached.length} of ${sheet.options.length} options` : "every option";
      store.notify(say(scope), true, {label: "Only this option", accept});
    } else if (reached.length === 1 && (run || own.length)) store.notify(say("this option only"), true);
  });
}

/** Says what an edit of the fleet did to the other options, if the plan on screen does not show it. It can be "". */
export function describeSharedEffect(before: Sheet, after: Sheet): string {
  const applied = ({id}: SheetOption) => findOption(before, id) && !applyOption(before, findOption(before, id)).problem;
  const broken = after.options.filter((option) => applied(option) && applyOption(after, option).problem);
  const names = formatList(broken.map(({name}) => name || "another option"));
  if (broken.length) return `${upperFirst(names)} no longer ${broken.length > 1 ? "apply" : "applies"} to this fleet.`;

  const isMoved = after.options.length > 1 && !isSameCell("provider", before.shared, after.shared);
  return isMoved ? "The workload clusters' provider is the same in every option, so all prices can change." : "";
}
