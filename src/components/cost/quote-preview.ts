// Previews a vendor's quote, and applies its server price once the user accepts it.

import {html} from "htl";
import {
  getPurchaseSettings,
  type PricedServer,
  parseVendorQuote,
  toPriceOverrides
} from "../../importers/quotes/quote.js";
import {detectInventoryFormatAndColumns} from "../../importers/table/list.js";
import type {InventoryImportLookupTables} from "../../importers/table/messages.js";
import {type Currency, getDisplayCurrency, USD} from "../../lib/common/text/currency.js";
import type {DecodedTableText} from "../../lib/common/text/files.js";
import type {PriceBook} from "../../lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {getInputUnit, nameCurrency} from "../../lib/inputs/scenario/input-units.js";
import {MAX_SERVER_USD, serverPartRanges} from "../../lib/inputs/scenario/server-spec.js";
import {openColumnPreview} from "../imports/column-preview.js";
import {changeScenario} from "../page-scenario.js";

/** Opens a dialog that previews a vendor's server quote, and lets the user apply its prices to the scenario. */
export function openVendorQuoteImportPreview(
  fileName: string,
  {text, notes}: DecodedTableText,
  scenario: ScenarioInput,
  book: PriceBook,
  tables: InventoryImportLookupTables
): void {
  openColumnPreview({
    fileName,
    list: "quote",
    applyLabel: "Use this server",
    inspect: ({columns}) => detectInventoryFormatAndColumns(text, "quote", tables, {columns}),
    read({columns}) {
      const quote = parseVendorQuote(text, book, tables, {columns, scenario});
      if (!quote) throw new Error("is not a quote without its description and unit price columns");

      const {form, readServer} = createServerForm(quote.server, getDisplayCurrency(scenario));
      const apply = () => {
        const prices = {...scenario.prices, ...toPriceOverrides(readServer())};
        changeScenario(
          {priceBook: "onprem", prices, ...getPurchaseSettings(scenario)},
          `Using the server from ${fileName}.`
        );
      };
      return {totals: quote.summary, form, layout: quote.layout, notes: [...quote.notes, ...notes], apply};
    }
  });
}

const serverFields = [
  {key: "usd", label: "Price (USD)", min: 1, max: MAX_SERVER_USD, step: "any"},
  {key: "cores", label: "Cores", ...serverPartRanges.cores, step: "1"},
  {key: "memoryGiB", label: "RAM (GiB)", ...serverPartRanges.memoryGiB, step: "1"},
  {key: "diskTB", label: "SSD (TB)", ...serverPartRanges.diskTB, step: "any"}
] as const;

/** Creates the inputs in which the user corrects the proposed server, or enters one if the quote is ambiguous. */
function createServerForm(server: PricedServer | undefined, currency: Currency) {
  const fields = serverFields.map(({key, label, min, max, step}) => {
    const {toShown, toStored} = getInputUnit(key === "usd" ? USD.code : "", currency);
    const input = html<HTMLInputElement>`<input type="number" required min=${toShown(min)} max=${toShown(max)} step=${step} value=${server ? toShown(server[key]) : ""}>`;
    return {key, label: nameCurrency(label, currency), input, read: () => toStored(input.valueAsNumber, server?.[key])};
  });
  const form = html<HTMLFormElement>`<form class="quoted-server">
    <p>${server ? "Check" : "Enter"} the values for one server.</p>
    ${fields.map(({label, input}) => html`<label>${label}${input}</label>`)}</form>`;
  const readServer = () =>
    Object.fromEntries(fields.map(({key, read}) => [key, read()])) as Record<keyof PricedServer, number>;
  return {form, readServer};
}
