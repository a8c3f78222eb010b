// Draws Observable Plot charts, and lays out the labels of horizontal bar charts.

import * as Plot from "@observablehq/plot";
import {renderFigure} from "./figure.js";

/** Renders the chart that `options` describes for each width. The other parameters are those of `renderFigure()`. */
export function renderChart(
  title: string,
  options: (width: number) => Plot.PlotOptions,
  description = "",
  knownWidth = 0
): HTMLElement {
  return renderFigure(title, (width) => Plot.plot(options(width)), description, knownWidth);
}

/** A generous estimate of a character's width in pixels. It suits short axis labels, which have few spaces. */
const WIDE_CHARACTER_PX = 8;
const AVERAGE_CHARACTER_PX = 7;
const LINE_HEIGHT_PX = 13;
const TICK_PX = 14;

/** Returns the maximum width of y-axis labels in pixels. It is at most half the chart, so that bars fit on a phone. */
const getMaxAxisLabelWidth = (width: number): number => Math.min(370, width / 2);

/** Creates a y-axis whose labels wrap to fit a chart of the given width. */
export const createWrappingYAxis = (width: number): Plot.CompoundMark =>
  Plot.axisY({label: null, lineWidth: (getMaxAxisLabelWidth(width) - TICK_PX) / (LINE_HEIGHT_PX + 1)});

/** The Plot options that size a horizontal bar chart to fit its labels. Lengths are in pixels. */
export interface BarChartLayout {
  readonly width: number;
  readonly height: number;
  readonly marginLeft: number;
  readonly marginRight: number;
  readonly y: {readonly label: null; readonly domain: readonly string[]};
}

/** Computes the size and margins of a horizontal bar chart. Every row is tall enough for the longest wrapped label. */
export function computeBarChartLayout(width: number, names: readonly string[], minRowHeight = 26): BarChartLayout {
  const longest = Math.max(...names.map(({length}) => length));
  const labelWidth = Math.min(WIDE_CHARACTER_PX * longest, getMaxAxisLabelWidth(width) - TICK_PX);
  // Wrapped labels use the wider estimate, because lines break only between words.
  const lines =
    AVERAGE_CHARACTER_PX * longest <= labelWidth ? 1 : Math.ceil((WIDE_CHARACTER_PX * longest) / labelWidth);
  const height = 50 + names.length * Math.max(minRowHeight, LINE_HEIGHT_PX * lines + 4);
  return {width, height, marginLeft: labelWidth + TICK_PX, marginRight: 60, y: {label: null, domain: names}};
}
