// Resolves a command's inputs. It merges snapshots, scenario files and flags into one scenario, and loads price books.

import {type PriceBook, type PriceBookId, priceBooks} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {openPriceBook, priceDoubts} from "../cost/custom-price-book.js";
import {priceBookForm} from "../cost/custom-price-rows.js";
import {changeableIds} from "../cost/pricing.js";
import {memoize} from "../engine/memoize.js";
import type {ListKey} from "../lists/lists.js";
import type {Look} from "../operations/health-check/looks.js";
import {quotaProblem} from "../plan/open-quotas.js";
import {spreadProblemIn} from "../risk/marks.js";
import {certainAsData, type Parameter, type Uncertainty} from "../risk/parameters.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {type GrowthFile, parseGrowthFile, parseScenarioFile} from "../scenario/file.js";
import {VERSION, withOwnBook} from "../scenario/legacy-defaults.js";
import {formatAmounts} from "../scenario/parse.js";
import {bookOfScenario, completeScenario, scenarioProblem} from "../scenario/scenario.js";
import {firstTen, formatList} from "../text/format.js";
import {errorMessage} from "../text/parse.js";
import {type Command, flagName} from "./arguments.js";
import type {Files} from "./files.js";

/**
 * Every command handler receives this context, which holds the parsed command line and access to its inputs.
 * Its functions throw an Error with a one-line message that names the invalid flag or file.
 */
export interface Call {
  /** The command's `input` includes the settings from --growth and from list files. */
  readonly command: Command;
  readonly catalog: Catalog;
  readonly files: Files;
  /** Planning starts from this ISO date, which is --today or else the current date. */
  readonly today: string;
  /** Loads a price book, with any custom prices from --price-file applied. */
  readonly book: (id: PriceBookId) => Promise<PriceBook>;
  /** These are the usage snapshots that --cluster names, oldest first. */
  readonly looks: readonly Look[];
  /** Returns the catalog together with the price book that a scenario uses. */
  readonly withPrices: (input: ScenarioInput) => Promise<Catalog>;
  /** Applies the flags over a saved scenario, and validates the result. */
  readonly withFlags: (saved: ScenarioInput) => ScenarioInput;
  /**
   * Throws if --prices names an ID that is not in the given price book, or by default in any price book. An unknown ID
   * in a flag is a typo, whereas links and files can legitimately contain prices for another book.
   */
  readonly rejectUnknownPrice: (input: ScenarioInput, bookId?: PriceBookId) => Promise<void>;
}

/** Reads the growth file, list files and usage snapshots that a command names, and returns the command's context. */
export async function callOf(parsedCommand: Command, catalog: Catalog, files: Files): Promise<Call> {
  const growth = await readGrowthFile(parsedCommand.growth, files);
  const command = {...parsedCommand, input: await readFlagInput(parsedCommand, growth.input, files)};

  // Compared plans can open the same price file, so print each warning only once.
  const say = memoize(files.say);
  const book = memoize((id: PriceBookId) => loadBook(id, command, {...files, say}));

  return {
    command,
    catalog,
    files,
    today: command.today ?? files.today,
    book,
    looks: command.cluster ? (await import("./cluster.js")).looksIn(command.cluster, files) : [],
    withPrices: async (input: ScenarioInput) => ({...catalog, prices: await book(bookOfScenario(input))}),
    withFlags(saved: ScenarioInput): ScenarioInput {
      const merged = {...growth.defaults, ...saved, ...command.input};
      const input = command.input.prices ? withOwnBook(merged) : merged;
      const problem = scenarioProblem(input);
      if (problem) throw new Error(`${flagName(problem.field, command)} ${problem.message}`);
      return input;
    },
    async rejectUnknownPrice({prices}: ScenarioInput, bookId?: PriceBookId): Promise<void> {
      if (!prices) return;
      const books = await Promise.all(
        bookId ? [book(bookId)] : priceBooks.map((id) => book(id).catch(() => files.book(id)))
      );
      const unknown = Object.keys(prices).find((id) => !books.some((candidate) => changeableIds(candidate).has(id)));
      if (unknown === undefined) return;
      const bookName = bookId ? `the ${bookId} price book` : "a price book";
      throw new Error(
        `--prices must use price IDs from ${bookName}, got ${JSON.stringify(unknown)}. To find an ID, download the price book from the Cost page and see its id column`
      );
    }
  };
}

/** Runs `read`, and rethrows any error as a single line that starts with the flag and file name. */
export async function reading<T>(flagAndFile: string, read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw new Error(`${flagAndFile}: ${errorMessage(error).replaceAll("\n", "; ")}`);
  }
}

/** Returns the scenario to plan. Flags override the --scenario file, which overrides the --cluster snapshots. */
export async function scenarioOf(call: Call): Promise<ScenarioInput> {
  const {looks, command} = call;
  const saved = await savedScenario(call);
  const input = looks.length
    ? (await import("./cluster.js")).runningScenario(looks, saved, call)
    : call.withFlags(saved);

  await call.rejectUnknownPrice(command.input, bookOfScenario(input));
  const {quota = {}, quotaEach = {}} = command.input;
  const problem = quotaProblem({...completeScenario(input, call.catalog), quota, quotaEach}, call.catalog, true);
  if (problem) throw new Error(`${flagName(problem.field, command)} ${problem.message}`);
  return input;
}

/** Returns the scenario to plan, and the catalog with that scenario's price book loaded. */
export async function pricedScenario(call: Call): Promise<{input: ScenarioInput; catalog: Catalog}> {
  const input = await scenarioOf(call);
  return {input, catalog: await call.withPrices(input)};
}

/** Reads the file that --scenario names, or returns an empty scenario if that flag is not set. */
export async function savedScenario(call: Call): Promise<ScenarioInput> {
  const {scenario} = call.command;
  return scenario === undefined ? {} : readScenario(scenario, `--scenario ${scenario}`, call);
}

/** Reads a scenario file, and warns about values that are ambiguous. `label` identifies the file in messages. */
export async function readScenario(file: string, label: string, {catalog, files}: Call): Promise<ScenarioInput> {
  const {input, readings = []} = await reading(label, () => parseScenarioFile(files.read(file), catalog));
  for (const {note, written} of readings)
    files.say(`${label}: ${note}. To use the other interpretation, add ${written} to the file.`);
  return input;
}

async function readGrowthFile(file: string | undefined, files: Files): Promise<GrowthFile> {
  if (file === undefined) return {input: {}, defaults: {}};
  const growth = await reading(`--growth ${file}`, () => parseGrowthFile(files.read(file)));
  if (Object.keys(growth.defaults).length)
    files.say(
      `--growth ${file}: using the defaults of an earlier version. To use the current defaults, set "version": ${VERSION} in the file.`
    );
  return growth;
}

/** Returns the settings from flags and list files, applied over `saved`. Milestones imply the milestones mode. */
async function readFlagInput(command: Command, saved: ScenarioInput, files: Files): Promise<ScenarioInput> {
  const {input, lists = {}, step} = command;
  const flagInput = {...input, ...(typeof step === "number" && {purchaseMonths: step})};

  for (const [key, file] of Object.entries(lists) as [ListKey, string][]) {
    const label = `${flagName(key, command)} ${file}`;
    const {openList} = await import("../lists/lists.js");
    const list = await reading(label, () => openList(key, (form) => files.table(file, form), files.operations));
    for (const note of list.notes) files.say(`${label}: ${note}`);
    Object.assign(flagInput, list.input);
  }

  const withMode = (settings: ScenarioInput): ScenarioInput =>
    settings.milestones?.length ? {mode: "milestones", ...settings} : settings;
  return {...withMode(saved), ...withMode(flagInput)};
}

/** Loads a built-in price book and applies --price-file. Warns about implausible prices unless they are confirmed. */
async function loadBook(id: PriceBookId, command: Command, files: Files): Promise<PriceBook> {
  const {book: file, input, confirmPrices: confirmed = []} = command;
  const builtIn = await files.book(id);
  const flag = flagName("book", command);
  const book =
    file === undefined ? builtIn : await reading(`${flag} ${file}`, () => readCustomBook(flag, file, builtIn, files));
  if (confirmed.includes("all") || (book === builtIn && !input.prices)) return book;

  const warnings = [...priceDoubts(book, input.prices ?? {}, builtIn)].flatMap(([price, warning]) =>
    confirmed.includes(price) ? [] : `${warning}. If the price is correct, add --confirm-prices ${price}`
  );
  for (const warning of firstTen(warnings)) files.say(warning);
  return book;
}

/**
 * Reads a custom price book.
 * If the file is a vendor quote instead, the error suggests the equivalent --prices flag.
 */
async function readCustomBook(flag: string, file: string, builtIn: PriceBook, files: Files): Promise<PriceBook> {
  const {table, say} = files;
  const {text, notes} = await table(file, priceBookForm);

  const quote = (await import("../lists/quote.js")).readQuote(text, builtIn, files.operations);
  const prices = quote && formatAmounts(quote.prices);
  if (quote)
    throw new Error(
      quote.lines.join("\n") +
        (prices && ` --prices ${prices}. If these prices are correct, use that flag instead of ${flag}.`)
    );

  const {book, unread: ignoredColumns} = openPriceBook(text, builtIn, {name: file});
  const columns = formatList(ignoredColumns.map((column) => JSON.stringify(column)));
  for (const note of notes) say(`${flag} ${file}: ${note}`);
  if (columns) say(`${flag} ${file}: ignored unknown ${ignoredColumns.length === 1 ? "column" : "columns"} ${columns}`);
  return book;
}

/**
 * Returns the simulation settings from --uncertain, --draws and --seed.
 *
 * @throws Error if --uncertain names an unknown parameter or gives an invalid range for it.
 */
export function uncertaintyOf(command: Command, parameters: readonly Parameter[]): Uncertainty {
  const {uncertain: marks = {}, draws = certainAsData.draws, seed = certainAsData.seed} = command;
  for (const [id, distribution] of Object.entries(marks)) {
    const problem = spreadProblemIn(id, distribution, parameters);
    if (problem) throw new Error(`--uncertain ${id} ${problem}`);
  }
  return {marks, draws, seed};
}
