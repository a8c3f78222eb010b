import {type PriceBook, type PriceBookId, priceBooks} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {openPriceBook, priceDoubts} from "../cost/custom-price-book.js";
import {priceBookForm} from "../cost/custom-price-rows.js";
import {changeableIds} from "../cost/pricing.js";
import {memoize} from "../engine/memoize.js";
import type {ListKey} from "../lists/lists.js";
import {quotaProblem} from "../plan/open-quotas.js";
import {spreadProblemIn} from "../risk/marks.js";
import {certainAsData, type Uncertainty} from "../risk/parameters.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {type GrowthFile, parseGrowthFile, parseScenarioFile} from "../scenario/file.js";
import {VERSION, withOwnBook} from "../scenario/legacy-defaults.js";
import {formatAmounts} from "../scenario/parse.js";
import {bookOfScenario, completeScenario, scenarioProblem} from "../scenario/scenario.js";
import {firstTen, formatList} from "../text/format.js";
import {errorMessage} from "../text/parse.js";
import {type Command, flagName} from "./arguments.js";
import type {Files} from "./files.js";

export type Call = Awaited<ReturnType<typeof callOf>>;

/** A command with what it reads. Each function throws an Error with one line that names the flag or file. */
export async function callOf(typed: Command, catalog: Catalog, files: Files) {
  const growth = await readGrowthFile(typed.growth, files);
  const command = {...typed, input: await typedInput(typed, growth.input, files)};
  const say = memoize(files.say); // plans side by side open the same file
  const book = memoize((id: PriceBookId) => openBook(id, command, {...files, say}));
  return {
    command,
    catalog,
    files,
    today: command.today ?? files.today,
    book,
    /** Those of --cluster, the oldest first. */
    looks: command.cluster ? (await import("./cluster.js")).looksIn(command.cluster, files) : [],
    withPrices: async (input: ScenarioInput) => ({...catalog, prices: await book(bookOfScenario(input))}),
    withFlags(saved: ScenarioInput): ScenarioInput {
      const merged = {...growth.defaults, ...saved, ...command.input};
      const input = command.input.prices ? withOwnBook(merged) : merged;
      const problem = scenarioProblem(input);
      if (problem) throw new Error(`${flagName(problem.field, command)} ${problem.message}`);
      return input;
    },
    /** Typed into a flag, a price that no book has is a slip. Links and files keep theirs, which may be of another book. */
    async rejectUnknownPrice({prices}: ScenarioInput, only?: PriceBookId): Promise<void> {
      if (!prices) return;
      const books = await Promise.all(
        only ? [book(only)] : priceBooks.map((id) => book(id).catch(() => files.book(id)))
      );
      const unknown = Object.keys(prices).find((id) => !books.some((one) => changeableIds(one).has(id)));
      if (unknown === undefined) return;
      const of = only ? `the ${only} price book` : "a price book";
      throw new Error(
        `--prices must use price IDs from ${of}, got ${JSON.stringify(unknown)}. To find an ID, download the price book from the Cost page and see its id column`
      );
    }
  };
}

/** @throws Error with one line that names the flag, the file and what is wrong with it */
export async function reading<T>(flagAndFile: string, read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw new Error(`${flagAndFile}: ${errorMessage(error).replaceAll("\n", "; ")}`);
  }
}

/** What --cluster finds, then the file of --scenario, then the flags. */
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

export async function pricedScenario(call: Call): Promise<{input: ScenarioInput; catalog: Catalog}> {
  const input = await scenarioOf(call);
  return {input, catalog: await call.withPrices(input)};
}

export async function savedScenario(call: Call): Promise<ScenarioInput> {
  const {scenario} = call.command;
  return scenario === undefined ? {} : readScenario(scenario, `--scenario ${scenario}`, call);
}

export async function readScenario(file: string, called: string, {catalog, files}: Call): Promise<ScenarioInput> {
  const {input, readings = []} = await reading(called, () => parseScenarioFile(files.read(file), catalog));
  for (const {note, written} of readings)
    files.say(`${called}: ${note}. To use the other interpretation, add ${written} to the file.`);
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

/** The fields that flags set, also by the files that they name. Milestones count unless something names another mode. */
async function typedInput(command: Command, saved: ScenarioInput, files: Files): Promise<ScenarioInput> {
  const {input, lists = {}, step} = command;
  const typed = {...input, ...(typeof step === "number" && {purchaseMonths: step})};
  for (const [key, file] of Object.entries(lists) as [ListKey, string][]) {
    const [called, {openList}] = [`${flagName(key, command)} ${file}`, await import("../lists/lists.js")];
    const read = await reading(called, () => openList(key, (form) => files.table(file, form), files.operations));
    for (const note of read.notes) files.say(`${called}: ${note}`);
    Object.assign(typed, read.input);
  }
  const withMode = (set: ScenarioInput): ScenarioInput => (set.milestones?.length ? {mode: "milestones", ...set} : set);
  return {...withMode(saved), ...withMode(typed)};
}

/** Headroom's book or the user's own over it. Prices that are far off are questioned until somebody confirms them. */
async function openBook(id: PriceBookId, command: Command, files: Files): Promise<PriceBook> {
  const {book: file, input, confirmPrices: confirmed = []} = command;
  const shipped = await files.book(id);
  const flag = flagName("book", command);
  const book =
    file === undefined ? shipped : await reading(`${flag} ${file}`, () => ownBook(flag, file, shipped, files));
  if (confirmed.includes("all") || (book === shipped && !input.prices)) return book;
  const doubts = [...priceDoubts(book, input.prices ?? {}, shipped)].flatMap(([price, doubt]) =>
    confirmed.includes(price) ? [] : `${doubt}. If the price is correct, add --confirm-prices ${price}`
  );
  for (const doubt of firstTen(doubts)) files.say(doubt);
  return book;
}

async function ownBook(flag: string, file: string, shipped: PriceBook, files: Files): Promise<PriceBook> {
  const {table, say} = files;
  const {text, notes} = await table(file, priceBookForm);
  const quote = (await import("../lists/quote.js")).readQuote(text, shipped, files.operations);
  const prices = quote && formatAmounts(quote.prices);
  if (quote)
    throw new Error(
      quote.lines.join("\n") +
        (prices && ` --prices ${prices}. If these prices are correct, use that flag instead of ${flag}.`)
    );
  const {book, unread} = openPriceBook(text, shipped, {name: file});
  const columns = formatList(unread.map((column) => JSON.stringify(column)));
  for (const note of notes) say(`${flag} ${file}: ${note}`);
  if (columns) say(`${flag} ${file}: ignored unknown ${unread.length === 1 ? "column" : "columns"} ${columns}`);
  return book;
}

/** @throws Error with one line that names a figure that is marked as uncertain and is none of `parameters` */
export function uncertaintyOf(command: Command, parameters: Parameters<typeof spreadProblemIn>[2]): Uncertainty {
  const {uncertain: marks = {}, draws = certainAsData.draws, seed = certainAsData.seed} = command;
  for (const [id, spread] of Object.entries(marks)) {
    const problem = spreadProblemIn(id, spread, parameters);
    if (problem) throw new Error(`--uncertain ${id} ${problem}`);
  }
  return {marks, draws, seed};
}
