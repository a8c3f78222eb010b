// Draws the architecture diagram, for the memo, added pages and the SVG download.

import {buildArchitectureDiagram} from "../lib/analyses/bom/architecture.js";
import {renderArchitectureSvg} from "../lib/outputs/architecture-svg.js";
import {el} from "./dom.js";
import {buildBomInCurrency, type PlanRenderContext} from "./state/live-plan.js";
import {makeFocusableWhenScrollable} from "./table.js";

/** Renders the diagram, which scrolls in a box that is too narrow for its text. */
export function renderDiagram(live: PlanRenderContext): HTMLElement {
  const architecture = buildArchitectureDiagram(live.bomPlan, buildBomInCurrency(live, live.currency));
  const markup = renderArchitectureSvg(architecture, live.bomPlan, {hasTitle: false});
  const svg = new DOMParser().parseFromString(markup, "image/svg+xml").documentElement;
  return makeFocusableWhenScrollable(
    el("div", {class: "diagram", role: "region", "aria-label": "Architecture diagram"}, svg)
  );
}
