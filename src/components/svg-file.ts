// Exports a chart as a standalone SVG file.

import {svg} from "htl";

const INLINED_STYLES = ["fill", "stroke", "font-family", "font-size", "font-weight", "opacity"] as const;
const MARGIN_PX = 16;
const TITLE_HEIGHT_PX = 32;

/**
 * Serializes a chart as standalone SVG for slides, with its title and the page's colors, fonts and background inlined.
 */
export function serializeChartAsSvg(chart: SVGSVGElement, title: string): string {
  const copy = chart.cloneNode(true) as SVGSVGElement;
  const copies = [copy, ...copy.querySelectorAll<SVGElement>("*")];
  for (const [index, original] of [chart, ...chart.querySelectorAll("*")].entries()) {
    const style = getComputedStyle(original);
    for (const name of INLINED_STYLES) copies[index]?.style.setProperty(name, style.getPropertyValue(name));
  }

  const {width, height} = chart.getBoundingClientRect();
  for (const [name, value] of Object.entries({width, height, x: MARGIN_PX, y: MARGIN_PX + TITLE_HEIGHT_PX}))
    copy.setAttribute(name, String(value));
  copy.style.overflow = "visible"; // Labels can extend slightly past the chart, as they do on the page.

  const {color, fontFamily, backgroundColor: background} = getComputedStyle(document.body);
  const heading = svg`<text x=${MARGIN_PX} y=${MARGIN_PX + TITLE_HEIGHT_PX / 2} fill=${color} font-family=${fontFamily} font-size="16" font-weight="650">${title}</text>`;
  const sheet = svg`<svg width=${width + 2 * MARGIN_PX} height=${height + 2 * MARGIN_PX + TITLE_HEIGHT_PX} style=${{background}}>${heading}${copy}</svg>`;
  return new XMLSerializer().serializeToString(sheet);
}
