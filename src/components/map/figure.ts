// Keeps the map up to date with the sliders and the selected region. The page's cell draws it.

import {least} from "d3-array";
import {describePlacement} from "../../lib/analyses/designs/headline.js";
import {buildScene, type Scene} from "../../lib/analyses/failure/scene.js";
import {formatMs} from "../../lib/analyses/regions/round-trips.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {isMappable} from "../../lib/model/base/round-trips.js";
import {createButton, el, setText} from "../dom.js";
import {loadLand} from "../land.js";
import {reportLoadFailure} from "../load-failure.js";
import {getScenarioStore, openFieldEditor} from "../page-scenario.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import {createMapActions, type Selection} from "./actions.js";
import {overlaps} from "./labels.js";
import {type DrawMap, layOutMap, type MapLayers} from "./layers.js";

/** A click this far from a circle still selects it. */
const REACH_PX = 16;

/** Fills a figure with the map. The figure is hidden while the fleet has fewer than two locations. */
export async function showMap(figure: HTMLElement, draw: DrawMap): Promise<void> {
  const store = await getScenarioStore();
  let selection: Selection = {name: "", showsFailure: false};
  let layers: MapLayers | undefined;
  let drawnKey = "";
  let frame = 0;

  const canvas = el("div", "map-canvas");
  const slowKey = el("span", "");
  const unlocated = el("span", "");
  const actions = createMapActions(select);
  const keys = el(
    "span",
    "map-keys",
    el("span", "", el("i", "hub"), "Hub"),
    el("span", "", el("i", "remote"), "Managed remotely"),
    el("span", "", el("i", "slow"), slowKey)
  );
  const edit = createButton("Edit locations and round trips", () => openFieldEditor("regions"), "text-link");
  const caption = el("figcaption", "", el("div", "", keys, el("span", "", unlocated, edit)), actions.outcome);
  figure.replaceChildren(actions.toolbar, canvas, caption);

  function select(next: Selection): void {
    selection = next;
    schedule();
  }

  function schedule(): void {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(update);
  }

  async function update(): Promise<void> {
    const input = store.value;
    // The page reports a plan that cannot be calculated.
    const live = await loadPricesAndComputePlan(store.catalog, input).catch(() => undefined);
    const isShown = live !== undefined && isMappable(live.plan.scenario, live.catalog);
    const land = isShown && (await loadLand().catch((error: unknown) => void reportLoadFailure(error, "The map")));
    if (input !== store.value) return;

    if (live) figure.hidden = !isShown;
    figure.ariaBusy = null;
    const size = {width: canvas.clientWidth, height: canvas.clientHeight};
    if (!live || !land || !size.width) return;

    const {bomPlan, catalog} = live;
    const scene = buildScene(bomPlan, catalog, selection.showsFailure ? selection.name : undefined);
    actions.show(live, selection);
    setText(slowKey, `Over ${formatMs(scene.maxMs)}`);
    setText(unlocated, describeUnlocated(scene));

    const key = JSON.stringify([scene, size, selection.name]);
    if (key === drawnKey) return;
    drawnKey = key;
    layers = layOutMap(scene, land, size, selection.name);
    canvas.replaceChildren(label(draw(layers), `Map. ${describePlacement(bomPlan, catalog)}.`));
  }

  const findRegion = ({clientX, clientY}: MouseEvent): string => {
    const {left, top} = canvas.getBoundingClientRect();
    const pointer = {x: clientX - left, y: clientY - top, width: 0, height: 0};
    const measure = ({x, y, outer}: MapLayers["regions"][number]) => Math.hypot(x - pointer.x, y - pointer.y) - outer;
    const nearest = least(layers?.regions ?? [], measure);
    const labeled = layers?.labels.find((each) => overlaps(each, pointer));
    const distance = nearest ? measure(nearest) : Infinity;
    return (distance > 0 && labeled?.name) || (distance < REACH_PX && nearest?.name) || "";
  };
  canvas.addEventListener("click", (event) => {
    const name = findRegion(event);
    select({name, showsFailure: selection.showsFailure && name !== ""});
  });
  canvas.addEventListener("pointermove", (event) => canvas.classList.toggle("over-region", findRegion(event) !== ""));

  store.on("change", () => {
    figure.ariaBusy = "true";
    schedule();
  });
  new ResizeObserver(schedule).observe(canvas);
  await update();
}

const describeUnlocated = ({unlocated}: Scene): string =>
  unlocated.length ? `No location: ${formatTruncatedList(unlocated)}. ` : "";

/** Gives the map one accessible name, so that its marks need none. */
function label(plot: Element, name: string): Element {
  for (const mark of plot.querySelectorAll("[aria-label]")) {
    mark.setAttribute("data-mark", mark.ariaLabel ?? "");
    mark.removeAttribute("aria-label");
  }
  return Object.assign(plot, {role: "img", ariaLabel: name});
}
