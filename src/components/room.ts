import * as Plot from "@observablehq/plot";
import {extent, max} from "d3-array";
import {html} from "htl";
import {dateText} from "../lib/growth/dates.js";
import {type Action, whenWords} from "../lib/growth/outlook.js";
import {type Room, type RoomRow, roomCells} from "../lib/growth/room.js";
import type {Plan} from "../lib/plan/plan.js";
import {formatCount, formatNumber, lowerFirst} from "../lib/text/format.js";
import {toSentenceCase} from "../lib/text/sentence-case.js";
import {chart} from "./chart.js";
import {firstFew, number, table} from "./table.js";

interface Ahead {
  readonly room: Pick<Room, "enough" | "months" | "shortages">;
  readonly actions: readonly Action[];
}

/** The room beside what to do, whose numbers stand on the axis of time; `pages` is the way to the other pages. */
export function roomAndSteps(ahead: Pick<Ahead, "room" | "actions">, today: string, pages = "./"): HTMLElement {
  return html`<div class="plan"><div id="steps">${roomChart(ahead)}</div><section id="purchases"><h2>Action plan</h2>${stepList(ahead.actions, today, pages)}</section></div>`;
}

interface Dated {
  readonly date: string;
}

type RoomMonth = Room["months"][number];

/** How wide the number of a step, the name of a level and a reason are, in pixels. */
const [STEP, LABEL, REASON] = [27, 95, 125];
const day = (date: string) => new Date(`${date}T00:00:00Z`);
/** As many steps as stand beside the chart. */
const FIRST_STEPS = 6;
/** Room for more than so many times the fleet would flatten its line, and is told in words. */
const MOST_ROOM = 4;
const margins = {marginLeft: 48, marginRight: 52, marginTop: 28, marginBottom: 66};

function roomChart({room, actions}: Pick<Ahead, "room" | "actions">): HTMLElement {
  const {enough, months, shortages} = room;
  const [first, last] = [months[0], months.at(-1)];
  if (!first || !last) return html`<div hidden></div>`;
  const steps = actions.slice(0, actions.length > FIRST_STEPS + 2 ? FIRST_STEPS : undefined);
  const description = [
    `The fleet goes from ${formatCount(first.clusters, "clusters")} to ${formatNumber(last.clusters)} in ${dateText(last.date)}.`,
    ...(shortages.length || enough === null ? [] : [`Capacity is ${formatCount(enough, "clusters")}.`]),
    ...shortages.map(
      ({date, clusters, lack}) =>
        `The fleet exceeds the capacity of ${formatCount(clusters, "clusters")} in ${dateText(date)}: ${lack}.`
    )
  ];
  const drawn = chart("Capacity vs. forecast", (width) => roomPlot(room, steps, width), description.join(" "));
  drawn.append(
    html`<p class="key"><span><i></i>Forecast</span><span><i class="has"></i>Capacity</span>${shortages.length ? html`<span><i class="short"></i>Shortfall without action</span>` : ""}</p>`
  );
  return drawn;
}

function roomPlot(
  {enough, months, shortages}: Ahead["room"],
  steps: readonly Action[],
  width: number
): Plot.PlotOptions {
  const [first, last] = [months[0], months.at(-1)] as [RoomMonth, RoomMonth];
  const [fewest = 1, largest = 1] = extent(months, ({clusters}) => clusters);
  const most = max(months, ({room}) => room ?? Number.POSITIVE_INFINITY) ?? 0;
  const top = Math.max(1.05 * largest, Math.min(MOST_ROOM * largest, 1.03 * most));
  const floor = Math.min(top, enough ?? top);
  const bottom = Math.max(0, 1.55 * Math.min(fewest, floor) - 0.55 * top); // reasons stand below the fleet
  // where the room steps up, a day has two points
  const points = months.flatMap(({date, clusters, room}, index) => {
    const before = index ? (shortages.find((one) => one.date === date)?.clusters ?? room) : enough;
    return [before, room].map((most) => ({date, clusters, room: Math.min(top, most ?? top)}));
  });
  const span = width - margins.marginLeft - margins.marginRight;
  const place = ({date}: Dated) =>
    Math.max(0, (span * (+day(date) - +day(first.date))) / (+day(last.date) - +day(first.date)));
  const x = ({date}: Dated) => day(date < first.date ? first.date : date);
  const levels = months.filter(({room}, index) => room !== months[index - 1]?.room);
  const isNamed = (level: RoomMonth, index: number) =>
    !levels[index + 1] || place(levels[index + 1] ?? last) - place(level) > LABEL;
  const begins = isNamed(first, 0) || first.room === null ? "" : ` (capacity: ${formatNumber(first.room)})`;
  const labels = (all: readonly Dated[], wide: number, options: Plot.TextOptions) =>
    [false, true].map((isEnd) =>
      Plot.text(
        all.filter((one) => place(one) + wide > span + margins.marginRight === isEnd),
        {
          x,
          textAnchor: isEnd ? "end" : "start",
          dx: isEnd ? -7 : 7,
          fontWeight: 600,
          stroke: "var(--bg)",
          fill: "currentColor",
          ...options
        }
      )
    );
  const left = (one: Dated) => place(one) - (place(one) + REASON > span + margins.marginRight ? REASON : 0);
  const numbers = together(steps, place, STEP).map((alike) => {
    const ends = new Set([alike[0], alike.at(-1)].map((step) => steps.indexOf(step as Action) + 1));
    return {date: alike[0]?.date ?? "", text: [...ends].join("–")};
  });
  const lane = {y: bottom, dy: 20};
  return {
    ...{width, height: width < 500 ? 320 : 380, ...margins},
    x: {type: "utc", domain: [x(first), x(last)], label: null, ticks: width / 110, tickSize: 0, tickPadding: 36},
    y: {
      domain: [bottom, top],
      grid: true,
      label: "Clusters",
      labelArrow: false,
      ticks: 4,
      tickSize: 0,
      tickFormat: formatNumber
    },
    r: {type: "identity"},
    marks: [
      Plot.areaY(points, {x, y1: "clusters", y2: ({clusters, room}) => Math.max(clusters, room), fill: "var(--room)"}),
      Plot.areaY(points, {x, y1: floor, y2: ({clusters}) => Math.max(floor, clusters), fill: "var(--short)"}),
      Plot.ruleY(shortages.length ? [floor] : [], {stroke: "var(--warm)", strokeDasharray: "4 4"}),
      Plot.ruleX(shortages, {x, y1: bottom, y2: "clusters", stroke: "var(--warm)"}),
      Plot.lineY(points, {x, y: ({room}) => (room < top ? room : undefined), strokeWidth: 2}),
      Plot.lineY(points, {x, y: "clusters", stroke: "var(--accent)", strokeWidth: 3}),
      Plot.dot(shortages, {x, y: "clusters", r: 4.5, stroke: "var(--warm)", strokeWidth: 2, fill: "var(--bg)"}),
      labels(
        together(shortages, left, REASON + 10).flatMap(([one]) => one ?? []),
        REASON,
        {
          ...{y: bottom, dy: -6, lineAnchor: "bottom", lineWidth: 10, lineHeight: 1.15},
          ...{fill: "var(--warm)", text: ({lack}) => toSentenceCase(lack)}
        }
      ),
      labels(levels.filter(isNamed), LABEL, {
        ...{y: ({room}) => Math.min(top, room ?? top), dy: -9},
        text: ({room}) =>
          room === null ? "No capacity limit" : `Capacity: ${formatNumber(room)}${room > top ? " ↑" : ""}`
      }),
      labels([first], 0, {
        y: "clusters",
        dy: 14,
        fill: "var(--accent)",
        text: () => formatCount(first.clusters, "clusters") + begins
      }),
      labels([last], 0, {y: "clusters", fill: "var(--accent)", text: () => formatNumber(last.clusters)}),
      Plot.ruleY(steps, {
        ...lane,
        x1: x,
        x2: ({neededBy}) => day(neededBy),
        stroke: "var(--accent)",
        strokeOpacity: 0.4,
        strokeWidth: 4
      }),
      Plot.dot(numbers, {...lane, x, r: ({text}) => (text.length > 1 ? 13 : 10), fill: "var(--accent)"}),
      Plot.text(numbers, {...lane, x, text: "text", fill: "var(--bg)", fontSize: 11, fontWeight: 700})
    ]
  };
}

/** Groups of things in the order of time, each of those that lie within so many pixels of its first. */
function together<T>(all: readonly T[], place: (one: T) => number, pixels: number): T[][] {
  const groups: T[][] = [];
  for (const one of all) {
    const [first] = groups.at(-1) ?? [];
    if (first && place(one) - place(first) < pixels) groups.at(-1)?.push(one);
    else groups.push([one]);
  }
  return groups;
}

const places: Readonly<Record<Action["kind"], readonly [text: string, page: string]>> = {
  order: ["Bill of materials", "bill"],
  reserve: ["Bill of materials", "bill"],
  flags: ["Deployment files", "configuration"],
  version: ["Deployment files", "configuration"],
  quota: ["Quotas", "limits"],
  limit: ["Limits", "limits"],
  "management-clusters": ["Deployment files", "configuration"]
};

/** What to do and when, the next first, each with its reason and the page that has what it takes. */
function stepList(actions: readonly Action[], today: string, pages: string): HTMLElement {
  const items = actions.map((action) => {
    const [text, page] = places[action.kind];
    return html<HTMLLIElement>`<li><b>${whenWords(action, today)}:</b> ${lowerFirst(action.what)}<small>${toSentenceCase(action.why).replace(/\.?$/, ".")}</small><a href=${`${pages}${page}.html`}>${text}</a></li>`;
  });
  return html`<div><ol class="do">${items}</ol>${firstFew(items, FIRST_STEPS)}</div>`;
}

/** How far a meter goes, as a multiple of what is full. */
const METER = 1.7;

/**
 * What runs out first. The rows are `aheadOf(scenario, catalog, today).room.rows` for a fleet that grows until a day, and
 * `roomNow(scenario, catalog).rows` for one as it is. Those that are `limits` of the page's plan explain themselves.
 */
export function roomTable(rows: readonly RoomRow[], until?: string, limits: Plan["limits"] = []): HTMLElement {
  const part = (used: number, capacity: number) => `${(100 * Math.min(METER, used / capacity || 0)) / METER}%`;
  const cells = rows.map((row) => {
    const {now, later, enough, until: ends} = roomCells(row);
    const full = part(1, 1);
    const [used = "", capacity = ""] = now.split(" of ");
    const isExplained = limits.some(
      (one) => one.id === row.id && one.demand === row.used && one.usable === row.capacity
    );
    return {
      Resource: html`${row.name} <small>${row.note}</small>`,
      " ": html`<span class="meter" aria-hidden="true" style=${{"--full": full}}><i class="later" style=${{width: part(row.later ?? 0, row.capacity)}}></i><i style=${{width: part(row.used, row.capacity)}}></i></span>`,
      Current: isExplained
        ? html`<span>${number(row.used, `limits.${row.id}.demand`, () => used)} of ${number(row.capacity, `limits.${row.id}.usable`, () => capacity)}</span>`
        : now,
      ...(until && {[dateText(until)]: html`<span>${later}</span>`}),
      Capacity: html`<b class=${ends && "soon"}>${enough}</b> <small>${ends}</small>`
    };
  });
  const bars = until ? `Dark bars show current use and light bars show ${dateText(until)}` : "Bars show current use";
  const made = table(`Assumes no capacity is added later. ${bars}. The line marks usable capacity.`, cells, {few: 4});
  made.classList.add("runs-out");
  return made;
}
