import type {Catalog} from "../../src/lib/catalog/tables.js";
import type {ControllerManagerId} from "../../src/lib/catalog/vocabulary.js";
import {buildEstimate, type Estimate, fixedEstimate} from "../../src/lib/engine/estimates.js";
import type {Formula} from "../../src/lib/engine/formula.js";
import type {Plan} from "../../src/lib/plan/plan.js";
import {getDemandConstantRow} from "../../src/lib/sizing/base/context.js";
import type {ManagementClusterDemand} from "../../src/lib/sizing/demand/demand.js";
import type {MessageParams} from "../../src/lib/text/message-template.js";
import type {Reference} from "./tables.js";

/** A figure of a system, and what the model says of it. */
export interface Measured {
  readonly id: string;
  /** The row of text/figures.csv with its words. */
  readonly figure: string;
  readonly at: string;
  readonly measured: number;
  readonly predicted: Estimate;
  /** The rows of measurement tables it uses, as table/id. */
  readonly rows: readonly string[];
  readonly source: string;
  readonly section: string;
  /** Where the row says it, and not its words. */
  readonly unit?: string;
  readonly shown?: boolean;
  readonly fillings?: MessageParams;
}

export function constant(id: string, catalog: Catalog): Estimate {
  const {low, likely, high} = getDemandConstantRow(id, catalog);
  return {low, likely, high};
}

/** A rule of the demand model at each level; plain numbers are the same at all of them. */
export function predict(rule: Formula, ...terms: (Estimate | number)[]): Estimate {
  const estimates = terms.map((term) => (typeof term === "number" ? fixedEstimate(term) : term));
  return buildEstimate((level) => rule.apply(...estimates.map((term) => term[level])));
}

export const demandIn = ({demand}: Plan): ManagementClusterDemand =>
  known(demand.managementClusters[0], "a management cluster");

export const controllerOf = ({controllers}: ManagementClusterDemand, manager: ControllerManagerId) =>
  known(
    controllers.find(({id}) => id === manager),
    manager
  );

export function known<T>(found: T | undefined, what: string): T {
  if (found === undefined) throw new Error(`${what} is missing`);
  return found;
}

/** Whether a measured row is listed among those that nothing predicts; a star in the list stands for anything. */
export function isListed(table: string, id: string, {notPredicted}: Reference): boolean {
  const isMeant = (pattern: string) => {
    const [start = "", end] = pattern.split("*");
    return end === undefined ? id === start : id.startsWith(start) && id.endsWith(end);
  };
  return notPredicted.some((entry) => entry.table === table && entry.rows.some(isMeant));
}
