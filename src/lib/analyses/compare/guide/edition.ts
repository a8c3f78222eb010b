// Checks a plan against the number of clusters that the NKP scaling guide recommends for its edition.

import {formatCount, formatNumber} from "../../../common/text/format.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {Scenario, ScenarioInput} from "../../../inputs/scenario/fields.js";
import {resolvePlatformId} from "../../../inputs/scenario/platform.js";
import {findNkpEditionRow} from "../../../model/base/guide.js";
import type {Plan} from "../../../model/plan/values.js";
import type {Offer} from "../../designs/offers/offer.js";
import {countLargestShare} from "../../failure/resilience.js";

export interface EditionExcess {
  /** A sentence with the guide's limit and the plan's figure. */
  readonly text: string;
  readonly section: string;
  /** The settings with which the plan follows the guide. */
  readonly changes: ScenarioInput;
  /** What those settings do, such as "at most 100 clusters per management cluster". */
  readonly remedy: string;
  /** The fewest management clusters that this leaves. */
  readonly fewest: number;
}

/** Returns `undefined` if a plan is within the limit, or does not run NKP. A plan without an edition counts as Ultimate. */
export function findEditionExcess(plan: Plan, catalog: Catalog): EditionExcess | undefined {
  const {scenario} = plan;
  const platform = resolvePlatformId(scenario);
  const top = findNkpEditionRow("ultimate", catalog);
  const row = findNkpEditionRow(platform === "nkp-starter" ? "starter" : scenario.edition, catalog) ?? top;
  if (!platform.startsWith("nkp") || !row || !top) return undefined;

  const isPerFleet = row.per === "fleet";
  const clusters = isPerFleet ? scenario.clusters : countLargestShare(plan);
  if (clusters <= row.clustersHigh) return undefined;

  // A smaller edition's limit is for the whole fleet, which only a larger edition can hold.
  const fitting =
    catalog.editions.find((each) => each.rank > row.rank && scenario.clusters <= each.clustersHigh) ?? top;
  const isSplit = countLargestShare(plan) > top.clustersHigh;
  const range = `${row.clustersLow}–${row.clustersHigh}${row.openEnded ? "+" : ""}`;
  const remedies = [
    ...(fitting === row ? [] : [`NKP ${fitting.label}`]),
    ...(isSplit ? [`at most ${top.clustersHigh} clusters per management cluster`] : [])
  ];
  return {
    text:
      `For NKP ${row.label}, the unofficial guide recommends ${range} clusters${isPerFleet ? "" : " per management cluster"}, ` +
      `and this plan is sized for ${formatNumber(clusters)}.`,
    section: "NKP Edition Considerations",
    changes: {
      ...(fitting !== row && {edition: fitting.id as Scenario["edition"], platform: "nkp"}),
      ...(isSplit && {scaleOutAt: top.clustersHigh, managementClusters: "auto"}),
      ...(isSplit && (scenario.layout === "single" || scenario.layout === "sharded") && {layout: "auto"})
    },
    remedy: remedies.join(" with "),
    fewest: Math.ceil(scenario.clusters / top.clustersHigh)
  };
}

/** Says what it takes to follow the limit, with the price if there is a working offer. Amounts are in USD. */
export function describeEditionRemedy({remedy, fewest}: EditionExcess, offer: Offer | undefined): string {
  if (!offer || offer.design.fault)
    return `Following it means ${remedy}, on at least ${formatCount(fewest, "management clusters")}.`;
  return `Following it means ${remedy}, on ${formatCount(offer.design.managementClusters, "management clusters")} (${offer.price}).`;
}
