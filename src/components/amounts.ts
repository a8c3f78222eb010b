import {html} from "htl";
import type {PriceBook} from "../lib/catalog/price-books.js";
import type {PriceTableEntry} from "../lib/cost/custom-price-book.js";
import {parseDistribution} from "../lib/risk/overrides.js";
import type {NamedAmounts} from "../lib/scenario/field-kinds.js";
import {fields, type ScenarioInput} from "../lib/scenario/fields.js";
import {getAmountBounds, validateFieldValue} from "../lib/scenario/parse.js";
import {formatExact, roundToThreeDigits} from "../lib/text/format.js";
import {parseLocalizedNumber} from "../lib/text/numbers.js";
import {getErrorMessage} from "../lib/text/parse.js";
import {fileButton, fileName, readBytes, save, TABLE_FILES} from "./files.js";
import {setParameter} from "./kept.js";
import {listTables} from "./lists.js";
import {priceBook} from "./prices.js";
import {change} from "./scenario.js";
import {deleteBook, saveBook} from "./storage.js";

interface AmountOptions {
  readonly unit: string;
  readonly placeholder?: string;
  /** Why a number is asked about before it counts; undefined where it may well be meant. */
  readonly doubt?: (value: number) => string | undefined;
}

/** A box for one amount of the scenario: a price, a cost of one's own, or a quota. An empty box takes it back. */
export function amountBox(
  input: ScenarioInput,
  key: "prices" | "licences" | "ownCosts" | "oneTimeCosts" | "quota",
  id: string,
  label: string,
  {unit, placeholder = "none", doubt}: AmountOptions
): HTMLElement {
  const known: NamedAmounts = input[key] ?? {};
  const message = html`<small class="message" role="alert"></small>`;
  const box = html<HTMLInputElement>`<input type="text" inputmode="decimal" autocomplete="off" aria-label=${label} placeholder=${placeholder} value=${known[id] ?? ""}>`;
  const use = (value: number | undefined) => {
    const {[id]: _, ...others} = known;
    const next: NamedAmounts = value === undefined ? others : {...others, [id]: value};
    const checked = validateFieldValue(fields[key], next);
    if ("problem" in checked) report(`${label} ${checked.problem}.`);
    else change({[key]: Object.keys(next).length ? next : undefined});
  };
  const report = (...words: (string | HTMLElement)[]) => {
    message.replaceChildren(...words);
    box.ariaInvalid = String(words.length > 0);
  };
  box.addEventListener("change", () => {
    report();
    if (box.value.trim() === "") return use(undefined);
    const {min, max, percent} = getAmountBounds(fields[key], id);
    const read = parseLocalizedNumber(box.value, {min, max, percent, unit});
    if ("problem" in read) return report(`${label} ${read.problem}.`);
    const question = doubt?.(read.value);
    if (!question) return use(read.value);
    report(`${question}. `, html`<button type="button" onclick=${() => use(read.value)}>Use ${read.value}</button>`);
  });
  return html`<span class="amount">${box}${message}</span>`;
}

/** A figure of the plan that is not sure, and between what it lies. */
interface Unsure {
  readonly parameter: string;
  readonly label: string;
  readonly from: number;
  readonly to: number;
}

/** A box for how sure a figure is, written as in links: "0.9~1~1.2", or one number. An empty box takes it back. */
export function spreadBox({parameter, label, from, to}: Unsure, used: () => void): HTMLElement {
  const name = `u.${parameter}`;
  const set = new URLSearchParams(location.search).get(name) ?? "";
  const box = html<HTMLInputElement>`<input type="text" size="16" aria-label=${label} placeholder=${`${roundToThreeDigits(from)}~${roundToThreeDigits(to)}`} value=${set}>`;
  box.addEventListener("change", () => {
    const text = box.value.trim();
    const read = text ? parseDistribution(text, parameter) : {};
    box.setCustomValidity("problem" in read ? `${label} ${read.problem}.` : "");
    if (!box.reportValidity()) return;
    setParameter(name, text);
    used();
  });
  return box;
}

/** The price book in use as a file, and one of one's own in its place, which stays in this browser. */
export function ownPriceBook({ownBook, prices}: ScenarioInput, book: PriceBook): HTMLElement {
  const said = html`<div class="message" role="alert"></div>`;
  const report = (...lines: (string | HTMLElement)[]) =>
    said.replaceChildren(...lines.map((line) => html`<p>${line}</p>`));
  const take = async () => {
    const {formatPriceBook} = await import("../lib/cost/custom-price-book.js");
    save(fileName("prices", {name: book.own || book.id, clusters: 0}, "csv"), formatPriceBook(book), "text/csv");
  };
  const forget = () => {
    deleteBook(ownBook ?? "");
    change({ownBook: undefined}, `Removed ${ownBook}.`);
  };
  const offer = (name: string, quote: {lines: readonly string[]; prices: NamedAmounts}) => {
    const offered = Object.entries(quote.prices).map(([id, amount]) => `${id}: ${formatExact(amount)}`);
    const use = () =>
      change({priceBook: "onprem", prices: {...prices, ...quote.prices}}, `Using the server from ${name}.`);
    const button = html<HTMLElement>`<button type="button" onclick=${use}>Use this server</button>`;
    report(
      `${name} ${quote.lines[0]}:`,
      ...quote.lines.slice(1),
      ...offered,
      "No prices were changed.",
      offered.length ? button : ""
    );
  };
  const open = async (chosen: File) => {
    try {
      const name = chosen.name.replace(/\p{Cc}/gu, "").slice(0, fields.ownBook.most);
      const [
        {loadCustomPriceBook: openPriceBook, findSuspiciousPrices: priceDoubts},
        {priceBookTableFormat: priceBookForm},
        {decodeTableFile: fileTable},
        {parseVendorQuote: readQuote},
        shipped
      ] = await Promise.all([
        import("../lib/cost/custom-price-book.js"),
        import("../lib/cost/custom-price-rows.js"),
        import("../lib/text/table-file.js"),
        import("../lib/lists/quote.js"),
        priceBook(book.id)
      ]);
      const {text, notes} = await fileTable(await readBytes(chosen), priceBookForm);
      const quote = readQuote(text, shipped, await listTables());
      if (quote) return offer(name, quote);
      const {book: read, unread} = openPriceBook(text, shipped, {name});
      const use = () => {
        saveBook(name, text);
        const left = unread.length ? [`ignored unknown columns: ${unread.join(", ")}`] : [];
        change({ownBook: name}, `Using prices from ${[name, ...notes, ...left].join("; ")}.`);
      };
      const doubts = [...priceDoubts(read, {}, shipped).values()];
      if (!doubts.length) return use();
      const confirm = html<HTMLElement>`<button type="button" onclick=${use}>Use ${name}</button>`;
      report(
        ...doubts.slice(0, 10).map((doubt) => `${doubt}.`),
        "No prices were changed. If these values are correct, confirm to use them.",
        confirm
      );
    } catch (error) {
      report(...`${chosen.name}: ${getErrorMessage(error)}`.split("\n"), "No prices were changed.");
    }
  };
  return html`<div><div class="row"><button type="button" onclick=${take}>Download price book (CSV)</button>
    ${fileButton("Import a price book", "Price book file", open, TABLE_FILES)}
    ${ownBook ? html`<button type="button" onclick=${forget}>Remove ${ownBook}</button>` : ""}</div>${said}</div>`;
}

/** What a row of the price book is called. */
export const priceName = ({what, where}: PriceTableEntry) => [what, where].filter(Boolean).join(", ");
