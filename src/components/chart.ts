import * as Plot from "@observablehq/plot";
import {html, svg} from "htl";
import {save} from "./files.js";

const widths = new Map<string, number>();
const FIRST_WIDTH = 800;
/** Names and bars have no room in less: a narrower place, as on paper, gets the drawing smaller. */
const LEAST_WIDTH = 320;

/**
 * A chart by Observable Plot with its title, drawn anew when its place gets wider or narrower:
 * `chart("Used of each limit", (width) => ({width, marks: […]}))`. It is drawn at once, so that nothing shifts while a slider moves.
 *
 * @param title says what is shown and in which unit, to those who hear it as well
 * @param description what one sees in it, in a sentence or two of the same data, for those who hear it
 */
export function chart(title: string, options: (width: number) => Plot.PlotOptions, description = ""): HTMLElement {
  const place = html`<div></div>`;
  const take = async () => {
    const {svgFile} = await import("./svg-file.js");
    const drawing = place.querySelector<SVGSVGElement>("svg:last-of-type");
    if (drawing) save(`${title.slice(0, 60)}.svg`, svgFile(drawing, title), "image/svg+xml");
  };
  const button = html`<button type="button" class="quiet take" aria-label=${`Download SVG: ${title}`} onclick=${take}>Download SVG</button>`;
  const root = html`<figure class="chart"><figcaption>${title} ${button}</figcaption>${place}</figure>`;
  const draw = (width: number) => {
    const drawn = Plot.plot(options(Math.max(LEAST_WIDTH, width)));
    const picture = drawn.matches("svg") ? drawn : drawn.querySelector(":scope > svg"); // with a legend it is a figure
    for (const part of drawn.querySelectorAll("[aria-label]")) part.removeAttribute("aria-label"); // the drawing has a name
    picture?.setAttribute("role", "img");
    picture?.setAttribute("aria-label", title);
    if (description) picture?.prepend(svg`<desc>${description}</desc>`);
    place.replaceChildren(drawn);
  };
  draw(widths.get(title) ?? FIRST_WIDTH);
  const observer = new ResizeObserver(([entry]) => {
    const width = Math.round(entry?.contentRect.width ?? 0);
    if (!root.isConnected) observer.disconnect();
    else if (width && width !== widths.get(title)) draw(width);
    if (width) widths.set(title, width);
  });
  observer.observe(place);
  return root;
}

/** How wide a character is in short names, which hold less white, and in long ones. */
const [WIDE, USUAL] = [7, 6];
const LINE = 12;
const TICK = 14;

/** How wide long names at the left of a chart may be: half of it at most, so that bars have room on a phone. */
export const nameWidth = (width: number) => Math.min(370, width / 2);

/** The names at the left, in as many lines as they take. */
export const nameAxis = (width: number) => Plot.axisY({label: null, lineWidth: (nameWidth(width) - TICK) / (LINE + 1)});

/** Room for the names at the left of a chart, and a row for each that is as high as its longest name. */
export function nameRows(width: number, names: readonly string[], row = 26) {
  const longest = Math.max(...names.map(({length}) => length));
  const room = Math.min(WIDE * longest, nameWidth(width) - TICK);
  const lines = USUAL * longest <= room ? 1 : Math.ceil((WIDE * longest) / room); // a line ends with a whole word
  const height = 50 + names.length * Math.max(row, LINE * lines + 4);
  return {width, height, marginLeft: room + TICK, marginRight: 60, y: {label: null, domain: names}};
}
