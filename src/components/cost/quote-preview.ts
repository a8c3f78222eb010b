// Previews a vendor's quote, and applies its server price once the user accepts it.

import {detectInventoryFormatAndColumns, type InventoryImportLookupTables} from "../../importers/list.js";
import {parseVendorQuote} from "../../importers/quote.js";
import type {DecodedTableText} from "../../lib/common/text/files.js";
import {formatUpToTenDecimals, formatUsd} from "../../lib/common/text/format.js";
import type {PriceBook} from "../../lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {openImportPreview} from "../import-preview.js";
import {changeScenario} from "../page-scenario.js";

/** Opens a dialog that previews a vendor's server quote, and lets the user apply its prices to the scenario. */
export function openVendorQuoteImportPreview(
  fileName: string,
  {text, notes}: DecodedTableText,
  scenario: ScenarioInput,
  book: PriceBook,
  tables: InventoryImportLookupTables
): void {
  openImportPreview({
    fileName,
    list: "quote",
    applyLabel: "Use this server",
    inspect: (columns) => detectInventoryFormatAndColumns(text, "quote", tables, {columns}).layout,
    read(columns) {
      const quote = parseVendorQuote(text, book, tables, {columns, scenario});
      if (!quote)
        throw new Error(
          'a price book requires an "id" column. To import a quote, map its description and unit price columns'
        );

      const summary = {layout: quote.layout, notes: [...notes, ...quote.notes]};
      const serverUsd = quote.prices["onprem/server-usd"];
      if (serverUsd === undefined) return {...summary, totals: "No server found in this quote"};

      const overrides = Object.entries(quote.prices).map(
        ([id, value]) => `sets ${id} to ${formatUpToTenDecimals(value)}`
      );
      const prices = {...scenario.prices, ...quote.prices};
      return {
        ...summary,
        totals: `${formatUsd(serverUsd)} per server, including separately listed components`,
        notes: [...summary.notes, ...overrides],
        apply: () => changeScenario({priceBook: "onprem", prices}, `Using the server from ${fileName}.`)
      };
    }
  });
}
