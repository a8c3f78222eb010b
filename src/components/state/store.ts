// Holds the document and its undo history. The inputs write to it, and the page's cells read from it.

import {formatMemo, type MemoText, NO_MEMO, type PlanDocument} from "../../lib/analyses/compare/document.js";
import type {EditKind} from "../../lib/analyses/compare/sheet/edit.js";
import {resetSheet} from "../../lib/analyses/compare/sheet/options.js";
import {
  applyOption,
  describeUnmet,
  findUnsurvived,
  getSelected,
  isHeld,
  type Sheet,
  type SheetContext
} from "../../lib/analyses/compare/sheet/sheet.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {isSameData} from "../../lib/common/engine/memoize-by-value.js";
import type {PriceBook} from "../../lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ClusterProfile} from "../../lib/inputs/scenario/field-kinds.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import type {ScenarioChanges} from "../../lib/inputs/scenario/forms/form.js";
import {formatScenarioQuery} from "../../lib/inputs/scenario/link.js";
import type {OverridableScenarioEntry} from "../../lib/inputs/scenario/overrides/targets.js";
import {validateFieldValue} from "../../lib/inputs/scenario/parse.js";
import {PODS_OVERRIDE_ID} from "../../lib/inputs/scenario/pods-per-machine.js";
import {needsGazetteer, needsLookup} from "../../lib/inputs/scenario/region-places.js";
import {keepPlaces} from "../../lib/inputs/scenario/rename-regions.js";
import {exampleFleets, type ScaleTierPreset, scaleTierPresets} from "../../lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {endsSharing, sharesLostRegion} from "../../lib/inputs/scenario/shared-failover.js";
import {keepPlacement} from "../../lib/model/plan/saved-counts.js";
import {type CheckedEdit, checkEdit, mergeChanges} from "./edit-rules.js";
import {listSheetShortfalls} from "./judge-options.js";
import type {ControlChoice, KeptValues} from "./kept-values.js";
import {findKeptValues, keepValues} from "./kept-values.js";
import type {Locator} from "./locator.js";
import {type EnteredFleet, ProfileMix} from "./profile-mix.js";
import {findSetupChanges, keepsPlaces, listNewNames} from "./setup.js";
import {fileEdit, hasSameCells, holdEdit, identifySheet} from "./sheet-edits.js";
import {getTodayIsoDate} from "./today.js";

export type {ScenarioChanges};

/** The document at one point of its history. */
export interface UndoStep extends PlanDocument {
  readonly kept: KeptValues;
  readonly entered: EnteredFleet;
  /** Counts the links that the tab has opened. Each has its own page parameters, such as a filter. */
  readonly link: number;
}

export interface UndoHistory {
  readonly past: readonly UndoStep[];
  readonly present: UndoStep;
  readonly future: readonly UndoStep[];
}

interface Replacements {
  readonly baseline?: ScenarioChanges;
  /** The sheet whose selected option the new plan is. Without it, the current options follow that plan. */
  readonly sheet?: Sheet | undefined;
  readonly memo?: MemoText;
}

interface StoreEvents {
  /** Fires on every scenario change, including each step of a slider drag. */
  change: () => void;
  /** Fires after "change" if the change is a step of a slider drag. */
  drag: () => void;
  /** Fires once the scenario has stopped changing, so that slow calculations can start. */
  settle: () => void;
  /** @param isAnswer whether the plan and its baseline both learned a fact, so that neither is another plan */
  baseline: (isAnswer?: boolean) => void;
  /** Fires when the sheet changes. While there is one, that includes every change of the scenario. */
  sheet: () => void;
  /** Fires after the message of an edit that the user made while there is a sheet. */
  filed: (before: Sheet, message: string) => void;
  memo: () => void;
  /** Fires once any change of the document is in the undo history. */
  commit: () => void;
  message: (text: string, canUndo: boolean, offer?: MessageOffer) => void;
}

/** A button beside a message. */
export interface MessageOffer {
  readonly label: string;
  readonly accept: () => void;
}

/** A drag settles when the slider is released, or has rested for this long. Any other change settles at once. */
export const SETTLE_MS = 300;
const MAX_UNDO_STEPS = 200;

/** Formats a scenario as a URL query. It is memoized because each step of a slider drag formats the same baseline. */
const formatQueryCached = memoize((input: ScenarioInput, catalog: Catalog) => formatScenarioQuery(input, catalog));

/** Stores the scenario, its baseline, the sheet, the memo's text and the undo history, and notifies listeners when they change. */
export class ScenarioStore {
  readonly catalog: Catalog;
  #state: UndoStep;
  #committed: UndoStep;
  readonly #mix: ProfileMix;
  #isSettled = true;
  #locator: Locator | undefined;
  #books: readonly PriceBook[] = [];
  /** The document before a rename that only the gazetteer can tell from a move. */
  #beforeRename: PlanDocument | undefined;
  /** The document before a drag. Planning every option is too slow for a frame, so they are held once it settles. */
  #beforeDrag: PlanDocument | undefined;
  /** Runs only during a drag. */
  #timer: NodeJS.Timeout | undefined;
  /** Whether a drag is under way, and whether it has made its undo step yet. */
  #openEdit: "begun" | "recorded" | undefined;
  #past: UndoStep[] = [];
  #future: UndoStep[] = [];
  readonly #listeners = new Map<keyof StoreEvents, Set<unknown>>();

  constructor(
    catalog: Catalog,
    value: ScenarioInput,
    baseline = value,
    sheet: Sheet | undefined = undefined,
    memo = NO_MEMO
  ) {
    this.catalog = catalog;
    this.#mix = new ProfileMix(catalog);
    this.#state = {value, baseline, sheet, memo, kept: {}, entered: this.#mix.follow(value, baseline), link: 0};
    this.#committed = this.#state;
  }

  get value(): ScenarioInput {
    return this.#state.value;
  }

  get baseline(): ScenarioInput {
    return this.#state.baseline;
  }

  get sheet(): Sheet | undefined {
    return this.#state.sheet;
  }

  get sheetContext(): SheetContext {
    return {catalog: this.catalog, today: getTodayIsoDate(), books: this.#books};
  }

  /** Returns the scenario before the last change, or before the one that is under way. */
  get previous(): ScenarioInput {
    const isRecorded = this.#openEdit === "recorded" || !this.#differ(this.#committed.value, this.value);
    const steps = isRecorded ? this.#past : [this.#committed];
    return steps.findLast(({value}) => this.#differ(value, this.value))?.value ?? this.baseline;
  }

  get memo(): MemoText {
    return this.#state.memo;
  }

  get history(): UndoHistory {
    return {past: this.#past, present: this.#committed, future: this.#future};
  }

  /** Returns the cluster profiles as the user entered them, before any slider scaled them. */
  get mix(): readonly ClusterProfile[] {
    return this.#mix.profiles;
  }

  /** Returns the machines per cluster that the user entered, before any slider rounded them. */
  get machinesPerCluster(): number {
    const {clusters, machines} = {...completeScenario(this.value, this.catalog), ...this.#state.entered};
    return Number(machines) / Number(clusters);
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  get canUndo(): boolean {
    return this.#past.length > 0 || this.#isStep(this.#committed, this.#state);
  }

  get differsFromBaseline(): boolean {
    return this.#differ(this.value, this.baseline);
  }

  /** Returns the example fleet that is the baseline, or `undefined` if the baseline is the user's own plan. */
  get example(): ScaleTierPreset | undefined {
    return [...exampleFleets, ...scaleTierPresets].find(({input}) => !this.#differ(this.baseline, input));
  }

  /** Adds a listener and returns a function that removes it. */
  on<Event extends keyof StoreEvents>(event: Event, listener: StoreEvents[Event]): () => void {
    const listeners = this.#listeners.get(event) ?? new Set();
    this.#listeners.set(event, listeners.add(listener));
    return () => listeners.delete(listener);
  }

  /**
   * Changes some settings and keeps the rest. Setup, such as naming a region, also changes the baseline.
   *
   * @param choice the choice that makes these changes, if going back on it should restore what they replace
   */
  set(changes: ScenarioChanges, message = "", choice?: ControlChoice): void {
    const edited = (choice && this.#restore(choice, changes)) ?? this.#accept(this.#merge(changes));
    if (!edited) return;

    const isLookedUp = (name: string) => Number(edited.regions?.length) > 1 && needsLookup(name, this.catalog);
    if (!this.#locator && listNewNames(this.value, edited, this.catalog).some(isLookedUp))
      this.#beforeRename ??= this.#state;
    const {value, baseline} = this.#applySetup(this.#state, edited);
    const kept = choice && keepValues(this.#state.kept, choice, changes, this.value, value);
    this.#editPlan({value, ...(baseline && {baseline}), ...(kept && {kept})}, message);
  }

  /** Changes some settings and keeps the rest, but never changes the baseline. */
  tryOut(changes: ScenarioChanges, message = ""): void {
    const value = this.#accept(this.#merge(changes));
    if (value) this.#editPlan({value}, message);
  }

  /** Changes the selected option alone, and makes it the baseline. Use it for an approval or for kept hardware. */
  adopt(changes: ScenarioChanges, message: string): void {
    const edited = this.#accept({...this.value, ...changes});
    if (!edited) return;

    const {value, sheet} = this.#file(edited, {isOwn: true});
    this.#edit({value, baseline: value, sheet: sheet && {...sheet, baseline: sheet.selected}, kept: {}}, message);
  }

  /** Like `set()`, but returns an error message for the caller to display, or "" on success. */
  trySet(changes: ScenarioChanges, choice?: ControlChoice): string {
    const {problem} = this.#check(this.#merge(changes));
    if (!problem) this.set(changes, "", choice);
    return problem;
  }

  /** Like `trySet()`, for a fact about the user's organization. It is true of the baseline too. */
  answer(changes: ScenarioChanges, toBaseline = changes, message = ""): string {
    const {input: value, problem} = this.#check(this.#merge(changes));
    if (problem) return problem;

    const other = this.#check(this.#merge(toBaseline, this.baseline));
    const filed = holdEdit(this.#state, this.#file(value), this.sheetContext);
    const isSame = other.problem || !this.#differ(other.input, filed.value);
    this.#edit({...filed, baseline: isSame ? filed.value : other.input}, message, true);
    return "";
  }

  /** Like `trySet()`, for an imported fleet. It never changes the baseline, even if only the regions' names differ. */
  tryImport(changes: ScenarioChanges): string {
    const {input, problem} = this.#check(this.#merge(changes));
    // Someone may be running the plan that an updated list replaces.
    const kept = !problem && this.value.classes?.length && keepPlacement(this.value, input, this.catalog);
    if (!problem) this.tryOut({...changes, ...kept});
    return problem;
  }

  /** Applies one step of a slider drag, like `trySet()`. Slow calculations wait until the drag settles. */
  drag(changes: ScenarioChanges): string {
    const isFirst = !this.#beforeDrag;
    this.#beforeDrag ??= this.#state;
    const problem = this.trySet(changes);
    if (problem && isFirst) this.#beforeDrag = undefined;
    if (problem) return problem;

    this.#scheduleSettle();
    this.#emit("drag");
    return "";
  }

  /** Makes all changes until `endEdit()` one undo step, even if the user pauses between them. */
  beginEdit(): void {
    this.settle();
    this.#openEdit = "begun";
  }

  endEdit(): void {
    this.settle();
    this.#openEdit = undefined;
  }

  /**
   * Makes the values that a box applies while the user types a preview. The returned function ends it: it keeps them
   * as one undo step, or restores the document if the final text was refused.
   */
  beginTyping(): (isAccepted: boolean) => void {
    this.settle();
    const last = this.#past.at(-1);
    const future = [...this.#future];

    return (isAccepted) => {
      this.settle();
      const start = last ? this.#past.lastIndexOf(last) + 1 : 0;
      if (start === this.#past.length || (last && !start)) return;

      this.#past.length = start + 1;
      if (!isAccepted || !this.#isStep(this.#past[start] as UndoStep, this.#state)) {
        this.undo();
        this.#future = future;
      }
      this.#emit("commit");
    };
  }

  /** Returns the scenario that the changes would produce, or `undefined` if they are invalid. */
  preview(changes: ScenarioChanges): ScenarioInput | undefined {
    const {input, problem} = this.#check(this.#merge(changes));
    return problem ? undefined : input;
  }

  /** Sets one override, or resets it if `value` is `undefined`. Returns an error message, or "" on success. */
  trySetEntry(field: OverridableScenarioEntry["field"], id: string, value: number | undefined): string {
    const {[id]: _previous, ...others} = this.value[field] ?? {};
    const entries = value === undefined ? others : {...this.value[field], [id]: value};
    const checked = validateFieldValue(scenarioFields[field], entries);
    if ("problem" in checked) return `${scenarioFields[field].label} ${checked.problem}.`;

    const changes = {
      [field]: Object.keys(entries).length ? entries : undefined,
      ...(id === PODS_OVERRIDE_ID && {podsPerMachine: undefined})
    };
    const {problem} = this.#check({...this.value, ...changes});
    if (!problem) this.set(changes, value === undefined ? "Restored the default value." : "Saved your value.");
    return problem;
  }

  /**
   * Replaces the whole scenario, and any other parts of the document, in one undo step. It takes the place of the
   * baseline's option. If `message` is given, it is shown with an Undo button.
   */
  replace(next: ScenarioChanges, message = "", {baseline, sheet, memo = this.memo}: Replacements = {}): void {
    const value = this.#accept(next);
    const other = baseline === next ? value : baseline ? this.#check(baseline).input : this.baseline;
    if (!value || !other) return;

    // Another fleet's counts may match the entered ones by chance.
    const entered = value.classes?.length ? this.#state.entered : {};
    const followed = sheet ?? (this.sheet && resetSheet(this.sheet, value, this.sheetContext));
    const plans = {value, sheet: followed};
    const held = sheet ? plans : holdEdit(this.#state, plans, this.sheetContext, followed?.selected);
    this.#edit({...held, baseline: other, memo, kept: {}, entered}, message);
  }

  /** Completes a pending scenario change: records an undo step and fires the "settle" event now. */
  settle(): void {
    if (this.isSettled) return;
    const before = this.#beforeDrag;
    this.#beforeDrag = undefined;
    if (before) this.#show({...this.#state, ...holdEdit(before, this.#state, this.sheetContext)});

    this.#isSettled = true;
    this.#clearTimer();
    this.#emit("settle");
    this.#commit();
  }

  undo(): void {
    this.#travel(this.#past, this.#future);
  }

  redo(): void {
    this.#travel(this.#future, this.#past);
  }

  setBaseline(baseline: ScenarioInput): void {
    const {sheet} = this;
    this.#edit({baseline, sheet: sheet && {...sheet, baseline: sheet.selected}}, "");
  }

  /** Replaces the sheet, and shows its selected option. A plain plan needs no sheet. */
  setSheet(next: Sheet, message = "", baseline = this.baseline): void {
    const {input, problem} = applyOption(next);
    const known = [this.value, baseline].find((plan) => hasSameCells(plan, input));
    const value = !problem && (known ?? this.#accept(input));
    if (problem) this.notify(problem);
    if (!value) return;

    const isPlain = next.options.length < 2 && !next.options[0]?.name && !next.removed?.length;
    const sheet = isPlain && !findUnsurvived(next) && !describeUnmet(next).length ? undefined : next;
    this.settle();

    // Pages follow the plan, so they need a copy if only the way to judge it has changed.
    const describe = (each: Sheet | undefined) => [listSheetShortfalls(each), each?.removed];
    const copy = value === this.value && !isSameData(describe(sheet), describe(this.sheet)) && {...value};
    const plans = copy ? {value: copy, baseline: baseline === value ? copy : baseline} : {baseline};
    this.#edit({sheet, ...plans, ...(value !== this.value && {value, kept: {}})}, message);
  }

  /** Lets the options in other clouds find the prices of a new region. */
  usePriceBooks(books: readonly PriceBook[]): void {
    this.#books = books;
  }

  setMemo(text: Partial<MemoText>): void {
    this.#edit({memo: {...this.memo, ...text}}, "");
  }

  /** Continues the history of the tab's previous page. If this page opened another document, that is one more step. */
  resume({past, present, future}: UndoHistory): void {
    const isNew = this.#isStep(present, this.#state);
    const {kept, entered, link} = present;
    this.#past = isNew ? [...past, present] : [...past];
    this.#future = isNew ? [] : [...future];
    this.#state = {...this.#state, ...(isNew ? {link: link + 1} : {kept, entered, link})};
    this.#committed = this.#state;
    this.#mix.restore(this.value, this.#state.entered);
  }

  /** Returns whether a name waits for the gazetteer. */
  get needsLocator(): boolean {
    const plans = [this.value, this.baseline];
    return (
      !this.#locator && (this.#beforeRename !== undefined || plans.some((input) => needsGazetteer(input, this.catalog)))
    );
  }

  /** Locates the regions of the document, and from now on those of every edit. It is not an undo step. */
  useLocator(locator: Locator): void {
    if (this.#locator) return;
    this.#locator = locator;

    const before = this.#beforeRename;
    const {input: located, problem} = this.#check(this.value);
    const isOwnBaseline = this.baseline === this.value;
    const {value, baseline = before?.baseline} = before ? this.#applySetup(before, located) : {value: located};
    const other = isOwnBaseline && !before ? value : locator.locate(baseline ?? this.baseline).input;

    if (this.#differ(value, this.value) || this.#differ(other, this.baseline))
      this.reopen(value, baseline === value ? value : other, this.#file(value).sheet);
    if (problem) this.notify(problem);
  }

  /** Replaces the document that the page was opened with. It is not an undo step. */
  reopen(value: ScenarioInput, baseline: ScenarioInput, sheet = this.#file(value, {isOwn: true}).sheet): void {
    this.#state = {...this.#state, value, baseline, sheet, entered: this.#mix.follow(value, baseline)};
    this.#committed = this.#state;
    // An earlier release's link looks like another document until it is migrated, even on a reload.
    const previous = this.#past.at(-1);
    if (previous && !this.#isStep(previous, this.#state)) this.#past.pop();

    for (const event of ["change", "baseline", "sheet", "settle", "commit"] as const) this.#emit(event);
  }

  notify(text: string, canUndo = false, offer?: MessageOffer): void {
    this.#emit("message", text, canUndo, offer);
  }

  /** Completes an edit that renames regions or enters hardware. It returns a baseline only if the edit changes that. */
  #applySetup(before: PlanDocument, edited: ScenarioInput): {value: ScenarioInput; baseline?: ScenarioInput} {
    const names = listNewNames(before.value, edited, this.catalog);
    const kept = names.length > 0 && keepPlaces(before.value, edited, this.catalog);
    const placed = kept ? this.#check(this.#locator?.move(kept, names) ?? kept).input : edited;
    // A new name that is somewhere else changes the round trips, which a shared failover was chosen for.
    const isMoved = kept && !keepsPlaces(before.value, placed, this.catalog) && endsSharing(before.value, placed);
    const value = isMoved && !this.#isHeld ? this.#check({...placed, placement: undefined}).input : placed;

    const setup = findSetupChanges(before.value, value, before.baseline, this.catalog);
    const checked = setup && this.#check({...before.baseline, ...setup});
    if (!checked || checked.problem) return {value};
    return {value, baseline: this.#differ(checked.input, value) ? checked.input : value};
  }

  #merge(changes: ScenarioChanges, current = this.value): ScenarioChanges {
    const merged = mergeChanges(changes, current, this.#mix, (next) => this.#check(next).input, this.catalog);
    const shared = {...merged, placement: current.placement} as ScenarioInput;
    return this.#isHeld && !("placement" in changes) && sharesLostRegion(shared) ? shared : merged;
  }

  /** Returns whether the plan on screen is an option that keeps its architecture, such as a shared failover. */
  get #isHeld(): boolean {
    return this.sheet !== undefined && isHeld(getSelected(this.sheet));
  }

  #check(next: ScenarioChanges): CheckedEdit {
    return checkEdit(next, this.value, this.#locator, this.catalog);
  }

  #differ(a: ScenarioInput, b: ScenarioInput): boolean {
    return formatQueryCached(a, this.catalog) !== formatQueryCached(b, this.catalog);
  }

  #isStep(a: PlanDocument, b: PlanDocument): boolean {
    return (
      this.#differ(a.value, b.value) ||
      this.#differ(a.baseline, b.baseline) ||
      (a.sheet !== b.sheet &&
        identifySheet(a.sheet, this.sheetContext) !== identifySheet(b.sheet, this.sheetContext)) ||
      formatMemo(a.memo) !== formatMemo(b.memo)
    );
  }

  #file(edited: ScenarioInput, kind?: EditKind): Pick<PlanDocument, "value" | "sheet"> {
    return fileEdit(this.#state, edited, this.sheetContext, kind);
  }

  #editPlan(parts: Partial<UndoStep> & Pick<PlanDocument, "value">, message: string): void {
    const before = this.sheet;
    const filed = this.#file(parts.value);
    this.#edit({...parts, ...(this.#beforeDrag ? filed : holdEdit(this.#state, filed, this.sheetContext))}, message);
    if (before) this.#emit("filed", before, message);
  }

  /** Returns valid settings as a scenario, or else reports their problem. */
  #accept(next: ScenarioChanges): ScenarioInput | undefined {
    const {input, problem} = this.#check(next);
    if (problem) this.notify(problem);
    return problem ? undefined : input;
  }

  /** Returns the scenario with the values that a choice had before, if they still amount to that choice. */
  #restore(choice: ControlChoice, changes: ScenarioChanges): ScenarioInput | undefined {
    const kept = findKeptValues(this.#state.kept, choice, this.value, changes);
    // The profiles keep their own growth, which a new target would scale.
    const restored = kept && this.preview({profileGrowth: this.value.profileGrowth, ...changes, ...kept});
    return restored && choice.read(restored) === choice.value ? restored : undefined;
  }

  /** Changes parts of the document. Only a change of the scenario without a message can share its undo step. */
  #edit(parts: Partial<UndoStep>, message: string, isAnswer = false): void {
    const isOwnStep = Boolean(message) || !parts.value;
    if (isOwnStep) this.settle();

    if (parts.entered) this.#mix.restore(this.value, parts.entered);
    const edited = {...this.#state, ...parts};
    const next = {...edited, entered: this.#mix.follow(edited.value, edited.baseline)};
    const canUndo = Boolean(message) && this.#isStep(this.#state, next);
    this.#show(next, isAnswer);
    this.notify(message, canUndo);
    if (isOwnStep) this.#finish();
  }

  #travel(from: UndoStep[], to: UndoStep[]): void {
    this.endEdit();
    const next = from.pop();
    if (!next) return;

    to.push(this.#state);
    this.#committed = next;
    this.#mix.restore(next.value, next.entered);
    this.#show(next);
    this.notify("");
    this.#finish();
  }

  #finish(): void {
    if (this.isSettled) this.#commit();
    else this.settle();
  }

  #commit(): void {
    // A text box applies its value twice, after a pause and when it is left. That is one undo step.
    if (this.#isStep(this.#committed, this.#state)) {
      if (this.#openEdit !== "recorded") this.#past.push(this.#committed);
      this.#openEdit &&= "recorded";
      this.#past.splice(0, this.#past.length - MAX_UNDO_STEPS);
      this.#future.length = 0;
    }
    this.#committed = this.#state;
    this.#emit("commit");
  }

  #show(next: UndoStep, isAnswer = false): void {
    const {value, baseline, sheet, memo} = this.#state;
    this.#state = next;

    if (next.value !== value) {
      this.#isSettled = false;
      this.#clearTimer();
      // All changes that one event handler makes are one undo step.
      queueMicrotask(() => this.#timer === undefined && this.settle());
      this.#emit("change");
    }
    if (next.baseline !== baseline) this.#emit("baseline", isAnswer);
    if (next.sheet !== sheet) this.#emit("sheet");
    if (next.memo !== memo) this.#emit("memo");
  }

  /**
   * Starts the debounce delay, and restarts it once the change has been rendered. Otherwise, a slow frame would count
   * as a pause, and the workers would start in the middle of a drag and slow it further.
   */
  #scheduleSettle(): void {
    const startDelay = () => this.#setTimer(() => this.settle(), SETTLE_MS);
    startDelay(); // A hidden tab renders no frames.
    requestAnimationFrame(() => {
      if (!this.isSettled) this.#setTimer(startDelay, 0);
    });
  }

  #setTimer(callback: () => void, delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(callback, delayMs);
  }

  #clearTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #emit<Event extends keyof StoreEvents>(event: Event, ...details: Parameters<StoreEvents[Event]>): void {
    for (const listener of [...(this.#listeners.get(event) ?? [])])
      (listener as (...all: unknown[]) => void)(...details);
  }
}
