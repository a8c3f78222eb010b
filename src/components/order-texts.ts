// Loads the item descriptions of the purchase list.

import {FileAttachment} from "observablehq:stdlib";
import type {OperationsTables} from "../lib/inputs/catalog/tables.js";

export function loadPurchaseOrderDescriptions(): Promise<OperationsTables["orders"]> {
  return FileAttachment("../data/orders.json").json();
}
