// Renders the table beside the chart of cost by the number of management regions.

import type {RegionOption} from "../../lib/analyses/designs/region-options.js";
import {formatRoundTrip} from "../../lib/analyses/regions/round-trips.js";
import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatPercent} from "../../lib/common/text/format.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {hasPrice} from "../../lib/outputs/layouts.js";
import {ROUND_TRIP_HEADING, UNMANAGED_HEADING} from "../../lib/outputs/region-rows.js";
import {createApplyButton} from "../designs/apply-button.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {openFieldEditor} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {renderTcoTable, type TcoTableRow} from "../tco-table.js";

/** Invites a fleet in one region to add more. Returns "" for any other fleet. */
export function renderAddRegionsLink({plan}: PlanRenderContext): HTMLElement | string {
  if (plan.scenario.regions.length > 1) return "";
  const link = createButton("Add regions", () => openFieldEditor("regions"), "text-link");
  return el(
    "p",
    "one-region",
    "This fleet is in one region. ",
    el("span", "screen-only", link, " to compare their cost.")
  );
}

type Amount = readonly [heading: string, getUsd: (design: RegionOption["offer"]["design"]) => number];

export function renderRegionTable(result: BackgroundCalculationResult<readonly RegionOption[]>): HTMLElement {
  const {value: options, input, currency} = result;
  const [first] = options;
  if (!first) return el("div", "");

  // The columns add up to the TCO as they are displayed.
  const round = (usd: number) => Math.round(usd * currency.rate) / currency.rate;
  const parts: readonly Amount[] = [
    ["Upfront", ({upfront}) => upfront],
    ["Rest of TCO", ({upfront, tco}) => round(tco) - round(upfront)]
  ];
  const amounts: readonly Amount[] = [
    ...(options.some(({offer}) => offer.design.upfront) ? parts : []),
    [formatTcoLabel(first.offer.design.months), ({tco}) => tco]
  ];
  const toRow = (option: RegionOption): TcoTableRow => {
    const {id, name, description, verdict, changes, offer, isCurrent} = option;
    const warning = verdict && el("small", "warning", convertDollarAmountsInText(verdict, currency));
    const use = createApplyButton("Use", `management clusters in ${name}`, changes, input);
    return {
      id,
      isCurrent,
      label: el(
        "div",
        "",
        el("b", "", name),
        el("small", "", [description, offer.design.details].filter(Boolean).join(". ")),
        warning
      ),
      cells: [
        ...amounts.map(([, getUsd]) => (hasPrice(option) ? formatUsdInCurrency(getUsd(offer.design), currency) : "–")),
        renderRoundTrip(option),
        formatPercent(offer.design.regionBlastRadius),
        formatPercent(option.unmanagedShare)
      ],
      action: hasPrice(option) && Object.assign(use, {ariaLabel: `Use ${name}: ${description}`})
    };
  };

  const headings = [
    "Management clusters in",
    ...amounts.map(([heading]) => heading),
    ROUND_TRIP_HEADING,
    "Region blast radius",
    UNMANAGED_HEADING
  ];
  const name = "Cost by number of management regions";
  return el("div", "", renderTcoTable({name, className: "by-regions", headings, rows: options.map(toRow), bars: []}));
}

/** An unknown round trip leads to the locations. */
function renderRoundTrip(option: RegionOption): ElementChild {
  const text = formatRoundTrip(option.roundTrip);
  if (!option.roundTrip?.hasUnknown) return text;
  const link = createButton(text, () => openFieldEditor("regionLocations"), "text-link");
  return Object.assign(link, {title: "Enter the regions' locations"});
}
