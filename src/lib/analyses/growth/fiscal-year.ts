// Assigns dates to fiscal years and quarters.

import {groups} from "d3-array";
import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {growthFields} from "../../inputs/scenario/growth-fields.js";

const MONTHS_PER_QUARTER = 3;

export interface FiscalPeriod {
  /** "2027" for a calendar year. Other fiscal years are named for the year in which they end, such as "FY2028". */
  readonly year: string;
  /** The quarter of the fiscal year, from "Q1" to "Q4". */
  readonly quarter: string;
}

/** Returns the fiscal year and quarter that contain an ISO date. */
export function getFiscalPeriod(date: string, {fiscalYearStart}: Pick<Scenario, "fiscalYearStart">): FiscalPeriod {
  const [year = 0, month = 1] = date.split("-").map(Number);
  const firstMonth = growthFields.fiscalYearStart.options.indexOf(fiscalYearStart) + 1;
  const monthsIntoYear = (month - firstMonth + MONTHS_PER_YEAR) % MONTHS_PER_YEAR;

  return {
    year: firstMonth === 1 ? String(year) : `FY${month >= firstMonth ? year + 1 : year}`,
    quarter: `Q${Math.floor(monthsIntoYear / MONTHS_PER_QUARTER) + 1}`
  };
}

/** Groups the months that a forecast pays for by year, which is the calendar year by default. The horizon date is not paid. */
export function groupByYear<Month extends {readonly fleet: {readonly date: string}}>(
  months: readonly Month[],
  calendar: Pick<Scenario, "fiscalYearStart"> = {fiscalYearStart: growthFields.fiscalYearStart.options[0]}
): [year: string, months: Month[]][] {
  return groups(months.slice(0, -1), ({fleet}) => getFiscalPeriod(fleet.date, calendar).year);
}
