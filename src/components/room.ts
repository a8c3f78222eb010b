import * as Plot from "@observablehq/plot";
import {max, min} from "d3-array";
import {html} from "htl";
import {dateText} from "../lib/growth/dates.js";
import {type Action, whenWords} from "../lib/growth/outlook.js";
import {type Room, type RoomRow, roomCells} from "../lib/growth/room.js";
import {formatCount, formatNumber, lowerFirst, upperFirst} from "../lib/text/format.js";
import {chart} from "./chart.js";
import {firstFew, table} from "./table.js";

interface Ahead {
  readonly room: Pick<Room, "enough" | "months" | "shortages">;
  readonly actions: readonly Action[];
}

/** The room beside what to do, whose numbers stand on the axis of time; `pages` is the way to the other pages. */
export function roomAndSteps(ahead: Ahead, today: string, pages = "./"): HTMLElement {
  return html`<div class="plan"><div id="steps">${roomChart(ahead)}</div><section id="purchases"><h2>What to do, and when</h2>${stepList(ahead.actions, today, pages)}</section></div>`;
}

interface Dated {
  readonly date: string;
}

/** How wide the number of a step is. */
const STEP = 22;
const day = (date: string) => new Date(`${date}T00:00:00Z`);
/** As many steps as stand beside the chart. */
const FIRST_STEPS = 6;
/** Room for more than so many times the fleet would flatten its line, and is told in words. */
const MOST_ROOM = 4;
const margins = {marginLeft: 48, marginRight: 52, marginTop: 28, marginBottom: 66};

/** The fleet against the room there is for it, both in clusters. Where the room steps up, a day has two points. */
function roomChart({room: {enough, months, shortages}, actions}: Ahead): HTMLElement {
  const [first, last] = [months[0], months.at(-1)];
  if (!first || !last) return html`<div hidden></div>`;
  const largest = max(months, ({clusters}) => clusters) ?? 1;
  const top = Math.max(
    1.05 * largest,
    Math.min(MOST_ROOM * largest, 1.03 * (max(months, ({room}) => room ?? Infinity) ?? 0))
  );
  const lowest = Math.min(min(months, ({clusters}) => clusters) ?? 0, enough ?? top);
  const bottom = Math.max(0, lowest - 0.35 * (top - lowest));
  const points = months.flatMap(({date, clusters, room}, index) => {
    const before = index ? (shortages.find((one) => one.date === date)?.clusters ?? room) : enough;
    return [before, room].map((most) => ({date: day(date), clusters, room: Math.min(top, most ?? top)}));
  });
  const levels = months.filter(({room}, index) => room !== months[index - 1]?.room);
  const floor = enough ?? top;
  const shown = actions.slice(0, actions.length > FIRST_STEPS + 2 ? FIRST_STEPS : undefined);
  const drawn = chart(
    "How many clusters there is room for",
    (width) => {
      const span = width - margins.marginLeft - margins.marginRight;
      const pixel = (+day(last.date) - +day(first.date)) / span;
      const place = (date: string) => Math.max(0, (+day(date) - +day(first.date)) / pixel);
      const dateAt = (x: number) => new Date(+day(first.date) + x * pixel);
      const apart = <T extends Dated>(all: readonly T[], gap: number) => {
        let taken = -gap;
        return all.filter(({date}) => {
          if (place(date) < taken + gap) return false;
          taken = place(date);
          return true;
        });
      };
      const steps: number[] = [];
      for (const {date} of shown) steps.push(Math.max(place(date), (steps.at(-1) ?? -STEP) + STEP));
      const lane = {frameAnchor: "bottom", dy: 16} as const;
      const sides = <T extends Dated>(all: readonly T[], options: Plot.TextOptions) =>
        [false, true].map((isEnd) =>
          Plot.text(
            all.filter(({date}) => span - place(date) < 70 === isEnd),
            {
              x: ({date}) => day(date),
              textAnchor: isEnd ? "end" : "start",
              dx: isEnd ? -7 : 7,
              fontWeight: 600,
              ...options
            }
          )
        );
      return {
        ...{width, height: width < 500 ? 320 : 380, ...margins},
        x: {
          type: "utc",
          domain: [day(first.date), day(last.date)],
          label: null,
          ticks: width / 110,
          tickSize: 0,
          tickPadding: 34
        },
        y: {
          domain: [bottom, top],
          grid: true,
          label: "Clusters",
          labelArrow: false,
          ticks: 4,
          tickSize: 0,
          tickFormat: formatNumber
        },
        marks: [
          Plot.areaY(points, {x: "date", y1: "clusters", y2: (d) => Math.max(d.clusters, d.room), fill: "var(--room)"}),
          Plot.areaY(points, {x: "date", y1: floor, y2: (d) => Math.max(floor, d.clusters), fill: "var(--short)"}),
          Plot.ruleY(shortages.length ? [floor] : [], {stroke: "var(--warm)", strokeDasharray: "4 4"}),
          Plot.ruleX(shortages, {x: ({date}) => day(date), y1: bottom, y2: "clusters", stroke: "var(--warm)"}),
          Plot.lineY(points, {x: "date", y: ({room}) => (room < top ? room : undefined), strokeWidth: 2}),
          Plot.lineY(points, {x: "date", y: "clusters", stroke: "var(--accent)", strokeWidth: 3}),
          Plot.dot(shortages, {
            x: ({date}) => day(date),
            y: "clusters",
            r: 4.5,
            stroke: "var(--warm)",
            strokeWidth: 2,
            fill: "var(--bg)"
          }),
          sides(apart(shortages, 150), {
            y: bottom,
            dy: -6,
            lineAnchor: "bottom",
            lineWidth: 11,
            fill: "var(--warm)",
            text: ({lack}) => sentence(lack)
          }),
          sides(apart(levels, 110), {
            ...{y: ({room}) => Math.min(top, room ?? top), dy: -9},
            text: ({room}) =>
              room === null ? "No end of room" : `Room for ${formatNumber(room)}${room > top ? " ↑" : ""}`
          }),
          Plot.text([first], {
            x: day(first.date),
            y: "clusters",
            text: () => formatCount(first.clusters, "clusters"),
            ...fleetText,
            dy: 14
          }),
          Plot.text([last], {x: day(last.date), y: "clusters", text: () => formatNumber(last.clusters), ...fleetText}),
          Plot.ruleY(shown, {
            ...{y: bottom, dy: lane.dy, stroke: "var(--accent)", strokeOpacity: 0.4, strokeWidth: 4},
            ...{
              x1: (_, index) => dateAt(steps[index] ?? 0),
              x2: ({neededBy}, index) => dateAt(Math.max(steps[index] ?? 0, place(neededBy)))
            }
          }),
          Plot.dot(steps, {x: dateAt, ...lane, r: 10, fill: "var(--accent)", stroke: "var(--bg)"}),
          Plot.text(steps, {
            x: dateAt,
            ...lane,
            lineAnchor: "middle",
            text: (_, index) => index + 1,
            fill: "var(--bg)",
            fontWeight: 700
          })
        ]
      };
    },
    [
      `The fleet goes from ${formatCount(first.clusters, "clusters")} to ${formatNumber(last.clusters)} in ${dateText(last.date)}.`,
      ...(shortages.length || enough === null ? [] : [`There is room for ${formatNumber(enough)}.`]),
      ...shortages.map(
        ({date, clusters, lack}) => `The room for ${formatNumber(clusters)} ends in ${dateText(date)}: ${lack}.`
      )
    ].join(" ")
  );
  drawn.append(
    html`<p class="key"><span><i></i>your fleet</span><span><i class="has"></i>room for it</span>${shortages.length ? html`<span><i class="short"></i>no room if you do nothing</span>` : ""}</p>`
  );
  return drawn;
}

const fleetText = {textAnchor: "start", dx: 7, fill: "var(--accent)", fontWeight: 700} as const;
const sentence = (text: string) => (text.startsWith("etcd") ? text : upperFirst(text));

const places: Readonly<Record<Action["kind"], readonly [text: string, page: string]>> = {
  order: ["Order list", "bill"],
  reserve: ["Order list", "bill"],
  flags: ["Files for this plan", "configuration"],
  version: ["Files for this plan", "configuration"],
  quota: ["Quotas", "limits"],
  limit: ["Limits", "limits"],
  "management-clusters": ["Files for this plan", "configuration"]
};

/** What to do and when, the next first, each with its reason and the page that has what it takes. */
function stepList(actions: readonly Action[], today: string, pages: string): HTMLElement {
  const items = actions.map((action) => {
    const [text, page] = places[action.kind];
    return html<HTMLLIElement>`<li><b>${whenWords(action, today)}:</b> ${lowerFirst(action.what)}<small>${sentence(action.why)}.</small><a href=${`${pages}${page}.html`}>${text}</a></li>`;
  });
  return html`<div><ol class="do">${items}</ol>${firstFew(items, FIRST_STEPS)}</div>`;
}

/** How far a meter goes, as a multiple of what is full. */
const METER = 1.7;

/**
 * What runs out first. The rows are `aheadOf(scenario, catalog, today).room.rows` for a fleet that grows until a day, and
 * `roomNow(scenario, catalog).rows` for one as it is.
 */
export function roomTable(rows: readonly RoomRow[], until?: string): HTMLElement {
  const part = (used: number, capacity: number) => `${(100 * Math.min(METER, used / capacity || 0)) / METER}%`;
  const cells = rows.map((row) => {
    const {now, later, enough, until: ends} = roomCells(row);
    const full = part(1, 1);
    return {
      What: html`${row.name} <small>${row.note}</small>`,
      " ": html`<span class="meter" aria-hidden="true" style=${{"--full": full}}><i class="later" style=${{width: part(row.later ?? 0, row.capacity)}}></i><i style=${{width: part(row.used, row.capacity)}}></i></span>`,
      Now: now,
      ...(until && {[dateText(until)]: html`<span>${later}</span>`}),
      "Enough for": html`<b class=${ends && "soon"}>${enough}</b> <small>${ends}</small>`
    };
  });
  const bars = until ? `Dark is used now, light by ${dateText(until)}` : "The bar is what is used";
  const made = table(`If you buy nothing after the start. ${bars}; the line is full.`, cells, {few: 4});
  made.classList.add("runs-out");
  return made;
}
