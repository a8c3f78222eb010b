// Recognizes a price book among the CSV files that users import.

import type {TableParseOptions} from "../../common/text/tables.js";

/** The rules that recognize the header row of a price book CSV. */
export const priceCsvParseOptions: TableParseOptions = {
  columns: "id and usd, or id and likely",
  isHeader: (names) => names.includes("id") && (names.includes("usd") || names.includes("likely")),
  findDateColumn: (names) => names.indexOf("as_of")
};
