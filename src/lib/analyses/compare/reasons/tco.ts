// Says which purchases and kinds of cost account for a what-if's change in TCO.

import {groups, sort, sum} from "d3-array";
import {type Currency, formatUsdInCurrency} from "../../../common/text/currency.js";
import {formatToAboutThreeDigits} from "../../../common/text/format.js";
import type {MessageParams} from "../../../common/text/message-template.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {formatForecastDate} from "../../../model/base/forecast-dates.js";
import {getCostCategoryLabel} from "../../../model/cost/pricing.js";
import {listRunningCosts} from "../../../notices/headline.js";
import {capacitySpendingKinds, type LedgerSummary, type SpendingKind} from "../../designs/assessment/ledger-summary.js";
import {nameNonCashCost} from "../../growth/money.js";
import {type ChangeReason, mapPair, type Pair} from "./what-if.js";

/** A part of the change in TCO. */
export interface TcoReason extends ChangeReason {
  readonly id: MessageKey<"tco-change">;
  readonly usd: number;
  /** Whether it only restates the cost of the BOM's nodes, which the reasons for those nodes explain better. */
  readonly followsNodes: boolean;
}

interface Part {
  readonly id: MessageKey<"tco-change">;
  readonly usd: number;
  readonly params?: MessageParams;
  readonly followsNodes?: boolean;
}

/** A part that is less than this fraction of the largest one is not worth a line. */
const MIN_SHARE_OF_LARGEST = 0.05;

/** A part makes most of a change if it is more than this fraction of it. */
const MAIN_SHARE = 0.5;

/**
 * Lists the parts of a change in TCO between two ledgers of the same number of months. Another server model comes
 * first, then the largest part in the direction of the change, and the others by size. A part whose two amounts round
 * to the same figure is left out.
 */
export function explainTcoChange(ledgers: Pair<LedgerSummary>, currency: Currency, catalog: Catalog): TcoReason[] {
  const [before, after] = mapPair(ledgers, ({money}) => money);
  const change = after.tco - before.tco;
  if (Math.abs(change) < 1) return [];

  const format = (usd: number) => formatUsdInCurrency(usd, currency);
  const parts = [...listPurchases(ledgers, change), ...listSpending(ledgers, change, format)];
  const bySize = sort(parts, ({usd}) => -Math.abs(usd));
  const main = bySize.find(({usd}) => usd * change > 0);
  const minUsd = Math.max(1, MIN_SHARE_OF_LARGEST * Math.abs(bySize[0]?.usd ?? 0));

  const [oldClusters, clusters] = mapPair(ledgers, ({last}) => last.clusters);
  const shared = {
    clusters,
    oldClusters: oldClusters !== clusters && oldClusters,
    date: formatForecastDate(after.until)
  };
  const isNewModel = ({id}: Part) => id === "server-model";
  return sort(bySize, (part) => (isNewModel(part) ? 0 : part === main ? 1 : 2))
    .filter((part) => part === main || isNewModel(part) || Math.abs(part.usd) >= minUsd)
    .filter(({params}) => !params?.amount || params.amount !== params.oldAmount)
    .map((part) => describePart({...part, params: {...shared, ...part.params}}, currency, catalog));
}

/** Prices a change of the planning horizon, from the ledgers of one plan at both horizons. */
export function explainHorizon(ledgers: Pair<LedgerSummary>, currency: Currency, catalog: Catalog): TcoReason {
  const [oldMonths, months] = mapPair(ledgers, ({money}) => money.months);
  const usd = subtract(mapPair(ledgers, ({money}) => money.tco));
  return describePart(
    {id: "horizon", usd, params: {months, oldMonths, isLonger: months > oldMonths}},
    currency,
    catalog
  );
}

function describePart({id, usd, params, followsNodes = false}: Part, currency: Currency, catalog: Catalog): TcoReason {
  const all = {...params, isHigher: usd > 0};
  const amount = `${usd > 0 ? "+" : ""}${formatUsdInCurrency(usd, currency)}`;
  const change = formatMessage(catalog, `tco-change/${id}`, all) + (Math.abs(usd) >= 1 ? ` (${amount})` : "");
  return {id, usd, followsNodes, change, cause: formatMessage(catalog, `tco-cause/${id}`, all)};
}

const subtract = ([before, after]: Pair<number>): number => after - before;

function listPurchases(ledgers: Pair<LedgerSummary>, change: number): Part[] {
  const compare = (key: "firstServers" | "laterServers" | "drives") => {
    const [before, after] = mapPair(ledgers, (ledger) => ledger[key]);
    const [count, oldCount] = [after.quantity, before.quantity];
    const counts = {count, oldCount, more: Math.max(0, count - oldCount), fewer: Math.max(0, oldCount - count)};
    return {
      usd: after.usd - before.usd,
      added: count - oldCount,
      orders: after.orders - before.orders,
      counts: {...counts, isSame: count === oldCount}
    };
  };
  const first = compare("firstServers");
  const later = compare("laterServers");
  const drives = compare("drives");

  const [oldModel, model] = mapPair(ledgers, ({serverModel}) => serverModel);
  if (Boolean(oldModel) !== Boolean(model) && !ledgers.some(({money}) => money.ownedServers)) {
    const [oldCount, count] = mapPair(ledgers, (each) => each.firstServers.quantity + each.laterServers.quantity);
    return [{id: "all-servers", usd: first.usd + later.usd + drives.usd, params: {count, oldCount}}];
  }

  const [oldTB, objectTB] = mapPair(ledgers, ({last}) => formatToAboutThreeDigits(last.objectTB));
  const forDrives: Part = {
    id: "drives",
    usd: drives.usd,
    params: {
      ...drives.counts,
      isChanged: !drives.counts.isSame,
      hadDrives: drives.counts.oldCount > 0,
      hasDrives: drives.counts.count > 0,
      objectTB,
      oldTB: oldTB !== objectTB && oldTB
    }
  };

  // Servers that are added or dropped throughout the forecast are one reason, unless one side is most of the change.
  const [usd, added] = [first.usd + later.usd, first.added + later.added];
  const isNewModel = Boolean(oldModel && model && oldModel !== model);
  const isSpread =
    !isNewModel &&
    [first, later].every((part) => part.usd * usd > 0 && part.added * usd > 0 && part.usd / change <= MAIN_SHARE);
  if (isSpread) {
    const {count: laterCount, oldCount: oldLaterCount} = later.counts;
    return [
      {id: "servers", usd, params: {...first.counts, laterCount, oldLaterCount, added: Math.abs(added)}},
      forDrives
    ];
  }

  const orders = {moreOrders: Math.max(0, later.orders), fewerOrders: Math.max(0, -later.orders)};
  const followsCount = first.added * first.usd > 0;
  return [
    isNewModel
      ? {id: "server-model", usd: first.usd, params: {...first.counts, model, oldModel, followsCount}}
      : {id: "first-servers", usd: first.usd, params: {...first.counts, followsCount}},
    {id: "later-servers", usd: later.usd, params: {...later.counts, ...(later.orders * later.usd > 0 && orders)}},
    forDrives
  ];
}

/** The price of an existing host covers all of these, so they are compared together if either plan uses one. */
const runningKinds: readonly SpendingKind[] = ["hosts", "power", "space", "support", "licence"];

function listSpending(ledgers: Pair<LedgerSummary>, change: number, format: (usd: number) => string): Part[] {
  const [before, after] = mapPair(ledgers, ({money}) => money);
  const compareAverages = (amounts: Pair<number>) => {
    const [oldAmount, amount] = mapPair(amounts, (usd) => usd >= 1 && format(usd / after.months));
    return {usd: subtract(amounts), params: {amount, oldAmount}};
  };

  const [usedHosts, usesHosts] = mapPair(ledgers, ({spending}) => "hosts" in spending);
  const getGroup = (kind: SpendingKind): SpendingKind =>
    (usedHosts || usesHosts) && runningKinds.includes(kind) ? "hosts" : kind === "space" ? "power" : kind;
  const kinds = new Set(ledgers.flatMap(({spending}) => Object.keys(spending) as SpendingKind[]));
  const spending = groups(kinds, getGroup).map(([kind, members]): Part & {kind: SpendingKind} => {
    const {usd, params} = compareAverages(mapPair(ledgers, (each) => sum(members, (member) => each.spending[member])));
    const running = listRunningCosts(
      Boolean(before.hasSupport || after.hasSupport),
      Boolean(before.hasLicenses || after.hasLicenses)
    );
    const name = kind === "hosts" ? running : nameSpending(kind);
    return {
      id: "spending",
      kind,
      usd,
      params: {...params, name},
      followsNodes: capacitySpendingKinds.includes(kind)
    };
  });

  const depreciation = compareAverages([before.depreciation, after.depreciation]);
  const name = nameNonCashCost(after.depreciation ? after : before);
  const nonCash: Part = {
    id: "non-cash",
    usd: depreciation.usd,
    params: {...depreciation.params, name},
    followsNodes: true
  };

  // A larger or smaller share of the same hosts moves their depreciation and their running cost together.
  const hosts = mapPair(ledgers, (each) => each.money.depreciation + (each.spending.hosts ?? 0));
  const running = subtract(hosts) - nonCash.usd;
  const movesShare = usedHosts && usesHosts && Math.abs(nonCash.usd) >= 1 && nonCash.usd * running > 0;
  const hasOnlyHosts = !ledgers.some(({money, spending}) => money.earlierPurchases || spending.power);
  const parts: Part[] = [
    ...(movesShare && hasOnlyHosts
      ? [
          {id: "host-share", ...compareAverages(hosts), followsNodes: true} as const,
          ...spending.filter(({kind}) => kind !== "hosts")
        ]
      : [...spending, nonCash]),
    {
      id: "one-time",
      usd: after.ownAtStart - before.ownAtStart,
      params: {amount: format(after.ownAtStart), oldAmount: format(before.ownAtStart)}
    }
  ];

  // Later orders are spread over several kinds of cost, so they replace those if they make most of the change.
  const later = mapPair(ledgers, ({laterCapacityUsd}) => laterCapacityUsd);
  const isSamePlace = before.isOnHosts === after.isOnHosts && usedHosts === usesHosts;
  const buysHosts = usesHosts && ledgers.some(({laterServers}) => laterServers.quantity);
  const isMostOfChange = Math.abs(subtract(later) / change - 1) < 1 - MAIN_SHARE;
  if (!isSamePlace || buysHosts || !isMostOfChange) return parts;
  return [{id: "later-capacity", ...compareAverages(later)}, ...parts.filter(({followsNodes}) => !followsNodes)];
}

function nameSpending(kind: Exclude<SpendingKind, "hosts">): string {
  if (kind === "power") return "power and rack space";
  if (kind === "metrics") return "the managed metrics service";
  return kind === "chargeback" ? "VM chargeback" : getCostCategoryLabel(kind);
}
