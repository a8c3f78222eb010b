// Wraps a chart in a responsive, accessible figure. It does not import Plot, because an added page has its own copy.

import {memoize} from "../lib/common/engine/memoize.js";
import {el} from "./dom.js";
import {createPlanDownloadButton} from "./download.js";

const lastWidthByTitle = new Map<string, number>();
const INITIAL_WIDTH_PX = 800;
/** A chart is laid out for text of this size. */
const CHART_FONT_PX = 13;

/** Returns the factor by which a chart is enlarged, so that its text is as large as the footer's. */
const getChartScale = memoize((_windowWidth: number): number => {
  const {fontSize} = getComputedStyle(document.querySelector("footer") ?? document.body);
  return Math.max(1, Number.parseFloat(fontSize) / CHART_FONT_PX || 1);
});

/** A chart that stays on the page while its data changes. */
export interface Figure {
  readonly element: HTMLElement;
  /** Draws the chart now, and again when its width changes. The parameters are those of `renderFigure()`. */
  readonly show: (drawPlot: (width: number) => Element, description: string) => void;
}

/**
 * Renders a Plot chart with a title and a download button, and redraws it when its container's width changes. The first
 * draw is synchronous, so that the layout does not shift while a slider moves.
 *
 * @param title states what the chart shows and in which unit, and is also its accessible name
 * @param description summarizes the data in a sentence or two for screen readers
 * @param knownWidth the container's width in pixels, if the caller knows it. It saves drawing the chart a second time.
 */
export function renderFigure(
  title: string,
  drawPlot: (width: number) => Element,
  description = "",
  knownWidth = 0
): HTMLElement {
  if (knownWidth) lastWidthByTitle.set(title, knownWidth);
  const {element, show} = createFigure(title, (container, plot) => container.replaceChildren(plot));
  show(drawPlot, description);
  return element;
}

/**
 * Creates an empty figure. It follows its container's width until it is removed from the page.
 *
 * @param insert puts each new drawing in the container
 */
export function createFigure(title: string, insert: (container: Element, plot: Element) => void): Figure {
  const container = el("div", "");
  const downloadSvg = async () => {
    const {serializeChartAsSvg: svgFile} = await import("./svg-file.js");
    const drawing = container.querySelector<SVGSVGElement>("svg[role=img]");
    if (!drawing) throw new Error("the chart is empty");
    return svgFile(drawing, title, [...container.querySelectorAll("[class$=-swatch]")]);
  };
  const subject = title.replace(/ \(.*?\)|,.*/g, ""); // The file name omits units and qualifiers.
  const button = createPlanDownloadButton("Download SVG", subject, "svg", downloadSvg, {
    name: `Download SVG: ${title}`,
    className: "quiet take",
    key: "chart"
  });
  const root = el("figure", "chart", el("figcaption", "", title, " ", button), container);

  let content: Parameters<Figure["show"]> | undefined;
  const draw = (width: number) => {
    if (!content) return;

    const [drawPlot, description] = content;
    const plot = drawPlot(Math.floor(width / getChartScale(innerWidth)));
    // A chart with a legend is a figure that contains the SVG.
    const picture = plot.matches("svg") ? plot : plot.querySelector(":scope > svg");
    // The chart has one accessible name, so its marks need none.
    for (const mark of plot.querySelectorAll("[aria-label]")) mark.removeAttribute("aria-label");
    picture?.setAttribute("role", "img");
    picture?.setAttribute("aria-label", title);
    if (description)
      picture?.prepend(
        Object.assign(document.createElementNS("http://www.w3.org/2000/svg", "desc"), {textContent: description})
      );
    insert(container, plot);
  };

  const observer = new ResizeObserver(([entry]) => {
    const width = Math.round(entry?.contentRect.width ?? 0);
    if (!root.isConnected) observer.disconnect();
    else if (width && width !== lastWidthByTitle.get(title)) draw(width);
    if (width) lastWidthByTitle.set(title, width);
  });
  observer.observe(container);

  return {
    element: root,
    show(...next) {
      content = next;
      draw(lastWidthByTitle.get(title) ?? INITIAL_WIDTH_PX);
    }
  };
}
