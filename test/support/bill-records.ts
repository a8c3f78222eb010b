// Parses the BOM's CSV export for tests.

import {autoType, csvParse} from "d3";
import {formatDetailedBomCsv} from "../../src/lib/outputs/released/detailed-bom-csv.js";

/** Returns the rows of the BOM CSV, with numeric cells parsed as numbers. */
export const billRecords = (...args: Parameters<typeof formatDetailedBomCsv>): Record<string, string & number>[] =>
  csvParse(formatDetailedBomCsv(...args).replace("\ufeff", ""), autoType) as unknown as Record<
    string,
    string & number
  >[];
