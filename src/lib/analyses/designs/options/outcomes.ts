// Measures what a design offers for its cost, and decides whether one design beats another.

import {max} from "d3-array";
import {getModelParameterRow, getRuleFraction} from "../../../inputs/catalog/lookup.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {createSizingContext} from "../../../model/base/context.js";
import {listHubNames} from "../../../model/placement/hubs.js";
import {listLinks, listSlowLinks, selectSlowLinks} from "../../../model/placement/latency.js";
import {listTakeovers} from "../../../model/placement/takeover.js";
import type {Plan} from "../../../model/plan/plan.js";
import {countLargestShare} from "../../failure/resilience.js";
import type {Candidate, DesignAssessment} from "../assessment/assess.js";
import {type Fleet, getKeptReserve} from "../candidates/settings.js";

/** What a design survives without new hardware, from the least. A required zone stays within the first level. */
export const levels = ["none", "management-cluster", "region"] as const;
export type Level = (typeof levels)[number];

/** How far the hubs are from their regions, from the worst: beyond the longest round trip, within it, or not at all. */
const reaches = ["slow", "near", "local"] as const;
export type Reach = (typeof reaches)[number];

/** A design with the criteria that a planning meeting judges it by. */
export interface Outcome extends Candidate {
  readonly level: Level;
  readonly reach: Reach;
  readonly hubs: readonly string[];
  /** The longest known round trip in ms, or 0. */
  readonly ms: number;
  /** Whether its failover leaves a region beyond the longest round trip. */
  readonly hasSlowTakeover: boolean;
  /** Whether a management cluster has more workload clusters than any benchmark had. */
  readonly isUntested: boolean;
  /** Whether it survives the failure that the plan on screen must. Otherwise, it shows what that requirement costs. */
  readonly keepsLevel: boolean;
}

export const toLevel = (survive: Scenario["survive"]): Level => (survive === "zone" ? "none" : survive);

export const getReach = (planned: Plan, catalog: Catalog): Reach =>
  listSlowLinks(planned, catalog).length ? "slow" : listLinks(planned, catalog).length ? "near" : "local";

function hasSlowTakeover({management, scenario}: Plan, catalog: Catalog): boolean {
  const takeovers = listTakeovers(management, createSizingContext(scenario, catalog));
  return selectSlowLinks(takeovers, scenario, catalog).length > 0;
}

export function measureOutcome(candidate: Candidate, {scenario, catalog, planBom}: Fleet): Outcome {
  const {ordered} = planBom(candidate.changes);
  const {survive} = ordered.scenario;
  const hasReserve = getKeptReserve(ordered) !== "none";
  const level = toLevel(survive) === "none" && hasReserve ? "management-cluster" : toLevel(survive);
  return {
    ...candidate,
    level,
    reach: getReach(ordered, catalog),
    hubs: listHubNames(ordered.management),
    ms: max(listLinks(ordered, catalog), ({ms}) => ms) ?? 0,
    hasSlowTakeover: hasReserve && hasSlowTakeover(ordered, catalog),
    isUntested: countLargestShare(ordered) > getModelParameterRow(catalog, "hub-clusters").value,
    keepsLevel:
      scenario.survive === "zone" ? survive === "zone" : rankLevel({level}) >= levels.indexOf(scenario.survive)
  };
}

export const rankLevel = ({level}: Pick<Outcome, "level">): number => levels.indexOf(level);
export const rankReach = ({reach}: Pick<Outcome, "reach">): number => reaches.indexOf(reach);

/** Returns whether a design can be recommended. */
export const qualifies = ({keepsLevel, design}: Outcome): boolean =>
  keepsLevel && design.meetsRequirements && !design.drawback;

/** Returns whether a design saves enough of another's TCO to replace it. */
export const savesEnough = (design: {tco: number}, other: {tco: number}, catalog: Catalog): boolean =>
  design.tco < (1 - getRuleFraction(catalog, "design-saving")) * other.tco;

/** A round trip is clearly shorter by this much. */
const CLEAR_MS = 20;

export const isNearer = (a: Outcome, b: Outcome): boolean => rankReach(a) > rankReach(b) || a.ms <= b.ms - CLEAR_MS;

/** Two blast radii are alike within a point. */
export const hasSmallerBlastRadius = (a: Outcome, b: Outcome): boolean =>
  a.design.blastRadius < b.design.blastRadius - 0.01;

const countProblems = ({fault, misses, lacksHeadroom}: DesignAssessment): number =>
  (fault ? Infinity : 0) + misses.length + Number(lacksHeadroom);

/** Returns whether design `a` offers all that design `b` does, whatever their cost and their counts. */
export function covers(a: Outcome, b: Outcome): boolean {
  return (
    rankLevel(a) >= rankLevel(b) &&
    (a.keepsLevel || !b.keepsLevel) &&
    !isNearer(b, a) &&
    countProblems(a.design) <= countProblems(b.design) &&
    a.design.movedClusters <= b.design.movedClusters &&
    (!a.hasSlowTakeover || b.hasSlowTakeover || b.level === "none") &&
    (!a.isUntested || b.isUntested)
  );
}
