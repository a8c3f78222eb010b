// Ranks the places where the management plane could run, and words the verdict of Servers or cloud.

import {least, sort} from "d3-array";
import {formatBeforeLicenses, formatBreakEvenPrice} from "../analyses/designs/break-even.js";
import type {HostingChoice} from "../analyses/designs/candidates/providers.js";
import {formatHostingTitle} from "../analyses/designs/candidates/providers.js";
import {roundAnnualCosts} from "../analyses/growth/annual-cost.js";
import type {HostingCost} from "../analyses/queries/hosting-cost.js";
import {type Currency, formatCurrencyAmount} from "../common/text/currency.js";
import {formatCount, lowerFirst} from "../common/text/format.js";
import {getProviderPriceBookId} from "../inputs/catalog/price-books.js";
import {getProviderMetadata} from "../inputs/catalog/vocabulary.js";
import {formatOwnClouds} from "../inputs/scenario/discount.js";
import type {Scenario, ScenarioInput} from "../inputs/scenario/fields.js";
import {isHybridFleet, listFleetPriceBookIds} from "../inputs/scenario/region-providers.js";
import {formatTcoLabel} from "../model/cost/cost.js";

/** A place for the management plane, with its forecast. */
export interface HostingOption extends HostingChoice, HostingCost {
  readonly isCurrent: boolean;
  /** The plan in that place. */
  readonly input: ScenarioInput;
}

/** A place with its amounts, which are whole units of the display currency. */
export interface HostingRow {
  readonly option: HostingOption;
  /** The name with any commitment, such as "AWS (3-year commitment)". It is unique. */
  readonly title: string;
  readonly tco: number;
  /** The TCO without the depreciation of hardware that is already owned or approved. */
  readonly payments: number;
}

export interface HostingTable {
  readonly scenario: Scenario;
  readonly currency: Currency;
  readonly months: number;
  readonly rows: readonly HostingRow[];
}

/** Lists the user's own providers first, and then the others by TCO. An option that does not work comes last. */
export function buildHostingTable(
  options: readonly HostingOption[],
  scenario: Scenario,
  currency: Currency
): HostingTable {
  const own = [undefined, "onprem", ...listFleetPriceBookIds(scenario)];
  const sorted = sort(
    options,
    ({book}) => Number(!own.includes(book)),
    ({design}) => Number(Boolean(design.fault)),
    ({design}) => design.tco
  );

  const months = options.find(({isCurrent}) => isCurrent)?.money.months ?? 0;
  const rows = sorted.map((option): HostingRow => {
    const {depreciation, tco} = roundAnnualCosts(option, currency);
    return {option, title: formatHostingTitle(option), tco: tco.total, payments: tco.total - depreciation.total};
  });
  return {scenario, currency, months, rows};
}

/** Returns the TCO without the value that servers and commitments still have at the horizon, in whole units of a currency. */
export function getNetTco(cost: HostingCost, currency: Currency): number {
  const {tco, owed} = roundAnnualCosts(cost, currency);
  // A value that is just what is owed afterward matches that row's rounding.
  const isOwed = Math.abs(cost.residualValue - (cost.money.owedAfterward ?? 0)) <= 1;
  return tco.total - (isOwed ? owed.total : Math.round(cost.residualValue * currency.rate));
}

const isOnPremises = ({option}: HostingRow): boolean => option.book === "onprem";

/** An option that does not work, or that lacks a price, only looks cheap. */
const listComparable = ({rows, months}: HostingTable): HostingRow[] =>
  rows.filter(({option: {design, money, unpriced}}) => !design.fault && !unpriced && money.months === months);

/** Returns the rows that are always shown: every row of the user's own providers, and each large cloud's cheapest. */
export function listMainRows({rows, scenario}: HostingTable): HostingRow[] {
  const own = [undefined, "onprem", ...listFleetPriceBookIds(scenario)];
  return rows.filter(
    (row) =>
      own.includes(row.option.book) ||
      (row.option.isLeading && row === rows.find(({option}) => option.book === row.option.book))
  );
}

/** Returns the rows to compare at first: this plan, servers, and the cheapest of the fleet's clouds or else of all. */
export function listDefaultRows(table: HostingTable): HostingRow[] {
  const comparable = listComparable({...table, rows: listMainRows(table)});
  const own = listFleetPriceBookIds(table.scenario);
  const clouds = comparable.filter((row) => row.option.book && !isOnPremises(row));
  const ownClouds = clouds.filter(({option}) => own.some((id) => id === option.book));
  const cloud = least(ownClouds.length ? ownClouds : clouds, ({tco}) => tco);

  // A fleet in a cloud has no hosts to reuse.
  const onPremises = comparable.filter(isOnPremises);
  const servers =
    onPremises.find(({option}) => option.isCurrent) ?? onPremises.find(({option}) => option.money.servers);
  return table.rows.filter((row) => row.option.isCurrent || row === cloud || row === (servers ?? onPremises[0]));
}

/** Returns the cheapest row and the cheapest on the other side of "servers or cloud", or else the runner-up. */
function findRivals(table: HostingTable): [best: HostingRow, rival: HostingRow] | undefined {
  const [best, ...others] = sort(listComparable(table), ({tco}) => tco);
  const rival = best && (others.find((row) => isOnPremises(row) !== isOnPremises(best)) ?? others[0]);
  return best && rival && [best, rival];
}

/** Returns the plans of the verdict's two rows, if an unpriced license could reverse it. */
export function findBreakEvenRivals(table: HostingTable): [cheaper: ScenarioInput, other: ScenarioInput] | undefined {
  const [best, rival] = findRivals(table) ?? [];
  return best?.option.lacksHypervisorPrice && rival ? [best.option.input, rival.option.input] : undefined;
}

/** States the license price, given in USD, that reverses the verdict. Returns "" if there is none. */
export function describeBreakEven(usd: number | undefined, {currency}: HostingTable): string {
  if (usd === undefined) return "";
  return `The break-even price of a hypervisor license is ${formatBreakEvenPrice(usd, currency)} per core per year.`;
}

/** Says how much less the cheapest row costs than its rival. */
export function describeHostingVerdict(table: HostingTable): string {
  const {months, currency} = table;
  const [best, rival] = findRivals(table) ?? [];
  if (!best || !rival) return `${formatTcoLabel(months)} of the management plane`;

  const isPlural = isOnPremises(best) && !isHybridFleet(table.scenario);
  const amount =
    rival.tco === best.tco ? "the same as" : `${formatCurrencyAmount(rival.tco - best.tco, currency)} less than`;
  const other = isOnPremises(rival) || isHybridFleet(table.scenario) ? lowerFirst(rival.title) : rival.title;
  const period = months % 12 ? formatCount(months, "months") : formatCount(months / 12, "years");
  // Leaving hardware that is already paid for lowers the TCO, but does not bring the money back.
  const extra = best.payments - rival.payments;
  const cash = extra > 0 ? `, but ${formatCurrencyAmount(extra, currency)} more in new payments` : "";
  const isUnlicensed = [best, rival].some(({option}) => option.lacksHypervisorPrice);
  const licenses = isUnlicensed ? `, ${formatBeforeLicenses(table.scenario)}` : "";
  return `${best.title} ${isPlural ? "cost" : "costs"} ${amount} ${other} over ${period}${licenses}${cash}`;
}

/** The excluded costs that can differ between servers and a cloud, by their ID in not-included.csv. */
const exclusionNames = {
  hypervisor: "the hypervisor",
  network: "switches and cables",
  racks: "racks",
  installation: "installation and migration",
  staff: "staff"
};

/** Says what the rows assume and leave out, in full sentences. */
export function listHostingNotes({rows, scenario}: HostingTable): string[] {
  const options = rows.map(({option}) => option);
  const isHybrid = isHybridFleet(scenario);
  const needsLink = !isHybrid && options.some(({book}) => book !== getProviderPriceBookId(scenario.provider));
  // A cloud has no hypervisor to license, so the plan's own row says which licenses have a price.
  const missingLicenses = (options.find(({isCurrent}) => isCurrent) ?? options[0])?.money.missingLicenses;
  const ownClouds = scenario.discountPercent > 0 && formatOwnClouds(scenario);
  const exclusions = [
    ...(missingLicenses ? [missingLicenses] : []),
    ...Object.entries(exclusionNames).flatMap(([id, name]) =>
      options.some(({excluded}) => excluded.includes(id)) ? name : []
    ),
    ...(needsLink ? ["the link to the cloud"] : [])
  ];

  return [
    !isHybrid && `Workload clusters stay on ${getProviderMetadata(scenario.provider).name}, and are not priced.`,
    exclusions.length > 0 && `Also excluded: ${exclusions.join("; ")}.`,
    ownClouds && `Your discount applies only to ${ownClouds}.`
  ].flatMap((note) => note || []);
}
