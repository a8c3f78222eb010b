// Creates the interactive map. The pointer or the arrow keys move a cursor over its cells, and a click or Enter selects
// a fleet.

import {svg} from "htl";
import type {ScaleMapFleetSize} from "../../lib/analyses/sweep/fleet-summary.js";
import {
  findMapCell,
  getFleetSizeAtGridPoint,
  isValidMapCell,
  type ScaleMapCellPosition
} from "../../lib/analyses/sweep/map-grid.js";
import {renderChart} from "../chart.js";
import {el} from "../dom.js";
import type {CalculatedScaleMap} from "./calculate-map.js";
import {
  computeScaleMapGeometry,
  convertFleetSizeToPixel,
  convertPixelToFleetSize,
  type ScaleMapGeometry
} from "./map-frame.js";
import {
  drawGrowthPathOverlay,
  drawMapCursor,
  type GrowthPathOverlayData,
  listBoxesCoveredByOverlay
} from "./map-overlay.js";
import {buildMapPlotOptions, type ScaleMapPlotContent} from "./map-plot.js";

export interface InteractiveScaleMapProps {
  /** Called with the fleet size under the cursor, or with `undefined` when the cursor leaves the map. */
  readonly onPoint: (fleet: ScaleMapFleetSize | undefined) => void;
  readonly onSelect: (fleet: ScaleMapFleetSize) => void;
}

export interface ScaleMapRenderData
  extends Pick<CalculatedScaleMap, "axes" | "patches">,
    Pick<ScaleMapPlotContent, "palette" | "tiers"> {
  readonly title: string;
}

export interface InteractiveScaleMap {
  readonly element: HTMLElement;
  readonly draw: (drawing: ScaleMapRenderData) => void;
  /** Redraws the fleet marker and its growth line without redrawing the areas. */
  readonly showOverlay: (overlay: GrowthPathOverlayData) => void;
}

const MARKER_REACH_PX = 10;

const arrowKeys: Readonly<Record<string, ScaleMapCellPosition>> = {
  ArrowLeft: {column: -1, row: 0},
  ArrowRight: {column: 1, row: 0},
  ArrowDown: {column: 0, row: -1},
  ArrowUp: {column: 0, row: 1}
};

export function createInteractiveScaleMap({onPoint, onSelect}: InteractiveScaleMapProps): InteractiveScaleMap {
  let frame: ScaleMapGeometry | undefined;
  let overlay: GrowthPathOverlayData | undefined;
  let cursor: ScaleMapCellPosition | undefined;

  const fleetLayer = svg`<g></g>`;
  const cursorLayer = svg`<g></g>`;
  const layers = svg`<g>${fleetLayer}${cursorLayer}</g>` as SVGGElement;
  const element = el("div", {
    class: "scale-map",
    role: "application",
    tabindex: "0",
    "aria-label": "Scale map",
    "aria-description": "Use the arrow keys to compare fleet sizes, and press Enter to select one."
  });

  function draw({title, axes, ...content}: ScaleMapRenderData): void {
    if (JSON.stringify(axes) !== JSON.stringify(frame?.axes)) moveCursor(undefined);
    const buildOptions = (width: number) => {
      frame = computeScaleMapGeometry(axes, width);
      drawOverlay();
      return buildMapPlotOptions(
        frame,
        {...content, covered: overlay ? listBoxesCoveredByOverlay(frame, overlay) : []},
        layers
      );
    };
    // Measuring forces a layout, so only the first drawing does it.
    element.replaceChildren(renderChart(title, buildOptions, "", frame?.width ?? element.clientWidth));
  }

  function showOverlay(next: GrowthPathOverlayData): void {
    overlay = next;
    drawOverlay();
  }

  function drawOverlay(): void {
    if (frame && overlay) fleetLayer.replaceChildren(...drawGrowthPathOverlay(frame, overlay));
  }

  function moveCursor(next: ScaleMapCellPosition | undefined): void {
    if (!frame || (next?.column === cursor?.column && next?.row === cursor?.row)) return;
    cursor = next;
    cursorLayer.replaceChildren(cursor ? drawMapCursor(frame, cursor) : "");
    onPoint(cursor && getFleetSizeAtGridPoint(frame.axes, cursor));
  }

  function select(cell: ScaleMapCellPosition | undefined): void {
    if (frame && cell) onSelect(getFleetSizeAtGridPoint(frame.axes, cell));
    moveCursor(undefined);
  }

  function findCellUnderPointer({clientX, clientY}: MouseEvent): ScaleMapCellPosition | undefined {
    const matrix = layers.getScreenCTM();
    if (!frame || !matrix) return undefined;
    const fleet = convertPixelToFleetSize(frame, new DOMPoint(clientX, clientY).matrixTransform(matrix.inverse()));
    return fleet.machines >= fleet.clusters ? findMapCell(frame.axes, fleet) : undefined;
  }

  /** Returns the fleet that needs the next management cluster, if the pointer is on its marker. */
  function findMarkerUnderPointer({clientX, clientY}: MouseEvent): ScaleMapFleetSize | undefined {
    const matrix = layers.getScreenCTM();
    if (!frame || !matrix || !overlay?.next) return undefined;
    const pointer = new DOMPoint(clientX, clientY).matrixTransform(matrix.inverse());
    const {x, y} = convertFleetSizeToPixel(frame, overlay.next);
    return Math.hypot(pointer.x - x, pointer.y - y) <= MARKER_REACH_PX ? overlay.next : undefined;
  }

  /** Moves the cursor by one map cell. If there is no cursor yet, it starts from the current fleet's map cell. */
  function step({column, row}: ScaleMapCellPosition): void {
    const [fleet] = overlay?.path ?? [];
    const from = cursor ?? (frame && fleet && findMapCell(frame.axes, fleet));
    if (!frame || !from) return;
    const next = {column: from.column + column, row: from.row + row};
    moveCursor(isValidMapCell(frame.axes, next) ? next : from);
  }

  element.addEventListener("pointermove", (event) => moveCursor(findCellUnderPointer(event)));
  element.addEventListener("pointerleave", () => moveCursor(undefined));
  element.addEventListener("blur", () => moveCursor(undefined));
  element.addEventListener("click", (event) => {
    const marked = findMarkerUnderPointer(event);
    if (marked) onSelect({clusters: marked.clusters, machines: marked.machines});
    select(marked ? undefined : findCellUnderPointer(event));
  });
  element.addEventListener("keydown", (event) => {
    if (event.target !== element || event.altKey || event.ctrlKey || event.metaKey) return;
    const direction = arrowKeys[event.key];
    if (direction) step(direction);
    else if (cursor && (event.key === "Enter" || event.key === " ")) select(cursor);
    else if (cursor && event.key === "Escape") moveCursor(undefined);
    else return;
    event.preventDefault();
  });

  return {element, draw, showOverlay};
}
