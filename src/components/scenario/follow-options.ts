// Keeps the options working while the plan is edited, and tells the user which of them an edit applies to.

import {listChangedCells} from "../../lib/analyses/compare/sheet/cells.js";
import {confineEdits, listSharedEdits} from "../../lib/analyses/compare/sheet/edit.js";
import {applyOption, getSelected, type Sheet} from "../../lib/analyses/compare/sheet/sheet.js";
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
    if (run) store.notify(say("every option"), true, {label: "Only this option", accept});
    else if (own.length) store.notify(say("this option only"), true);
  });
}
