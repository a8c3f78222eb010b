// Reads the lists that map items in the source guides to data rows.

import {readFileSync} from "node:fs";

/** A short description of a guide item, and the rows that cover it. */
type Item = readonly [item: string, ...targets: string[]];

/** Reads test/golden/NAME.txt, which has one list per line: "title | item > target target | item > target". */
export function readGuideItems(name: string): [title: string, items: Item[]][] {
  const lines = readFileSync(`test/golden/${name}.txt`, "utf8").trim().split("\n");
  return lines.map((line) => {
    const [title = "", ...items] = line.split(" | ");
    return [title, items.map((text): Item => [text.split(" > ")[0] ?? "", ...(text.split(" > ")[1] ?? "").split(" ")])];
  });
}
