// Links to the comparison with the NKP scaling guide.

import {el} from "../dom.js";
import {getSiteRootUrl} from "../site-root.js";

export const renderGuideLink = (text = "Compare with the NKP guide"): HTMLElement =>
  el("a", {href: `${getSiteRootUrl()}pages/guide.html`, class: "screen-only site-only"}, text);
