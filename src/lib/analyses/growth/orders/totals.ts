// Adds up the order schedule by fiscal year.

import {groups, sum} from "d3-array";
import {roundToCents} from "../../../common/engine/formula-compiler.js";
import type {OrderItem} from "./item.js";

/** The upfront payments and the added monthly payment of one fiscal year's orders, in USD. */
export interface FiscalYearOrders {
  readonly year: string;
  readonly upfront: number;
  readonly monthly: number;
}

export function sumScheduleByYear(rows: readonly OrderItem[]): FiscalYearOrders[] {
  return groups(rows, ({year}) => year).map(([year, inYear]) => ({
    year,
    upfront: roundToCents(sum(inYear, ({upfront}) => upfront)),
    monthly: roundToCents(sum(inYear, ({monthly}) => monthly))
  }));
}
