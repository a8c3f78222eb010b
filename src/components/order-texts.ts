// Loads the item descriptions of the order list.

import {FileAttachment} from "observablehq:stdlib";
import type {OperationsTables} from "../lib/catalog/tables.js";

export async function loadPurchaseOrderDescriptions(): Promise<OperationsTables["orders"]> {
  return (await FileAttachment("../data/orders.json").json()) as OperationsTables["orders"];
}
