// Loads the price book of a command, with the user's price file, and warns about implausible prices.

import type {InventoryImportOptions} from "../importers/table/list.js";
import {getDisplayCurrency} from "../lib/common/text/currency.js";
import type {DecodedTableText} from "../lib/common/text/files.js";
import {formatList, truncateErrorMessageList} from "../lib/common/text/format.js";
import type {PriceBook, PriceBookId} from "../lib/inputs/catalog/price-books.js";
import {convertLocalPrices} from "../lib/inputs/scenario/local-prices.js";
import {formatNameNumberPairs} from "../lib/inputs/scenario/parse.js";
import {loadCustomPriceBook} from "../lib/model/cost/custom-price-book.js";
import {describeSuspiciousQuote, findSuspiciousPrices} from "../lib/model/cost/price-table.js";
import {listFlags} from "../lib/outputs/flags-to-add.js";
import {formatFlagName, type ParsedCommand} from "./arguments.js";
import type {CliEnvironment} from "./environment.js";
import {readWithErrorPrefix} from "./error-prefix.js";
import type {CliInvocation} from "./invocation.js";

/**
 * Loads a built-in price book and applies --price-file. Warns about implausible prices not listed in --confirm-prices.
 */
export async function loadBook(
  id: PriceBookId,
  command: ParsedCommand,
  {readPriceFile, importOptions}: Pick<CliInvocation, "readPriceFile"> & {importOptions: InventoryImportOptions},
  files: CliEnvironment
): Promise<PriceBook> {
  const {book: file, input, confirmPrices: confirmed = []} = command;
  const builtIn = await files.book(id);
  const flag = formatFlagName("book");
  const book =
    file === undefined
      ? builtIn
      : await readWithErrorPrefix(`${flag} ${file}`, async () =>
          readCustomBook(flag, file, await readPriceFile(), builtIn, importOptions, files)
        );
  if (confirmed.includes("all") || (book === builtIn && !input.prices && !input.server)) return book;

  const suspicious = new Map(findSuspiciousPrices(book, input.prices ?? {}, builtIn));
  const quote = describeSuspiciousQuote(convertLocalPrices(input).server ?? [], builtIn, getDisplayCurrency(input));
  if (quote) suspicious.set("server", quote);

  const warnings = [...suspicious].flatMap(([price, warning]) =>
    confirmed.includes(price) ? [] : `${warning}. If the price is correct, add --confirm-prices ${price}`
  );
  for (const warning of truncateErrorMessageList(warnings)) files.log(warning);
  return book;
}

/**
 * Reads the user's price book from a file. If the file is a hardware vendor's price quote instead, throws an error that
 * suggests the equivalent --prices flag.
 */
async function readCustomBook(
  flag: string,
  file: string,
  {text, notes}: DecodedTableText,
  builtIn: PriceBook,
  options: InventoryImportOptions,
  files: CliEnvironment
): Promise<PriceBook> {
  const {log} = files;
  const {getPurchaseSettings, parseVendorQuote, serverPriceIds, toPriceOverrides} = await import(
    "../importers/quotes/quote.js"
  );
  const {describeInventoryFormatAndColumns} = await import("../importers/table/list.js");

  const quote = parseVendorQuote(text, builtIn, files.loadOperationsTables(), options);
  if (quote) {
    log(quote.summary);
    for (const line of [...quote.notes, ...describeInventoryFormatAndColumns(quote.layout), ...notes])
      log(`${flag} ${file}: ${line}`);

    const {usd, cores, memoryGiB, diskTB} = serverPriceIds;
    const purchase = listFlags(getPurchaseSettings(options.scenario ?? {}), options.scenario ?? {})
      .map((added) => ` ${added}`)
      .join("");
    throw new Error(
      quote.server
        ? `to plan with the proposed server, replace ${flag} with --prices ${formatNameNumberPairs(toPriceOverrides(quote.server))}${purchase}`
        : `enter the price, cores, RAM and SSD of one server: replace ${flag} with --prices ${usd}:USD,${cores}:CORES,${memoryGiB}:GIB,${diskTB}:TB${purchase}`
    );
  }

  const {book, ignoredColumns} = loadCustomPriceBook(text, builtIn, {name: file});
  const columns = formatList(ignoredColumns.map((column) => JSON.stringify(column)));
  for (const note of notes) log(`${flag} ${file}: ${note}`);
  if (columns) log(`${flag} ${file}: ignored unknown ${ignoredColumns.length === 1 ? "column" : "columns"} ${columns}`);
  return book;
}
