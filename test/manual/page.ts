// Puts calculated figures into the text of a page. A test compares the result with the page, and `npm run baseline`
// writes it.

import {readFileSync} from "node:fs";
import {resolve} from "node:path";
import {expect} from "vitest";

/** Returns the text of a page with some of its figures replaced. */
export type Edit = (text: string) => string | Promise<string>;

/** Matches an amount, a share or a month, such as "$1,200.50", "3.5%" or "October 2027". */
const FIGURE = String.raw`(?:\$?\d(?:[\d,.]*\d)?%?|[A-Z][a-z]+ \d{4})`;

const escapePattern = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");

/**
 * Replaces the figures of one passage.
 *
 * @param wording the passage, with a # for each figure
 * @throws Error unless the text has the passage exactly once
 */
export function replaceFigures(text: string, wording: string, figures: readonly (string | number)[]): string {
  const parts = wording.split("#");
  const pattern = new RegExp(parts.map(escapePattern).join(FIGURE), "g");
  expect(text.match(pattern) ?? [], wording).toHaveLength(1);
  expect(figures, wording).toHaveLength(parts.length - 1);
  return text.replace(pattern, () => String.raw({raw: parts}, ...figures));
}

/** Replaces the cells after the label of a table's row. */
export const replaceRow = (text: string, label: string, cells: readonly (string | number)[]): string =>
  replaceFigures(text, `\n| ${label} |${" # |".repeat(cells.length)}\n`, cells);

/** Checks that the edits leave a page as it is. */
export async function expectInSync(page: string, edits: readonly Edit[]): Promise<void> {
  let text = readFileSync(page, "utf8");
  for (const edit of edits) text = await edit(text);
  await expect(text).toMatchFileSnapshot(resolve(page));
}
