// Redirects links to pages and sections that have moved, so that old URLs keep working.

import {formatAddress} from "../lib/inputs/scenario/address.js";
import {resolveMovedSection} from "../navigation/moved.js";
import {findPageByUrl} from "../navigation/pages.js";
import {readAnchor, readQuery} from "./state/address.js";

/**
 * Returns the URL of a section ("page#id") with the current scenario's query. `root` is the site root's relative URL.
 */
export function formatSectionUrl(section: string, root: string): string {
  const [page = "", id] = section.split("#");
  return `${root}${page && `pages/${page}.html`}${formatAddress(readQuery(), `#${id}`)}`;
}

/** Redirects the browser if the section in the current URL has moved. */
export function redirectIfSectionMoved(): void {
  const page = findPageByUrl(location.pathname).path.replace("pages/", "");
  // An added page is not in the list of pages, and none of its sections has moved.
  if (!page && /\/pages\/[^/]+$/.test(location.pathname) && !location.pathname.endsWith("/index.html")) return;
  const requested = page + readAnchor();
  const current = resolveMovedSection(requested);
  if (current === requested) return;

  const [targetPage, section] = current.split("#");
  location.replace(targetPage === page ? `#${section}` : formatSectionUrl(current, page ? "../" : "./"));
}
