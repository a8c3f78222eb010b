/** Loads the item descriptions of the order list. */

import {FileAttachment} from "observablehq:stdlib";
import type {Operations} from "../lib/catalog/tables.js";

export async function loadOrderTexts(): Promise<Operations["orders"]> {
  return (await FileAttachment("../data/orders.json").json()) as Operations["orders"];
}
