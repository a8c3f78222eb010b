// Reads what earlier releases wrote.

import {readFileSync} from "node:fs";

/** Returns the lines of a file in test/released, such as "saved-0.12.0". */
export const readLines = (name: string): string[] =>
  readFileSync(`test/released/${name}.jsonl`, "utf8").trim().split("\n");

export const readRecords = <Recorded>(name: string): Recorded[] => readLines(name).map((line) => JSON.parse(line));
