// `npm run stale` lists the prices and data rows that are due for review.

import {findStaleData, listStaleData, summarizeStaleData} from "./stale-data.js";

const stale = await findStaleData();
console.log([...listStaleData(stale), summarizeStaleData(stale)].join("\n"));
