// Links to "What you have" on the Orders page, where existing hardware is entered.

import {formatAddress} from "../../lib/inputs/scenario/address.js";
import {el} from "../dom.js";
import {getSiteRootUrl} from "../site-root.js";
import {readQuery} from "../state/address.js";

export const getWhatYouHaveUrl = (): string =>
  `${getSiteRootUrl()}pages/orders.html${formatAddress(readQuery(), "#have")}`;

/** The link has no query, so that it carries the scenario at the time of the click. */
export const createWhatYouHaveLink = (text = "What you have"): HTMLElement =>
  el("a", {href: `${getSiteRootUrl()}pages/orders.html#have`, class: "site-only"}, text);
