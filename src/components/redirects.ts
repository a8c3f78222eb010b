// Redirects links to pages that have moved, so that saved links keep working.

import {formatAddress} from "../lib/inputs/scenario/address.js";
import {movedPages} from "../navigation/moved.js";
import {readQuery} from "./state/address.js";

/** Returns the URL of the section that replaced a page, with the current scenario. It is relative to that page. */
export function formatMovedPageUrl(formerPage: string): string {
  const [page, id] = (movedPages[formerPage] ?? "").split("#");
  return `../pages/${page}.html${formatAddress(readQuery(), `#${id}`)}`;
}
