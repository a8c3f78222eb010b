// Draws a column's small map as SVG markup, for the page and for the slide.

import {sort} from "d3-array";
import {type GeoPermissibleObjects, geoPath} from "d3-geo";
import type {DesignFigures} from "../../lib/analyses/designs/options/figures.js";
import type {Scene} from "../../lib/analyses/failure/scene.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {memoizeByValue} from "../../lib/common/engine/memoize-by-value.js";
import {escapeHtml} from "../../lib/common/text/html.js";
import {type Circle, fitProjection, type Point, routeArc, type Size} from "../map/frame.js";

export type Palette = Readonly<Record<"land" | "background" | "accent" | "slow" | "text", string>>;

const HUB_RADIUS = 9;
const REMOTE_RADIUS = 3.5;
const FONT_PX = 13;
const CHARACTER_PX = 6.6;
/** With more hubs than this, each is a dot without its count. */
const MAX_COUNTED_HUBS = 6;
/** With more regions than this, only the hubs have names. */
const MAX_NAMED_REGIONS = 4;
/** The regions are fitted above a line of labels, and this far from the sides. */
const INSET = {x: 8, bottom: 10};

/** Every column has the same coastlines, which take longer to draw than all the rest. */
const getCoastDrawer = memoize((land: GeoPermissibleObjects) =>
  memoizeByValue((places: readonly Point[], size: Size) => {
    const regions = places.map(([longitude, latitude]) => ({longitude, latitude})) as unknown as Scene["regions"];
    const projection = fitProjection(regions, {width: size.width - 2 * INSET.x, height: size.height - INSET.bottom});
    const [x, y] = projection.translate();
    projection.translate([x + INSET.x, y]).clipExtent([
      [0, 0],
      [size.width, size.height]
    ]);
    return {projection, coast: geoPath(projection).digits(0)(land) ?? ""};
  }, 4)
);

/** Returns the elements of a map with a numbered circle per hub, and an arc to each region that it manages or covers. */
export function drawThumbnail(
  {scene, counts, hubs, takeovers}: DesignFigures,
  land: GeoPermissibleObjects,
  size: Size,
  palette: Palette
): string {
  if (!scene) return "";

  const places = sort(scene.regions, ({name}) => name).map(({longitude, latitude}): Point => [longitude, latitude]);
  const {projection, coast} = getCoastDrawer(land)(places, size);
  const hasCounts = hubs.length <= MAX_COUNTED_HUBS;
  const circles = scene.regions.map((region): Circle => {
    const [x, y] = projection([region.longitude, Math.max(-80, Math.min(80, region.latitude))]) as Point;
    const r = counts[region.name] ? (hasCounts ? HUB_RADIUS : HUB_RADIUS / 2) : REMOTE_RADIUS;
    return {region, x, y, r, outer: r};
  });

  const findCircle = (name: string) => circles.find(({region}) => region.name === name);
  const drawArc = (from: string, to: string, style: string) => {
    const [a, b] = [from, to].map(findCircle);
    if (!a || !b) return "";

    // An arc that leaves one edge of the map enters again at the other.
    const points = routeArc(a, b, circles, projection);
    const shift = Math.round(b.x - (points.at(-1)?.[0] ?? b.x));
    const draw = (dx: number) => `M${points.map(([x, y]) => `${(x + dx).toFixed(1)},${y.toFixed(1)}`).join("L")}`;
    return `<path d="${draw(0)}${shift ? draw(shift) : ""}" fill="none" ${style}/>`;
  };
  const arcs = [
    ...takeovers.map(([a, b]) => drawArc(a, b, `stroke="${palette.accent}" stroke-dasharray="3 3"`)),
    ...scene.links.map(({hub, region, isSlow}) =>
      drawArc(hub, region, `stroke="${isSlow ? palette.slow : palette.accent}" stroke-width="1.25"`)
    )
  ];

  const dots = sort(circles, ({r}) => r).map(({region: {name, isSlow}, x, y, r}) => {
    const count = counts[name];
    const at = `cx="${x.toFixed(1)}" cy="${y.toFixed(1)}" r="${r}"`;
    if (!count)
      return `<circle ${at} fill="${palette.background}" stroke="${isSlow ? palette.slow : palette.accent}" stroke-width="1.25"/>`;
    const text = hasCounts ? drawText(String(count), x, y + 4.5, `fill="${palette.background}" font-weight="600"`) : "";
    return `<circle ${at} fill="${palette.accent}" stroke="${palette.background}"/>${text}`;
  });

  const named = circles.filter(({region}) => circles.length <= MAX_NAMED_REGIONS || (hasCounts && counts[region.name]));
  return `<path d="${coast}" fill="${palette.land}"/>${arcs.join("")}${dots.join("")}${drawLabels(named, size, palette)}`;
}

const drawText = (text: string, x: number, y: number, style: string, anchor = "middle"): string =>
  `<text x="${x.toFixed(1)}" y="${y.toFixed(1)}" font-size="${FONT_PX}" text-anchor="${anchor}" ${style}>${escapeHtml(text)}</text>`;

/** Names each region below or above its circle, and leaves out a name that fits in neither place. */
function drawLabels(named: readonly Circle[], size: Size, palette: Palette): string {
  const taken = named.map(({x, y, r}) => ({x, y, width: 2 * r, height: 2 * r}));
  return sort(named, ({r}) => -r)
    .map(({region: {name}, ...circle}) => {
      const width = CHARACTER_PX * name.length;
      const x = Math.max(width / 2 + 2, Math.min(size.width - width / 2 - 2, circle.x));
      const y = [1, -1]
        .map((side) => circle.y + side * (circle.r + FONT_PX / 2 + 1))
        .find(
          (top) =>
            top > FONT_PX / 2 &&
            top < size.height - FONT_PX / 2 &&
            taken.every(
              (box) =>
                Math.abs(box.x - x) >= (box.width + width) / 2 || Math.abs(box.y - top) >= (box.height + FONT_PX) / 2
            )
        );
      if (y === undefined || width > size.width) return "";
      taken.push({x, y, width: width + 4, height: FONT_PX});

      // The width is an estimate, so a wider name must grow away from the nearer edge.
      const [edge, anchor] = x < size.width / 2 ? [x - width / 2, "start"] : [x + width / 2, "end"];
      const style = `fill="${palette.text}" stroke="${palette.background}" stroke-width="2.5" paint-order="stroke"`;
      return drawText(name, edge, y + 4, style, anchor);
    })
    .join("");
}
