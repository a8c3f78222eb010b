// Defines the comparison sheet: the cells that all options share, and the cells that each option changes.

import {memoize} from "../../../common/engine/memoize.js";
import {formatList} from "../../../common/text/format.js";
import type {PriceBook} from "../../../inputs/catalog/price-books.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {FieldKey} from "../../../inputs/scenario/fields.js";
import {type Scenario, type ScenarioInput, scenarioFields} from "../../../inputs/scenario/fields.js";
import {listRegionNames} from "../../../inputs/scenario/region-references.js";
import {findConflictBetweenScenarioFields, omitFieldsWithNoEffect} from "../../../inputs/scenario/scenario.js";
import {addScope, type Cells, filterCells, isSameCell, joinCells, nameFact, toCells, toSettings} from "./cells.js";

export interface SheetOption {
  readonly id: number;
  /** The name that the user gave it, or "" if it is named after its layout and its place. */
  readonly name: string;
  /** A cell stays here even if it equals the shared one, so that a drag cannot change hands on its way. */
  readonly changes: Cells;
}

export interface Sheet {
  readonly shared: Cells;
  /** There is at least one. */
  readonly options: readonly SheetOption[];
  /** The ID of the option that is the plan on screen. */
  readonly selected: number;
  /** The ID of the option that the baseline was taken from. Reset returns to it, and so overwrites no other. */
  readonly baseline: number;
  /** The layouts and places that the user removed. They are no longer suggested. */
  readonly removed?: readonly string[];
}

export interface SheetContext {
  readonly catalog: Catalog;
  readonly today: string;
  /** The price books that have loaded. */
  readonly books: readonly PriceBook[];
}

export interface AppliedOption {
  readonly input: ScenarioInput;
  /** Why the option does not apply to the shared plan, or "". Such an option has no figures and cannot be selected. */
  readonly problem: string;
}

/** Lists the cells that a lock writes. They are results for one design. */
export const listLockedCells = (input: ScenarioInput): string[] =>
  ["layout", "place", "pools", "server"].map((id) => addScope(id, input));

/** Returns a sheet whose only option is a plan. A lock and an approval never become shared. */
export function createSheet(input: ScenarioInput): Sheet {
  const cells = toCells(input);
  const own = [...(input.lockHardware ? listLockedCells(input) : []), ...(input.approved ? ["approval"] : [])];
  const changes = Object.fromEntries(own.map((id) => [id, cells[id] ?? null]));
  const shared = filterCells(cells, (id) => id === "place" || !own.includes(id));
  return {shared, options: [{id: 0, name: "", changes}], selected: 0, baseline: 0};
}

export const findOption = ({options}: Sheet, id: number): SheetOption | undefined =>
  options.find((option) => option.id === id);

export const getSelected = (sheet: Sheet): SheetOption => findOption(sheet, sheet.selected) as SheetOption;

/** The result keeps its identity until a cell changes, because pages and caches compare scenarios by identity. */
const apply = memoize((shared: Cells, changes: Cells): AppliedOption => {
  const input = omitFieldsWithNoEffect(joinCells({...shared, ...changes}));
  // A shared rule for a removed region is dropped, as in any plan. The option's own would change what the option is.
  const {hubs = input.hubs ?? [], managedFrom = input.managedFrom ?? []} = toSettings("layout", changes.layout);
  const gone = hubs.filter((hub) => !listRegionNames(input).includes(hub));
  if (gone.length) return {input, problem: `The fleet no longer has ${formatList(gone)}, where this option has a hub.`};

  const conflict = findConflictBetweenScenarioFields({...input, hubs, managedFrom});
  return {input, problem: conflict ? `${scenarioFields[conflict.field].label} ${conflict.message}.` : ""};
});

/** Returns the plan that an option makes of the shared one. */
export const applyOption = (sheet: Sheet, option = getSelected(sheet)): AppliedOption =>
  apply(sheet.shared, option.changes);

/** Returns whether the user added, named or approved an option. Such an option keeps its architecture. */
export const isHeld = ({id, name, changes}: SheetOption): boolean => id > 0 || Boolean(name || changes.approval);

/** Returns whether an option has its approval from the earlier option that it was made from. */
export const hasCopiedApproval = ({options}: Sheet, {id, changes}: SheetOption): boolean =>
  options.some((other) => other.id < id && isSameCell("approval", other.changes, changes));

/** The requirements that the model meets by adding hubs. */
export const hubRequirements = ["residency", "remoteManagement"] as const;

/** Lists the shared requirements that an option does without, because they would change its hubs. */
export const listUnmet = ({shared}: Sheet, {changes}: SheetOption): FieldKey[] =>
  hubRequirements.filter((id) => shared[id] != null && id in changes && !isSameCell(id, changes, shared));

/** Says which shared requirements an option does without, in phrases such as "Does not meet data residency". */
export const describeUnmet = (sheet: Sheet, option = getSelected(sheet)): string[] =>
  listUnmet(sheet, option).map((id) =>
    id === "residency" ? "Does not meet data residency" : "Manages clusters from another region, which you ruled out"
  );

const failuresBySize = ["none", "management-cluster", "region"];

/**
 * Returns the failure that every option must survive, if an option is not sized for it. The shared value is the
 * requirement, and the option's own is its reserve. A reserve for failover does not cover a zone.
 */
export function findUnsurvived(sheet: Sheet, option = getSelected(sheet)): Scenario["survive"] | undefined {
  const required = (sheet.shared.survive ?? "none") as Scenario["survive"];
  const {survive = "none"} = applyOption(sheet, option).input;
  const isMet =
    required === "none" ||
    required === survive ||
    (required !== "zone" && failuresBySize.indexOf(survive) > failuresBySize.indexOf(required));
  return isMet ? undefined : required;
}

/** Selects an option if it applies. That writes no cell, so it cannot lose one. */
export function selectOption(sheet: Sheet, id: number): Sheet {
  const option = findOption(sheet, id);
  return option && !applyOption(sheet, option).problem ? {...sheet, selected: id} : sheet;
}

export const updateOption = (sheet: Sheet, id: number, parts: Partial<SheetOption>): Sheet => ({
  ...sheet,
  options: sheet.options.map((option) => (option.id === id ? {...option, ...parts} : option))
});

/** Lists the kinds of facts in which an option differs from the shared plan, such as "fleet" and "prices". */
export function listOwnFacts({shared}: Sheet, {changes}: SheetOption): string[] {
  const differing = Object.keys(changes).filter((id) => !isSameCell(id, changes, shared));
  return [...new Set(differing.flatMap((id) => nameFact(id) ?? []))];
}

/** Makes an option follow the shared fleet and prices. */
export const shareFacts = (sheet: Sheet, {id, changes}: SheetOption): Sheet =>
  updateOption(sheet, id, {changes: filterCells(changes, (cell) => !nameFact(cell))});
