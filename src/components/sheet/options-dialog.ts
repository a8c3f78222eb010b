// Builds the dialog that lists the document's options, and offers others to add.

import {addCopy} from "../../lib/analyses/compare/sheet/migrate.js";
import {applyOption, findOption, findUnsurvived, getSelected} from "../../lib/analyses/compare/sheet/sheet.js";
import {convertDollarAmountsInText, formatUsdInCurrency, getDisplayCurrency} from "../../lib/common/text/currency.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {describeScenarioChanges} from "../../lib/inputs/scenario/describe-changes.js";
import {MAX_SAVED_NAME_LENGTH} from "../../lib/inputs/scenario/file-kinds.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {hasPrice} from "../../lib/outputs/layouts.js";
import {createDialog, showDialog} from "../dialog.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {loadOptionNames} from "../state/option-names.js";
import {
  getPlanBeforeWhatIf,
  getSheet,
  keepWhatIfAsOption,
  resolveVariant,
  storeAddition,
  useVariant,
  type Variant,
  withSuggestions
} from "../state/options.js";
import {openCopy} from "../state/saved-copies.js";
import type {ScenarioStore} from "../state/store.js";
import {deleteStoredScenario, listStoredScenarios} from "../state/stored-scenarios.js";
import {ask} from "../workers/ask.js";
import {createNameBox, onEnter, showOptionEditor} from "./edit-dialog.js";
import {askForLayouts} from "./layout-columns.js";
import {loadHostingTable} from "./place-columns.js";

const CHANNEL = "add-option";

/** A variant of the plan on screen that the dialog offers. */
interface Offer extends Pick<Variant, "changes" | "name"> {
  readonly title: string;
  readonly note: string;
  /** The TCO in USD, or `undefined` if it does not work. */
  readonly tco: number | undefined;
}

/**
 * @param shown the suggested layouts that are on screen. They become options with the one that is added, because
 * another fleet size could otherwise replace a design that the user is comparing.
 */
export function showOptionsDialog(store: ScenarioStore, shown: readonly Variant[] = []): void {
  store.settle();
  const {catalog, value} = store;
  const currency = getDisplayCurrency(value);
  const close = () => dialog.close();
  const compared = withSuggestions(store, shown);

  function renderOffer({title, note, tco, ...variant}: Offer): HTMLElement {
    const resolve = () => resolveVariant(store, {optionId: compared.selected, ...variant}, compared);
    const isAdded = findOption(compared, resolve().option.id) !== undefined;
    const add = () => {
      close();
      storeAddition(store, resolve().sheet, `Added ${title}.`);
    };
    const price = el("span", "number", tco === undefined ? "" : formatUsdInCurrency(tco, currency));
    const action = isAdded ? el("small", "", "Added") : tco !== undefined && createRowButton("Add", title, add);
    return renderRow(title, convertDollarAmountsInText(note, currency), price, action);
  }

  const sections = [
    store.sheet && renderSection("Your options", listOwnOptions(store, close)),
    renderWhatIf(store, close),
    renderSection(
      "Another layout",
      listLayouts(store).then((offers) => offers.map(renderOffer))
    ),
    renderSection(
      "Another place",
      listPlaces(store).then((offers) => offers.map(renderOffer))
    ),
    renderSection(
      "Another sizing",
      listSizings(store).then((offers) => offers.map(renderOffer))
    ),
    renderSection("Saved in this browser", Promise.resolve(listStored(store, close)))
  ];
  const label = formatTcoLabel(completeScenario(value, catalog).horizon);
  const lead = el(
    "p",
    "footnote",
    `Each is the plan on screen with one change, and follows your fleet and your prices. Amounts are the ${label}.`
  );
  const dialog = createDialog("Add option", el("div", "", lead, sections), {className: "option-dialog"});
  showDialog(dialog);
}

const renderRow = (title: string, note: string, ...rest: ElementChild[]): HTMLElement =>
  el("li", "", el("span", "", el("b", "", title), el("small", "", note)), rest);

const createRowButton = (verb: string, name: string, onClick: () => void): HTMLElement =>
  Object.assign(createButton(verb, onClick), {ariaLabel: `${verb} ${name}`});

/** Renders a heading at once, and its rows when they arrive. It disappears if there are none. */
function renderSection(title: string, rows: Promise<readonly HTMLElement[]>): HTMLElement {
  const list = el("ul", {class: "rows", "aria-label": title}, el("li", "", el("small", "", "Calculating…")));
  const section = el("section", {"data-pending": ""}, el("h3", "", title), list);
  rows
    .then(
      (items) => (items.length ? list.replaceChildren(...items) : section.remove()),
      (error: unknown) =>
        list.replaceChildren(el("li", "warning", `These could not be calculated: ${getErrorMessage(error)}.`))
    )
    .finally(() => section.removeAttribute("data-pending"));
  return section;
}

async function listOwnOptions(store: ScenarioStore, close: () => void): Promise<HTMLElement[]> {
  const sheet = getSheet(store);
  const names = await loadOptionNames(store, sheet, CHANNEL);
  return sheet.options.map((option, index) => {
    const name = names[index] ?? "";
    const {problem} = applyOption(sheet, option);
    const act = (action: () => void) => () => {
      close();
      action();
    };
    const use = act(() => useVariant(store, {optionId: option.id}, `Now using ${name}.`));
    const edit = createRowButton(
      "Edit",
      name,
      act(() => showOptionEditor(store, option.id, name))
    );
    const isSelected = option.id === sheet.selected;
    return renderRow(
      name,
      problem,
      edit,
      isSelected ? el("small", "", "This plan") : !problem && createRowButton("Use", name, use)
    );
  });
}

function renderWhatIf(store: ScenarioStore, close: () => void): ElementChild {
  const changes = store.differsFromBaseline
    ? describeScenarioChanges(getPlanBeforeWhatIf(store), store.value, store.catalog)
    : [];
  if (!changes.length) return "";

  const suggested = (changes.length > 1 ? "What-if" : (changes[0] ?? "")).slice(0, MAX_SAVED_NAME_LENGTH);
  const box = createNameBox(suggested);
  const keep = () => {
    close();
    keepWhatIfAsOption(store, box.value.replace(/\s+/g, " ").trim() || suggested);
  };
  onEnter(box, keep);
  const row = el(
    "div",
    "row",
    el("label", "option-name", "Name", box),
    createButton("Keep as option", keep, "primary")
  );
  return el("section", "", el("h3", "", "The current what-if"), el("p", "", `${changes.join("; ")}.`), row);
}

async function listLayouts(store: ScenarioStore): Promise<Offer[]> {
  const sheet = getSheet(store);
  // The failure that only the plan on screen is sized for is no requirement.
  const isRequired = (sheet.shared.survive ?? undefined) === store.value.survive || findUnsurvived(sheet) !== undefined;
  const {rows} = await askForLayouts(sheet, getSelected(sheet), {args: ["all"], channel: CHANNEL, isDisposable: true});
  return rows
    .filter(({isCurrent}) => !isCurrent)
    .map((row) => ({
      title: row.name,
      note: [row.description, (row.keepsLevel || isRequired) && row.problem].filter(Boolean).join(". "),
      tco: hasPrice(row) ? row.offer.design.tco : undefined,
      changes: row.changes
    }));
}

async function listPlaces(store: ScenarioStore): Promise<Offer[]> {
  const {rows} = await loadHostingTable(store, CHANNEL);
  return rows
    .filter(({option}) => !option.isCurrent)
    .map(({title, option: {design, changes, unpriced}}) => ({
      title,
      note: design.fault || (unpriced ? "Some items have no price" : ""),
      tco: design.fault ? undefined : design.tco,
      changes
    }));
}

async function listSizings({value, catalog}: ScenarioStore): Promise<Offer[]> {
  const {basis, lockHardware} = completeScenario(value, catalog);
  if (lockHardware) return [];

  const [name, note, changes] =
    basis === "guide"
      ? (["Calculated sizing", "Sized for the estimated load", {basis: "demand"}] as const)
      : (["NKP guide's sizing", "The node sizes of the unofficial NKP scaling guide", {basis: "guide"}] as const);
  const cost = await ask("hosting", {...value, ...changes}, {channel: `${CHANNEL}-sizing`, isDisposable: true});
  return [
    {
      title: name,
      name,
      note: cost?.design.fault || note,
      tco: cost?.design.fault ? undefined : cost?.design.tco,
      changes
    }
  ];
}

/** Lists the plans that releases up to 0.9.0 left in browser storage. */
function listStored(store: ScenarioStore, close: () => void): HTMLElement[] {
  return listStoredScenarios(store.catalog).map((scenario) => {
    const {label, option} = scenario;
    const add = async () => {
      close();
      const copy = await openCopy(store, store.value, {...option, name: label.slice(0, MAX_SAVED_NAME_LENGTH)});
      storeAddition(store, addCopy(getSheet(store), copy, store.sheetContext).sheet, `Added ${label}.`);
    };
    const remove = () => {
      deleteStoredScenario(scenario, store.catalog);
      row.remove();
    };
    const changes = describeScenarioChanges(store.value, option.input, store.catalog).join("; ");
    const row = renderRow(label, changes, createRowButton("Delete", label, remove), createRowButton("Add", label, add));
    return row;
  });
}
