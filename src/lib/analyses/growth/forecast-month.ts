// Declares one month of a forecast.

import type {LowPlanHigh} from "../../common/engine/estimates.js";
import type {MonthlyFleetSize} from "../../model/fleet/projection.js";
import type {Period} from "../../model/plan/periods.js";
import type {Plan} from "../../model/plan/plan.js";

/** One month of a forecast, with its fleet, plan, cost and payments. */
export interface GrowthForecastMonth extends MonthlyCost {
  readonly fleet: MonthlyFleetSize;
  /** The purchase period, which gives the month's hardware. The horizon date belongs to the last one. */
  readonly period: Period;
  /** The month's fleet on the period's hardware, for its utilization. It is planned on first access. */
  readonly plan: Plan;
}

export interface MonthlyCost {
  /**
   * The month's amortized cost in USD, including unused servers and commitments, or `undefined` without prices. In the
   * last month of a prepaid term, it also includes a correction for earlier rounding to cents.
   */
  readonly cost: LowPlanHigh | undefined;
  /** The part of `cost` that is for unused servers and commitments. It is 0 without prices. */
  readonly idle: number;
  /** The part of the TCO that is not paid: the use of existing hosts, and of whatever was paid for before the forecast. */
  readonly depreciation: number;
  /** The part of the recurring payment that is billed by use: object storage, traffic and managed metrics. */
  readonly metered: number;
  /** The part of `metered` that is for data transfer. */
  readonly transfer: number;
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
