// Says what the selected option costs over the cheapest one, and what that buys.

import {least} from "d3-array";
import {formatMs} from "../../analyses/regions/round-trips.js";
import {formatCurrencyAmount} from "../../common/text/currency.js";
import {formatList, formatPercent} from "../../common/text/format.js";
import {type Column, type ComparisonSheet, getSelectedColumn, getTco, isComparable, listShortfalls} from "./columns.js";

export interface Verdict {
  /** A sentence without its period, such as "Regional costs the same as Centralized". */
  readonly headline: string;
  /** Sentences on what differs. It can be "". */
  readonly detail: string;
}

const MAX_GAINS = 2;
/** Smaller differences than these do not decide anything. */
const CLEAR_MS = 20;
const CLEAR_WAN_SHARE = 0.2;
const CLEAR_WAN_MBPS = 10;
const CLEAR_BLAST_RADIUS = 0.05;

/** Compares the selected column with the cheapest other one. Returns `undefined` if none can be compared with it. */
export function judgeSelection(sheet: ComparisonSheet): Verdict | undefined {
  const {columns, currency} = sheet;
  const selected = getSelectedColumn(sheet);
  const tco = (column: Column) => getTco(column, currency) ?? 0;
  const format = (amount: number) => formatCurrencyAmount(Math.abs(amount), currency);

  const others = columns.filter((column) => column !== selected && isComparable(column, selected));
  const rival = least(others, tco);
  if (!rival) return undefined;
  if (selected.figures?.cost?.design.fault)
    return {headline: `${selected.name} cannot be used`, detail: `${rival.name} can, for ${format(tco(rival))}.`};

  const difference = tco(selected) - tco(rival);
  const amount = difference ? `${format(difference)} ${difference > 0 ? "more" : "less"} than` : "the same as";
  const gains = listGains(selected, rival, sheet);
  const losses = listGains(rival, selected, sheet);
  const hasReserve = (column: Column) => column.figures?.level !== "none";
  const failover =
    !hasReserve(selected) &&
    !hasReserve(rival) &&
    least(
      others.filter((column) => hasReserve(column) && column.family === selected.family),
      tco
    );

  const sentences = [
    gains.length > 0 && `It ${joinGains(gains)}.`,
    // "2 hubs survives" would not be English.
    losses.length > 0 && `${/^\d/.test(rival.name) ? "The latter" : rival.name} ${joinGains(losses)}.`,
    describeMissingLicense(selected, rival),
    failover && tco(failover) > tco(selected) && `Failover adds ${format(tco(failover) - tco(selected))}.`
  ];
  return {headline: `${selected.name} costs ${amount} ${rival.name}`, detail: sentences.filter(Boolean).join(" ")};
}

const joinGains = (gains: readonly string[]): string => formatList(gains.slice(0, MAX_GAINS));

/** Lists what one column offers that another does not, from the most important. The WAN comes last, for its clause. */
function listGains(column: Column, other: Column, {wanPrice}: ComparisonSheet): string[] {
  const [a, b] = [column.figures, other.figures];
  if (!a?.cost || !b?.cost) return [];

  const [ms, otherMs] = [a, b].map(({roundTrip}) => (roundTrip ? roundTrip.ms : 0));
  const isNearer = ms !== undefined && otherMs !== undefined && ms <= otherMs - CLEAR_MS;
  const isOnlyLocal = !a.roundTrip && Boolean(b.roundTrip);
  const saved = b.wanMbps - a.wanMbps;
  const sendsLess = saved >= Math.max(CLEAR_WAN_MBPS, CLEAR_WAN_SHARE * b.wanMbps);
  const priced = wanPrice === "none" ? ", which is not priced" : "";
  const {blastRadius} = a.cost.design;

  const gains = [
    !listShortfalls(column).length && listShortfalls(other).length > 0 && "meets your requirements",
    a.level === "region" && b.level !== "region" && "survives the loss of a region",
    a.level === "management-cluster" && b.level === "none" && "survives the loss of a management cluster",
    isOnlyLocal
      ? "manages every region locally"
      : isNearer && `shortens the worst round trip from ${formatMs(otherMs)} to ${formatMs(ms)}`,
    sendsLess &&
      (a.wanMbps
        ? `sends ${formatPercent(saved / b.wanMbps)} less over the WAN${priced}`
        : `sends nothing over the WAN${priced}`)
  ].flatMap((gain) => gain || []);

  const isSmaller = blastRadius < b.cost.design.blastRadius - CLEAR_BLAST_RADIUS;
  const smaller = `has a blast radius of ${formatPercent(blastRadius)} instead of ${formatPercent(b.cost.design.blastRadius)}`;
  return gains.length || !isSmaller ? gains : [smaller];
}

/** A missing hypervisor license favors servers over a cloud, which needs none. */
function describeMissingLicense(...columns: readonly Column[]): string {
  const [unlicensed, another] = columns.filter(({figures}) => figures?.cost?.lacksHypervisorPrice);
  return unlicensed && !another ? `${unlicensed.name} also needs hypervisor licenses, which are not priced.` : "";
}
