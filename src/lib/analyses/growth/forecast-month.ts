// Declares one month of a forecast.

import type {LowPlanHigh} from "../../common/engine/estimates.js";
import type {DesignedMonth} from "./monthly-hosts.js";

/** One month of a forecast, with its fleet, plan, cost and payments. */
export interface GrowthForecastMonth extends DesignedMonth {
  /**
   * The month's amortized cost in USD, including unused servers and commitments, or `undefined` without prices. In the
   * last month of a prepaid term, it also includes a correction for earlier rounding to cents.
   */
  readonly cost: LowPlanHigh | undefined;
  /** The part of `cost` that is for unused servers and commitments. It is 0 without prices. */
  readonly idle: number;
  /** The part of the TCO that is not paid: the use of existing hosts, and of whatever was paid for before the forecast. */
  readonly depreciation: number;
  /** The cost of the part of the plan's metrics bucket that is still empty. It is not billed, so `cost` excludes it. */
  readonly unbilledStorage: number;
  /** The cumulative cost in USD of all earlier months, or `undefined` without prices. */
  readonly spent: LowPlanHigh | undefined;
  readonly paid: MonthlyPayments | undefined;
}

/** The payments of one month, in USD. */
export interface MonthlyPayments {
  /** The one-time payment for additional servers and commitments. */
  readonly purchased: number;
  /** The one-time payment for replacing servers and commitments that have expired. */
  readonly renewed: number;
  /** The recurring payment. */
  readonly byMonth: number;
}
