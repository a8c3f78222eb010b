import * as Plot from "@observablehq/plot";
import {max, range, sort} from "d3-array";
import {priceBookNames} from "../lib/catalog/price-books.js";
import {paidAfter} from "../lib/cost/cost.js";
import {formatList, formatUsd, upperFirst} from "../lib/text/format.js";
import type {booksCompared} from "../lib/whatif/alternatives.js";
import {chart, colours} from "./chart.js";

const MONTHS = 60;

export function paidChart(books: ReturnType<typeof booksCompared>): HTMLElement {
  const paid = books.flatMap(({book, payments}) =>
    range(MONTHS + 1).map((after) => ({book: upperFirst(priceBookNames[book]), after, usd: paidAfter(payments, after)}))
  );
  const ends = sort(paid, ({usd}) => usd).filter(({after}) => after === MONTHS);
  const gap = (ends.at(-1)?.usd ?? 0) / 16; // a line of text: names of lines that end close together stand above one another
  const heightOf = (index: number) => max(ends.slice(0, index + 1), ({usd}, below) => usd + (index - below) * gap);
  const options = (width: number): Plot.PlotOptions => ({
    width,
    height: 280,
    marginRight: 124,
    x: {label: null, ticks: range(0, MONTHS + 1, 12)},
    y: {grid: true, label: null, tickFormat: "~s", zero: true},
    color: {range: colours},
    marks: [
      Plot.lineY(paid, {x: "after", y: "usd", stroke: "book", strokeWidth: 2, tip: true}),
      Plot.text(ends, {
        x: "after",
        y: (_, at) => heightOf(at),
        text: "book",
        fill: "book",
        textAnchor: "start",
        dx: 6,
        fontWeight: 600
      })
    ]
  });
  const sums = formatList(ends.map(({book, usd}) => `${book} ${formatUsd(usd)}`));
  return chart("Cumulative payments by month, without growth (USD)", options, `After five years: ${sums}.`);
}
