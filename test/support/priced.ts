// Exports a catalog for each price book, so that plans have a cost.

import {pricedCatalogs} from "./library.js";

export const catalogs = await pricedCatalogs();
export const {onprem, aws, gcp, azure} = catalogs;
