// Defines one sizing strategy for each basis: calculated sizing, the guide, and the larger of the two.

import type {BillLineSpec, BillLineValues} from "../../model/bill.js";
import type {Scenario} from "../../scenario/fields.js";
import type {SizingContext} from "../base/context.js";
import {type Advice, type GuidePosition, guideAdvice, guideRows} from "../base/guide.js";
import type {DemandValues} from "../demand/demand.js";
import type {TargetValues} from "../demand/targets.js";
import {raiseGuideRowsToDemand, targetsByDemand} from "../nodes/node-groups.js";
import {type Fleet, fleetControlLines, guideLayers, thanosLines} from "./shared-services.js";

/** The inputs for sizing one management cluster. Demand is lazy, so only a strategy that reads it computes it. */
interface Load {
  readonly table: GuidePosition;
  readonly demand: () => DemandValues;
  readonly asked: () => readonly BillLineSpec[];
}

/** The steps of sizing that differ between calculated sizing, the guide, and the larger of the two. */
export interface Basis {
  /** Returns the layout and management cluster count to start from, or `undefined` to start from the minimum. */
  readonly advice: (context: SizingContext) => Advice | undefined;
  /** The conditions that add management clusters: an exceeded limit, or a cluster above the maximum size. */
  readonly raisedBy: readonly ("limits" | "size")[];
  readonly rows: (load: Load, context: SizingContext) => readonly BillLineSpec[];
  readonly targets: (published: readonly TargetValues[], load: Load, context: SizingContext) => readonly TargetValues[];
  /** Returns the BOM lines of the global tier. */
  readonly layers: (fleet: Fleet, context: SizingContext) => BillLineValues[];
}

const guide: Basis = {
  advice: guideAdvice,
  raisedBy: [],
  rows: ({table}, context) => guideRows(table, context),
  targets: (published) => published,
  layers: guideLayers
};

const demand: Basis = {
  advice: () => undefined,
  raisedBy: ["limits", "size"],
  rows: ({asked: calculatedRows}) => calculatedRows(),
  targets: (published, load, context) => targetsByDemand(published, load.demand(), context),
  layers: (fleet, context) => [...fleetControlLines(fleet, context), ...thanosLines(fleet, context)]
};

const larger: Basis = {
  ...guide,
  raisedBy: ["limits"],
  rows: (load, context) => raiseGuideRowsToDemand(guide.rows(load, context), load.demand(), context),
  layers: (fleet, context) => {
    const lines = guide.layers(fleet, context);
    return lines.length ? lines : thanosLines(fleet, context);
  }
};

const bases: Readonly<Record<Scenario["basis"], Basis>> = {guide, demand, larger};

export const basisOf = ({scenario}: SizingContext): Basis => bases[scenario.basis];
