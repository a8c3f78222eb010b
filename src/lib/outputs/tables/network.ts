// Builds the network table for the network team: the links, load balancers and addresses of the BOM, and then those at
// the end of the forecast.

import type {GrowthForecast} from "../../analyses/growth/forecast.js";
import {getDisplayCurrency} from "../../common/text/currency.js";
import {toSheetRecords} from "../sheet.js";
import {defineNetworkSheet, listDatedNetworkRows, listPlansToExport} from "../storage-network.js";
import type {ReadableTable} from "./table.js";

export function buildNetworkTable(forecast: GrowthForecast): ReadableTable {
  const currency = getDisplayCurrency(forecast.bomPlan.inputs);
  const sheet = defineNetworkSheet(currency);
  const monthly = `Monthly (${currency.code})`;
  const records = toSheetRecords(sheet, listDatedNetworkRows(listPlansToExport(forecast), forecast.catalog));

  return {
    title: "Network requirements",
    headings: Object.keys(sheet.columns),
    csvHeadings: [],
    rows: records.map((row) => ({...row, [monthly]: row[monthly] && Number(row[monthly])})),
    amounts: [monthly],
    terminal: {
      groups: ["Period", "Date"],
      name: "Name",
      details: ["Type", "Traffic", "Quantity", monthly]
    }
  };
}
