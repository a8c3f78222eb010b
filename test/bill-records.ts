import {autoType, csvParse} from "d3";
import {formatDetailedBomCsv} from "../src/lib/export/plan.js";

/** The rows of the bill's CSV as programs read them. */
export const billRecords = (...of: Parameters<typeof formatDetailedBomCsv>) =>
  csvParse(formatDetailedBomCsv(...of).replace("\ufeff", ""), autoType) as unknown as Record<string, string & number>[];
