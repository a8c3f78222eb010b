import type {BillLineSpec, BillLineValues} from "../../model/bill.js";
import type {Scenario} from "../../scenario/fields.js";
import type {SizingContext} from "../base/context.js";
import {type Advice, type GuidePosition, guideAdvice, guideRows} from "../base/guide.js";
import type {DemandValues} from "../demand/demand.js";
import type {TargetValues} from "../demand/targets.js";
import {raiseGuideRowsToDemand, targetsByDemand} from "../nodes/node-groups.js";
import {type Fleet, fleetControlLines, guideLayers, thanosLines} from "./shared-services.js";

/** A management cluster in the guide's table and by its demand, which is worked out only for a basis that reads it. */
interface Load {
  readonly table: GuidePosition;
  readonly demand: () => DemandValues;
  readonly asked: () => readonly BillLineSpec[];
}

/** Where the lines of a bill come from. */
export interface Basis {
  /** The layout and the number of management clusters to start from, where there are to be several at once. */
  readonly advice: (context: SizingContext) => Advice | undefined;
  /** What adds management clusters where there is too much of it. */
  readonly raisedBy: readonly ("limits" | "size")[];
  readonly rows: (load: Load, context: SizingContext) => readonly BillLineSpec[];
  readonly targets: (published: readonly TargetValues[], load: Load, context: SizingContext) => readonly TargetValues[];
  /** What stands above the management clusters. */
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
  rows: ({asked}) => asked(),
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
