// Reads the tables of `headroom bom` as a script would, from their CSV files.

import {csvParse, type DSVRowArray} from "d3";
import type {GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import type {Plan} from "../../src/lib/model/plan/plan.js";
import {buildBomTable} from "../../src/lib/outputs/tables/bom.js";
import {buildPurchaseList} from "../../src/lib/outputs/tables/purchases.js";
import {formatTableCsv, type ReadableTable} from "../../src/lib/outputs/tables/table.js";

export const readTableCsv = (table: ReadableTable): DSVRowArray => csvParse(formatTableCsv(table).slice(1));

/** Returns the BOM of a plan for today's fleet. */
export const readBomCsv = (plan: Plan): DSVRowArray =>
  readTableCsv(buildBomTable({bomPlan: withoutOrder(plan)}, "2027-01-01"));

export const readPurchaseCsv = (forecast: GrowthForecast, neededBy?: string): DSVRowArray =>
  readTableCsv(buildPurchaseList(forecast, neededBy));
