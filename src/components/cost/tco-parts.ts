// Defines the names and colors of the TCO components.

import type {TcoComponentId} from "../../lib/analyses/growth/annual-cost.js";
import {tcoComponentLabels} from "../../lib/analyses/growth/annual-cost.js";
import {el} from "../dom.js";

const tcoComponentColors: Readonly<Record<TcoComponentId, string>> = {
  upfront: "var(--tier-fleet)",
  later: "var(--tier-observability)",
  recurring: "var(--accent)",
  depreciation: "var(--tier-platform)",
  owed: "var(--tier-thanos)"
};

export function renderTcoComponentLegendLabel(part: TcoComponentId, name = tcoComponentLabels[part]): HTMLElement {
  return el("span", "", el("i", {class: "swatch", style: `background: ${tcoComponentColors[part]}`}), name);
}
