// Draws the comparison sheet, with a column per option. A cell is replaced only if its contents change.

import type {GeoPermissibleObjects} from "d3-geo";
import {formatRoundTrip} from "../../lib/analyses/regions/round-trips.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {getRecommendedLabel} from "../../lib/outputs/sheet/columns.js";
import {listSections, listUsedParts} from "../../lib/outputs/sheet/details.js";
import {hasMaps, listColumnLabels, listMainRows, type Row} from "../../lib/outputs/sheet/rows.js";
import {createButton, type ElementChild, el, setText, type UpdatablePageSection} from "../dom.js";
import {setSelectOptions} from "../inputs.js";
import {reportLoadFailure} from "../load-failure.js";
import {findScenarioStore, getScenarioStore} from "../page-scenario.js";
import {openOptionsDialog} from "../scenario/option-row.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {getSheet} from "../state/options.js";
import {renderExplainableNumber} from "../table.js";
import {renderAction, renderCell, renderHeading, renderReplicaButton} from "./cells.js";
import type {PageColumn} from "./columns.js";
import {createRegionChoice, createWanPriceControl} from "./controls.js";
import {findSlowestPath, withLiveColumn} from "./live-column.js";
import type {drawThumbnail, Palette} from "./thumbnail.js";
import type {SheetState} from "./watch.js";

export interface SheetView {
  readonly live: PlanRenderContext;
  readonly sheet: SheetState | undefined;
}

const MAP_HEIGHT_PX = 104;
const CELL_PADDING_PX = 24;
const palette: Palette = {
  land: "var(--line)",
  background: "var(--bg)",
  accent: "var(--accent)",
  slow: "var(--warm)",
  text: "var(--soft)"
};

/** Puts nodes into a parent in order. One that is in its place is not touched, and so keeps the focus. */
function arrange(parent: Element, nodes: readonly Element[]): void {
  for (const child of [...parent.children]) if (!nodes.includes(child)) child.remove();
  for (const [index, node] of nodes.entries())
    if (parent.children[index] !== node) parent.insertBefore(node, parent.children[index] ?? null);
}

/** @param name the table's accessible name */
export function createSheetTable(name: string): UpdatablePageSection<SheetView> {
  let view: SheetView | undefined;
  let showsAll = false;
  /** The key of the column that a phone shows beside the selected one. */
  let paired = "";
  let maps: {readonly land: GeoPermissibleObjects; readonly draw: typeof drawThumbnail} | "loading" | undefined;
  let mapWidth = 0;

  let kept = new Map<string, {readonly signature: string; readonly element: HTMLElement}>();
  let used: typeof kept = new Map();

  /** Returns the element that an ID had in the last update, unless its signature has changed. */
  function keep(id: string, signature: string, create: () => HTMLElement): HTMLElement {
    const known = kept.get(id);
    const entry = known?.signature === signature ? known : {signature, element: create()};
    used.set(id, entry);
    return entry.element;
  }

  const update = () => view && show(view);
  const listSuggestedLayouts = () =>
    view?.sheet?.columns.flatMap(({request}) => (request.changes && !request.place ? request : [])) ?? [];
  const wanPrice = createWanPriceControl();
  const regionChoice = createRegionChoice();
  const add = createButton(
    "Add option",
    async () => openOptionsDialog(await getScenarioStore(), listSuggestedLayouts()),
    "screen-only"
  );
  const toggle = createButton(
    "",
    () => {
      showsAll = !showsAll;
      update();
    },
    "text-link screen-only"
  );
  const pairChoice = el("select", "");
  pairChoice.addEventListener("change", () => {
    paired = pairChoice.value;
    update();
  });

  const pair = el("label", "sheet-pair screen-only", "Compare with ", pairChoice);
  const table = el("table", "");
  const box = el("div", {class: "table", role: "region", "aria-label": name, tabindex: "0"}, table);
  const legend = el("p", "legend");
  const element = el("div", {class: "sheet", tabindex: "-1", "data-pending": ""}, pair, box, legend);
  new ResizeObserver(update).observe(box);

  async function loadMaps(): Promise<void> {
    maps = "loading";
    try {
      const [{drawThumbnail: draw}, land] = await Promise.all([
        import("./thumbnail.js"),
        import("../land.js").then(({loadLand}) => loadLand())
      ]);
      maps = {land, draw};
      update();
    } catch (error) {
      maps = undefined;
      if (!reportLoadFailure(error, "The map")) throw error;
    }
  }

  function show(next: SheetView): void {
    view = next;
    const {live} = next;
    if (!next.sheet) return;

    // Right after Use, the plan on screen is another column than the sheet knows.
    const store = findScenarioStore();
    const isCurrent = next.sheet.input === live.input;
    const isSameOption = next.sheet.columns.some(
      ({isSelected, storedId = 0}) => isSelected && store && storedId === getSheet(store).selected
    );
    const sheet = isCurrent || !isSameOption ? {...next.sheet, hasLiveTco: false} : withLiveColumn(next.sheet, live);
    const {columns, currency} = sheet;
    const others = columns.filter(({isSelected}) => !isSelected);
    const other = others.find(({request}) => request.key === paired) ?? others[0];

    function createRow(
      id: string,
      label: HTMLElement,
      toCell: (column: PageColumn, index: number) => [signature: unknown, render: () => ElementChild],
      isLive = false
    ): HTMLElement {
      const cells = columns.map((column, index) => {
        const [signature, render] = toCell(column, index);
        const create = () => (id === "head" ? el("th", {scope: "col"}, render()) : el("td", "", render()));
        const cell = keep(`${id}/${column.request.key}`, JSON.stringify(signature) ?? "", create);
        cell.className = column.isSelected ? "selected" : column === other ? "" : "unpaired";
        cell.ariaBusy =
          isCurrent || id === "head" || id === "actions" || (isLive && column.isSelected && isSameOption)
            ? null
            : "true";
        return cell;
      });
      const row = keep(id, "", () => el("tr", {"data-row": id}));
      arrange(row, [label, ...cells]);
      return row;
    }

    const createLabel = (id: string, signature: string, ...content: ElementChild[]) =>
      keep(`${id}/label`, signature, () =>
        el(
          id === "head" || id === "actions" ? "td" : "th",
          {scope: id !== "head" && id !== "actions" && "row"},
          content
        )
      );

    function createFigureRow({id, label, note = "", cells, isLive}: Row): HTMLElement {
      const heading =
        id === "wan"
          ? createLabel(id, "", label, el("small", "print-only wan-note"), wanPrice.element)
          : id === "region-failure"
            ? createLabel(id, "", regionChoice.element)
            : createLabel(id, label + note, label, note && el("small", "", note));
      const printed = heading.querySelector(".wan-note");
      if (printed) setText(printed, note);

      return createRow(
        id,
        heading,
        ({isSelected, figures}, index) => {
          const roundTrip = id === "round-trip" && isSelected && isSameOption ? figures?.roundTrip : undefined;
          const path = roundTrip?.ms !== undefined && findSlowestPath(live);
          const explain = () =>
            path ? renderExplainableNumber(roundTrip?.ms, path, () => formatRoundTrip(roundTrip)) : undefined;
          const replica = id === "region-failure" && isSelected && figures?.outlook?.replica;
          const render = () => [renderCell(cells[index], currency, explain()), replica && renderReplicaButton(replica)];
          return [[cells[index], path, currency, Boolean(replica)], render];
        },
        isLive || (id === "tco" && sheet.hasLiveTco)
      );
    }

    function createMapRow(): HTMLElement {
      if (!maps) loadMaps();
      const loaded = maps === "loading" ? undefined : maps;
      return createRow(
        "map",
        createLabel("map", "", "Management clusters"),
        ({figures}) => {
          const {scene, counts = {}, hubs = [], takeovers} = figures ?? {};
          const places = scene?.regions.map(({name, longitude, latitude}) => [name, longitude, latitude]);
          const render = () => {
            const label = `Map: ${formatTruncatedList(hubs.map((hub) => `${counts[hub]} in ${hub}`))}`;
            const map = el("div", {class: "thumbnail", role: "img", "aria-label": label});
            const size = {width: mapWidth, height: MAP_HEIGHT_PX};
            // The markup has no text of the user's that is not escaped.
            if (loaded && figures && mapWidth)
              map.innerHTML = `<svg viewBox="0 0 ${size.width} ${size.height}" preserveAspectRatio="xMidYMid slice">${loaded.draw(figures, loaded.land, size, palette)}</svg>`;
            return scene && map;
          };
          return [[places, counts, scene?.links, takeovers, mapWidth, Boolean(loaded)], render];
        },
        true
      );
    }

    used = new Map();
    const createGroup = (id: string, tag: "thead" | "tbody" | "tfoot", rows: readonly HTMLElement[]) => {
      const group = keep(`group/${id}`, "", () => el(tag, ""));
      arrange(group, rows);
      return group;
    };
    const head = createRow("head", createLabel("head", "", add), (column) => [
      [
        column.name,
        column.caption,
        column.isRecommended && getRecommendedLabel(sheet),
        column.storedId,
        listColumnLabels(column, sheet)
      ],
      () => renderHeading(column, sheet)
    ]);
    // A name or a caption counts the management clusters, so it trails a drag like the figures below it.
    for (const text of head.querySelectorAll("b, .caption")) text.ariaBusy = isCurrent ? null : "true";
    const actions = createRow("actions", createLabel("actions", "", toggle), (column) => [
      [column.name, column.isSelected, column.isRecommended, column.problem, column.unsurvived, column.request],
      () => renderAction(column)
    ]);
    const main = [...(hasMaps(sheet) ? [createMapRow()] : []), ...listMainRows(sheet).map(createFigureRow), actions];
    const sections = (showsAll ? listSections(sheet) : []).map(({name: title, rows}) => {
      const label = keep(`${title}/label`, "", () => el("th", {scope: "rowgroup"}, title));
      return createGroup(title, "tbody", [createRow(title, label, () => ["", () => ""]), ...rows.map(createFigureRow)]);
    });
    arrange(table, [createGroup("head", "thead", [head]), createGroup("main", "tbody", main), ...sections]);

    const parts = listUsedParts(sheet);
    arrange(
      legend,
      parts.map(({id, name: part}) =>
        keep(`legend/${id}`, "", () => el("span", "", el("i", {style: `--color: var(--tier-${id})`}), part))
      )
    );
    kept = used;

    table.style.setProperty("--columns", String(columns.length));
    element.toggleAttribute("data-pending", !sheet.isComplete || (hasMaps(sheet) && maps === "loading"));
    toggle.ariaExpanded = String(showsAll);
    setText(toggle, showsAll ? "Main rows" : "All rows");
    pair.hidden = others.length < 2;
    setSelectOptions(
      pairChoice,
      others.map((column) => [column.request.key, column.name])
    );
    pairChoice.value = other?.request.key ?? "";
    wanPrice.show(sheet);
    regionChoice.show(sheet);

    // Reading a width forces a layout, which a drag must not wait for. It changes no column's width.
    const width =
      isCurrent && hasMaps(sheet)
        ? Math.round((head.querySelector(".selected")?.clientWidth ?? 0) - CELL_PADDING_PX)
        : 0;
    if (width > 0 && Math.abs(width - mapWidth) > 1) {
      mapWidth = width;
      update();
    }
  }
  return {element, show};
}
