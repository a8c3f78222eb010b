/** The comparison of regional layouts: one row per layout, with bars for its TCO and its blast radius. */

import {max} from "d3-array";
import {formatTcoLabel} from "../lib/cost/cost.js";
import type {FailureSummary, LayoutColumn, LayoutForecasts} from "../lib/queries/layout-forecast.js";
import type {OverviewDetails} from "../lib/queries/overview.js";
import {convertDollarAmountsInText, formatMoney} from "../lib/text/currency.js";
import {formatDuration, formatNumber, formatPercent, upperFirst} from "../lib/text/format.js";
import {moneyDelta} from "./delta.js";
import {type Child, deferred, el} from "./dom.js";
import type {Background} from "./live-plan.js";
import {meter} from "./meter.js";
import {changeButton} from "./scenario.js";
import {scrolling} from "./table.js";

/** A layout's icon has room for this many regions, and for this many management clusters in each. */
const MOST_DRAWN = {regions: 4, clusters: 6};

const failureColors = {down: "var(--warm)", unmanaged: "var(--tier-fleet)"};

export function layoutComparison({value: layouts, currency}: Background<LayoutForecasts>): HTMLElement {
  const {columns, otherSizing, caption, faults, clusters, months} = layouts;
  const all = [...columns, otherSizing];
  const currentUsd = columns.find(({isCurrent}) => isCurrent)?.usd;
  const highestUsd = max(all, ({usd, fault, isCurrent}) => (fault && !isCurrent ? undefined : usd)) ?? 1;
  const headings = [formatTcoLabel(months), "If a management cluster fails", "If a region fails"];

  const cost = ({usd, monthlyUsd, buy, fault, isCurrent}: LayoutColumn): Child => {
    const isCompared = !isCurrent && usd !== undefined && currentUsd !== undefined;
    const monthly = monthlyUsd === undefined ? "" : `${formatMoney(monthlyUsd, currency)}/month`;
    return [
      el("b", "", usd === undefined ? "–" : formatMoney(usd, currency)),
      " ",
      isCompared &&
        Object.assign(moneyDelta(usd * currency.rate, currentUsd * currency.rate, currency), {
          title: "Compared with this plan"
        }),
      fault
        ? el("small", "warning", `Cannot be used: ${fault}`)
        : meter([{share: (usd ?? 0) / highestUsd, color: isCurrent ? "var(--accent)" : "var(--tier-platform)"}]),
      el("small", "", [monthly, buy].filter(Boolean).join(" · "))
    ];
  };

  const row = (layout: LayoutColumn) => {
    const cells = [
      cost(layout),
      blastRadius(layout.clusterFailure, clusters),
      blastRadius(layout.regionFailure, clusters)
    ];
    const name = el("span", "", el("b", "", layout.name), el("small", "", upperFirst(layout.what)));
    return el(
      "tr",
      layout.isCurrent ? "chosen" : "",
      el("th", {scope: "row"}, el("div", "", icon(layout), name)),
      cells.map((cell, index) => el("td", {"data-label": headings[index]}, cell)),
      el("td", "", selection(layout, layout === otherSizing))
    );
  };

  const head = ["Layout", ...headings, el("span", "visually-hidden", "Selection")].map((text) =>
    el("th", {scope: "col"}, text)
  );
  const table = el("table", "", el("thead", "", el("tr", "", head)), el("tbody", "", all.map(row)));
  const key = (name: string, color: string) => el("span", "", el("i", {style: `background: ${color}`}), name);
  return deferred(
    el(
      "div",
      "",
      el(
        "p",
        "legend",
        key("Clusters down", failureColors.down),
        key("Running but unmanaged", failureColors.unmanaged)
      ),
      scrolling(el("div", {class: "table layouts", role: "region", "aria-label": "Layout comparison"}, table)),
      el("p", "footnote", `${caption} Blast radius is for today's fleet. ${faults}`)
    )
  );
}

/** Offers a canary management cluster with its price. It is empty if the plan has one or the user chose an upgrade strategy. */
export function canaryButton({value: {canary}, currency}: Background<OverviewDetails>): HTMLElement | string {
  if (!canary) return "";
  return deferred(
    changeButton(convertDollarAmountsInText(canary.text, currency), canary.input, "Added a canary management cluster.")
  );
}

function blastRadius({down, unmanaged, recoveryMinutes}: FailureSummary, clusters: number): Child {
  const counts = [down > 0 && `${formatNumber(down)} down`, unmanaged > 0 && `${formatNumber(unmanaged)} unmanaged`];
  const recovery = recoveryMinutes > 0 && ` · RTO about ${formatDuration(recoveryMinutes)}`;
  return [
    counts.filter(Boolean).join(", ") || "No impact",
    meter([
      {share: down / clusters, color: failureColors.down},
      {share: unmanaged / clusters, color: failureColors.unmanaged}
    ]),
    el("small", "", `${formatPercent((down + unmanaged) / clusters)} of the fleet`, recovery)
  ];
}

function icon({regions}: LayoutColumn): HTMLElement {
  const region = (count: number) =>
    el(
      "span",
      "",
      Array.from({length: Math.min(count, MOST_DRAWN.clusters)}, () => el("i", ""))
    );
  return el("span", {class: "picture", "aria-hidden": "true"}, regions.slice(0, MOST_DRAWN.regions).map(region));
}

function selection({isCurrent, name, changes}: LayoutColumn, isOtherSizing: boolean): HTMLElement {
  if (isCurrent) return el("span", "tag", "This plan");
  const text = isOtherSizing ? "Show design" : "Use layout";
  return Object.assign(changeButton(text, changes, `Switched to: ${name}.`), {ariaLabel: `${text}: ${name}`});
}
