// Remembers the fleet that the user entered. Every resize starts from it, so rounding never accumulates.

import {isSameData} from "../../lib/common/engine/memoize-by-value.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ClusterProfile} from "../../lib/inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {Profiles} from "../../lib/inputs/scenario/fleet/profiles.js";
import {isResizedFrom, resizeProfiles, withWorkersOf} from "../../lib/inputs/scenario/fleet/resize-profiles.js";
import type {ScenarioChanges} from "../../lib/inputs/scenario/forms/form.js";
import {countMachines} from "../../lib/inputs/scenario/machine-ratio.js";
import {sumClustersAndMachinesInProfiles} from "../../lib/inputs/scenario/parse.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {retarget} from "../../lib/model/fleet/growth-target.js";
import {getTodayIsoDate} from "./today.js";

/** The entered counts, or the entered profiles with the latest settings that name all of them. */
export type EnteredFleet = Pick<
  ScenarioChanges,
  "clusters" | "machines" | "classes" | "profileGrowth" | "environments"
>;

export class ProfileMix {
  readonly #catalog: Catalog;
  #entered: EnteredFleet = {};
  /** The growth that each scaled growth came from. A box applies "3" and "30" on the way to "3000". */
  readonly #enteredGrowth = new Map<string, ScenarioInput>();
  /** The entered profiles that each resized copy came from. */
  readonly #sources = new WeakMap<Profiles, Profiles>();

  constructor(catalog: Catalog) {
    this.#catalog = catalog;
  }

  get profiles(): readonly ClusterProfile[] {
    return this.#entered.classes ?? [];
  }

  /** Keeps the entered fleet if `input` is a resized copy of it, and returns it. In a link, the baseline carries it. */
  follow(input: ScenarioInput, baseline: ScenarioInput): EnteredFleet {
    const entered = input.classes?.length ? this.#findProfiles(input, baseline) : this.#findCounts(input, baseline);
    // The stored history has one copy of an object that its steps share.
    if (!isSameData(entered, this.#entered)) this.#entered = entered;
    this.restore(input, this.#entered);
    return this.#entered;
  }

  /** Continues from an undo step, which knows what its scenario was resized from. */
  restore({classes}: ScenarioInput, entered: EnteredFleet): void {
    this.#entered = entered;
    if (classes && entered.classes) this.#sources.set(classes, entered.classes);
  }

  #findCounts(input: ScenarioInput, baseline: ScenarioInput): EnteredFleet {
    const current = completeScenario(input, this.#catalog);
    const isSource = ({clusters, machines}: EnteredFleet) =>
      clusters && machines && countMachines(current.clusters, machines / clusters) === current.machines;
    const {clusters, machines} = [this.#entered, completeScenario(baseline, this.#catalog)].find(isSource) ?? current;
    return {clusters, machines};
  }

  #findProfiles(input: ScenarioInput, baseline: ScenarioInput): EnteredFleet {
    const current = input.classes ?? [];
    const source =
      [baseline, this.#entered].find(
        ({classes = []}) => classes === this.#sources.get(current) || isResizedFrom(classes, current)
      ) ?? input;
    const {classes = []} = source;
    if (classes === current) return input;

    const {profileGrowth, environments} = classes.length === current.length ? input : source;
    return {classes, profileGrowth, environments};
  }

  /** Turns a change of the cluster count or the machine count into a change of the profiles. */
  resize(input: ScenarioInput, changes: ScenarioChanges): ScenarioChanges {
    const {classes: current = []} = input;
    if (!current.length || "classes" in changes || !("clusters" in changes || "machines" in changes)) return changes;

    const {clusters = sumClustersAndMachinesInProfiles("clusters" in changes ? this.profiles : current).clusters} =
      changes;
    const mix = "machines" in changes ? this.profiles : withWorkersOf(this.profiles, current);
    // A profile that rounded to zero comes back with its growth and its environments.
    const {profileGrowth, environments} = current.length < mix.length ? this.#entered : input;
    const classes = resizeProfiles(mix, {clusters, machines: changes.machines});
    this.#sources.set(classes, this.profiles);
    return {profileGrowth, environments, ...changes, classes};
  }

  /** Returns the settings with which the fleet reaches `to` clusters. */
  retarget(input: ScenarioInput, to: number): ScenarioInput {
    const getKey = (settings: ScenarioInput) => `${settings.to} ${settings.profileGrowth}`;
    const known = this.#enteredGrowth.get(getKey(input));
    if (!known) this.#enteredGrowth.clear();

    const entered = known ?? {to: input.to ?? "none", profileGrowth: input.profileGrowth ?? []};
    const scaled = {...entered, ...retarget({...input, ...entered}, to, this.#catalog, getTodayIsoDate())};
    this.#enteredGrowth.set(getKey(scaled), entered);
    return scaled;
  }
}
