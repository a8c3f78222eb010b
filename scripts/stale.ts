// `npm run stale` lists the prices and data rows that are due for review.

import {findStaleData, listStaleData} from "./stale-data.js";

console.log(listStaleData(await findStaleData()).join("\n") || "All prices and data rows are up to date.");
