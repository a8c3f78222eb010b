// Reads and writes the page's query and anchor. Use it instead of `location`, because a long query is in the fragment.

import {type Address, formatAddress, parseAddress} from "../../lib/inputs/scenario/address.js";
import {readTabStorage, writeTabStorage} from "./browser-storage.js";
import {restartPrerender} from "./prerender.js";

let last: (Address & Pick<Location, "search" | "hash">) | undefined;

/** The query that the tab had before this page, with at least its "?". It is "" in a new tab or without storage. */
let previousQuery: string | undefined;
let isReloading = false;

function read(): Address {
  if (previousQuery === undefined) joinTab();

  const {search, hash} = location;
  if (last?.search === search && last.hash === hash) return last;

  // A jump to an anchor replaces the fragment, but not the plan.
  const {query, ...parsed} = parseAddress(location);
  last = {...parsed, search, hash, query: query ?? (last?.search === search ? last.query : undefined)};
  return last;
}

/** Back and Forward change only the page, so they bring the tab's latest query along. Any other address replaces it. */
function joinTab(): void {
  previousQuery = readTabStorage("query");
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (navigation?.type === "back_forward") restoreTabQuery();
  else writeTabStorage("query", readQuery() || "?");
}

function restoreTabQuery(): void {
  const stored = readTabStorage("query");
  if (stored) replaceQuery(stored === "?" ? "" : stored);
}

/** Keeps the tab's document when Back or Forward returns to a page, or to an anchor, without loading it. */
export function followBackAndForward(): void {
  const readTab = () => readTabStorage("query") + readTabStorage("history");
  let left = "";
  addEventListener("pagehide", () => {
    left = readTab();
  });
  addEventListener("pageshow", ({persisted}) => {
    if (!persisted || readTab() === left) return;
    restoreTabQuery();
    reloadPage();
  });
  addEventListener("popstate", () => {
    const {query, search} = last ?? {};
    if (query !== undefined && search !== location.search) replaceQuery(query);
    // A whole link differs from its truncated copy only in the fragment.
    if (query === undefined && read().query !== undefined) reloadPage();
  });
}

/** Loads the page again. A result that arrives until then no longer changes the address. */
export function reloadPage(): void {
  isReloading = true;
  location.reload();
}

export const readPreviousQuery = (): string => previousQuery ?? "";

/** Returns the page's query with its "?", or "" if it has none. */
export const readQuery = (): string => read().query ?? "";

/** Returns the page's anchor with its "#", or "" if it has none. */
export const readAnchor = (): string => read().anchor;

export function listAddressProblems(): string[] {
  const {query, isTooLarge} = read();
  if (query !== undefined) return [];
  return isTooLarge
    ? ["This link has too many settings to be a plan, so the example plan is shown"]
    : ['This link is incomplete, so the example plan is shown. Copy the whole link, including the part after "#"'];
}

export function replaceQuery(query: string): void {
  if (isReloading) return;

  const anchor = readAnchor();
  const address = formatAddress(query, anchor);
  if (address !== location.search + location.hash) {
    history.replaceState(null, "", location.pathname + address);
    restartPrerender();
  }
  last = {search: location.search, hash: location.hash, query, anchor};
  writeTabStorage("query", query || "?");
}

/** Moves a long query into the fragment, or back into it after a jump to an anchor. */
export function normalizeAddress(): void {
  if (readQuery()) replaceQuery(readQuery());
}
