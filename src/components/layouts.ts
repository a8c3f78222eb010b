// Compares the regional layouts in a table, with bars for each layout's TCO and blast radius.

import {max} from "d3-array";
import type {BlastRadiusAndRecoveryTime} from "../lib/analyses/failure/largest.js";
import type {ClusterLayoutComparison, LayoutCostAndBlastRadius} from "../lib/analyses/queries/layout-forecast.js";
import {convertDollarAmountsInText, formatUsdInCurrency} from "../lib/common/text/currency.js";
import {formatDuration, formatNumber, formatPercent, upperFirst} from "../lib/common/text/format.js";
import {formatTcoLabel} from "../lib/model/cost/cost.js";
import {renderMoneyDeltaFromBaseline} from "./delta.js";
import {dimElementWhenStale, type ElementChild, el} from "./dom.js";
import {renderInlineStackedBar} from "./meter.js";
import {createScenarioChangeButton} from "./page-scenario.js";
import type {BackgroundCalculationResult} from "./state/live-plan.js";
import {makeFocusableWhenScrollable} from "./table.js";

/** The maximum number of regions, and of management clusters per region, to draw in a layout's icon. */
const ICON_LIMITS = {regions: 4, clusters: 6};

const failureColors = {down: "var(--warm)", unmanaged: "var(--tier-fleet)"};

/** Renders one table row per layout, with its TCO, its blast radius and a button that switches to it. */
export function renderLayoutComparison({
  value: layouts,
  currency
}: BackgroundCalculationResult<ClusterLayoutComparison>): HTMLElement {
  const {columns, otherSizing, caption, infeasibleReasons, clusters, months} = layouts;
  const current = columns.find(({isCurrent}) => isCurrent);
  const all = otherSizing ? [...columns, otherSizing] : columns;
  const currentUsd = current?.usd;
  const highestUsd =
    max(all, ({usd, infeasibleReason, isCurrent}) => (infeasibleReason && !isCurrent ? undefined : usd)) ?? 1;
  const headings = [formatTcoLabel(months), "If a management cluster fails", "If a region fails"];

  const renderCost = ({
    usd,
    monthlyUsd,
    hardware,
    infeasibleReason,
    misses,
    isCurrent
  }: LayoutCostAndBlastRadius): ElementChild => {
    const isCompared = !isCurrent && currentUsd !== undefined;
    const monthly = `${formatUsdInCurrency(monthlyUsd, currency)}/month`;
    return [
      el("b", "", formatUsdInCurrency(usd, currency)),
      " ",
      isCompared &&
        Object.assign(renderMoneyDeltaFromBaseline(usd * currency.rate, currentUsd * currency.rate, currency), {
          title: "Compared with this plan"
        }),
      infeasibleReason
        ? el("small", "warning", `Cannot be used: ${infeasibleReason}`)
        : renderInlineStackedBar([
            {share: usd / highestUsd, color: isCurrent ? "var(--accent)" : "var(--tier-platform)"}
          ]),
      el("small", "", [monthly, hardware].filter(Boolean).join(" · ")),
      !infeasibleReason && misses.map((miss) => el("small", "warning", convertDollarAmountsInText(miss, currency)))
    ];
  };

  const renderRow = (layout: LayoutCostAndBlastRadius) => {
    const cells = [
      renderCost(layout),
      renderBlastRadius(layout.clusterFailure, clusters),
      renderBlastRadius(layout.regionFailure, clusters)
    ];
    const name = el(
      "span",
      "",
      el("b", "", [layout.name, ...layout.sameAs].join(" or ")),
      el("small", "", upperFirst(layout.description))
    );
    return el(
      "tr",
      layout.isCurrent ? "chosen" : "",
      el("th", {scope: "row"}, el("div", "", renderIcon(layout), name)),
      cells.map((cell, index) => el("td", {"data-label": headings[index]}, cell)),
      el("td", "", renderSelection(layout, layout === otherSizing))
    );
  };

  const head = ["Layout", ...headings, el("span", "visually-hidden", "Selection")].map((text) =>
    el("th", {scope: "col"}, text)
  );
  const table = el("table", "", el("thead", "", el("tr", "", head)), el("tbody", "", all.map(renderRow)));
  const legendEntry = (name: string, color: string) => el("span", "", el("i", {style: `background: ${color}`}), name);
  return dimElementWhenStale(
    el(
      "div",
      "",
      el(
        "p",
        "legend",
        legendEntry("Clusters down", failureColors.down),
        legendEntry("Running but unmanaged", failureColors.unmanaged)
      ),
      makeFocusableWhenScrollable(
        el("div", {class: "table layouts", role: "region", "aria-label": "Layout comparison"}, table)
      ),
      el("p", "footnote", `${caption} Blast radius is for today's fleet. ${infeasibleReasons}`)
    )
  );
}

function renderBlastRadius(
  {down, unmanaged, recoveryMinutes}: BlastRadiusAndRecoveryTime,
  clusters: number
): ElementChild {
  const counts = [down > 0 && `${formatNumber(down)} down`, unmanaged > 0 && `${formatNumber(unmanaged)} unmanaged`];
  const recovery = recoveryMinutes > 0 && ` · RTO about ${formatDuration(recoveryMinutes)}`;
  return [
    counts.filter(Boolean).join(", ") || "No impact",
    renderInlineStackedBar([
      {share: down / clusters, color: failureColors.down},
      {share: unmanaged / clusters, color: failureColors.unmanaged}
    ]),
    el("small", "", `${formatPercent((down + unmanaged) / clusters)}`, recovery)
  ];
}

function renderIcon({regions}: LayoutCostAndBlastRadius): HTMLElement {
  const region = (count: number) =>
    el(
      "span",
      "",
      Array.from({length: Math.min(count, ICON_LIMITS.clusters)}, () => el("i", ""))
    );
  return el("span", {class: "picture", "aria-hidden": "true"}, regions.slice(0, ICON_LIMITS.regions).map(region));
}

function renderSelection({isCurrent, name, changes}: LayoutCostAndBlastRadius, isOtherSizing: boolean): HTMLElement {
  if (isCurrent) return el("span", "tag", "This plan");
  const text = isOtherSizing ? "Show design" : "Use layout";
  return Object.assign(createScenarioChangeButton(text, changes, `Switched to: ${name}.`), {
    ariaLabel: `${text}: ${name}`
  });
}
