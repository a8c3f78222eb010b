// Defines the list of options as pages and files get it, and picks rows from it. It plans nothing, so a page can run it.

import {sort} from "d3-array";
import {upperFirst} from "../../../common/text/format.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import type {LargestFailures} from "../../failure/largest.js";
import type {WorstRoundTrip} from "../../regions/round-trips.js";
import type {RequirementId} from "../assessment/requirements.js";
import type {Offer} from "../offers/offer.js";
import type {Level} from "./outcomes.js";

/** One design to choose from. */
export interface Option extends LargestFailures {
  /** It stays the same while a slider moves. In the short list, it is the level and the reach, such as "region-local". */
  readonly id: string;
  /** No other row of the list has the same name. */
  readonly name: string;
  /** The management clusters in words, such as "1 management cluster per region". */
  readonly description: string;
  /** The settings that select the design. It is empty for the plan on screen. */
  readonly changes: ScenarioInput;
  readonly isCurrent: boolean;
  readonly offer: Offer;

  readonly level: Level;
  /** The number of management clusters in each region. */
  readonly regions: readonly number[];
  /** The regions that have any, starting with the home. */
  readonly hubs: readonly string[];
  /** The longest round trip to a workload cluster in another region, or `undefined` if all are managed locally. */
  readonly roundTrip: WorstRoundTrip | undefined;
  /** The peak Mbit/s of all links between regions. */
  readonly wanMbps: number;
  /** Whether the round trip exceeds the required or advised maximum. */
  readonly isSlow: boolean;
  /** The largest share of the fleet that keeps running unmanaged when a region is lost, from 0 to 1. */
  readonly unmanagedShare: number;

  /** What rules the design out, in brief: a fault or a missed requirement. It can be "". */
  readonly problem: string;
  /** What else the design gives up. It can be "". */
  readonly tradeOffs: string;
  /** The problem in full, and the trade-offs. It can be "". */
  readonly verdict: string;
  /** What its name does not say, for a footnote. It can be "". */
  readonly note: string;
  /** Whether the design keeps the failure that the plan on screen must survive. */
  readonly keepsLevel: boolean;
  /** Whether the design works and meets the requirements of the plan on screen. */
  readonly meetsRequirements: boolean;
  /** Whether it also has no drawback, such as a slow link, and so can be recommended. */
  readonly qualifies: boolean;

  /** Whether it is the design to keep or to switch to. */
  readonly isBest: boolean;
  /** Whether it has the label. A sound choice by the user is the best design without it. */
  readonly isRecommended: boolean;
  /** One sentence on the best design, in the plan's currency: what it buys, and what the cheapest row saves. */
  readonly reason: string;
  /** Whether several rows meet the requirements, and this is the cheapest. */
  readonly isLowestCost: boolean;
}

export interface OptionList {
  /** The plan on screen and the other designs, from the cheapest. */
  readonly rows: readonly Option[];
  /**
   * The rows that the sheet and the terminal show first, from the cheapest: the plan on screen, the recommendation, and
   * the centralized, regional and failover designs, even if another beats them.
   */
  readonly defaults: readonly Option[];
  /** The finding about the plan on screen, such as "Frankfurt and Dallas manage all 8 regions within 168 ms". */
  readonly headline: string;
  /** The fleet, the providers and the payment terms that all rows share. */
  readonly scope: string;
  /** What the cells do not show, such as the metrics history that a region takes with it. */
  readonly notes: readonly string[];
  /** The number of months in the TCO. */
  readonly months: number;
  /** The number of distinct designs that were considered. */
  readonly screened: number;
  /** It is absent until the list has all of its rows, and so are the labels. */
  readonly advice?: Advice;
}

export interface Advice {
  /** What the requirements mean for the plan on screen, or "" if it needs no comment. */
  readonly finding: string;
  /** A sentence that names the recommended row with its price, or "" if there is none or it is the plan on screen. */
  readonly recommendation: string;
  /** The changes that meet a budget that no row meets. */
  readonly budgetFixes: readonly Fix[];
  /** The ways to relax one requirement, if no row qualifies. */
  readonly relaxations: readonly Relaxation[];
}

/** A change with which a design qualifies. */
export interface Fix {
  /** The change in words, such as "Allow an RTO of 64 min". */
  readonly label: string;
  /** The settings that make the change and select the design. */
  readonly changes: ScenarioInput;
  /** The name of the design that then qualifies. */
  readonly design: string;
  readonly tco: number;
}

export interface Relaxation extends Fix {
  readonly requirement: RequirementId;
}

export const getCurrentOption = (rows: readonly Option[]): Option => rows.find(({isCurrent}) => isCurrent) as Option;

/** Returns the first row to offer of some: the recommendation, or else the cheapest, preferably one that qualifies. */
function pickOffer(rows: readonly Option[]): Option | undefined {
  const others = rows.filter(({isCurrent, offer}) => !isCurrent && !offer.design.fault);
  return sort(
    others,
    ({isBest}) => !isBest,
    ({qualifies}) => !qualifies,
    ({offer: {design}}) => design.misses.length + Number(Boolean(design.drawback))
  )[0];
}

/** Returns the cheapest row that survives the most, unless the plan on screen survives as much or would lose its zones. */
export function findFailover(rows: readonly Option[]): Option | undefined {
  const {level} = getCurrentOption(rows);
  const find = (wanted: Level) => pickOffer(rows.filter((row) => row.level === wanted && row.keepsLevel));
  return level === "region"
    ? undefined
    : (find("region") ?? (level === "none" ? find("management-cluster") : undefined));
}

/** Tells whether a row is free of a risk, for each risk that another layout can remove. */
const lacksRisk: Readonly<Record<string, (row: Option) => boolean>> = {
  outgrown: ({offer}) => !offer.design.fault,
  "hosted-from-afar": ({roundTrip}) => !roundTrip,
  latency: ({isSlow}) => !isSlow,
  "hardware-wait": ({regionFailure}) => !regionFailure.hardwareWaitDays
};

export const isLayoutRisk = (id: string): boolean => id in lacksRisk;

/** Offers the cheapest row without a risk, or returns `undefined` if there is none. */
export function findRemedy(id: string, rows: readonly Option[], catalog: Catalog): Offer | undefined {
  const row = pickOffer(rows.filter((each) => each.keepsLevel && lacksRisk[id]?.(each)));
  if (!row) return undefined;
  if (id !== "hardware-wait" || row.isBest) return {...flagOverBudget(offerOption(row, catalog), catalog), id};

  // No requirement rules that wait out, so the recommended design can have it too. This offer is only a comparison.
  const note = upperFirst(formatMessage(catalog, "remedy/avoids", {design: row.name}));
  const label = formatMessage(catalog, "remedy/compare", {design: row.name});
  return {...flagOverBudget(row.offer, catalog), id, label, note};
}

/** Adds to an offer's prices that its design exceeds a budget, if it does. */
export function flagOverBudget(offer: Offer, catalog: Catalog): Offer {
  const miss = offer.design.misses.find(
    ({requirement, needed}) => (requirement === "budget" || requirement === "totalBudget") && needed !== null
  );
  if (!miss) return offer;

  const flag = (price: string) =>
    formatMessage(catalog, "remedy/over-budget", {price, isTotal: miss.requirement === "totalBudget"});
  return {...offer, price: flag(offer.price), shortPrice: flag(offer.shortPrice)};
}

/** Returns a row's offer with a label such as "Switch to 2 hubs in Frankfurt and Dallas". */
export function offerOption({offer, name, hubs, roundTrip}: Option, catalog: Catalog): Offer {
  const namesHubs = hubs.length > 1 && roundTrip !== undefined && !name.endsWith(")");
  return {...offer, label: formatMessage(catalog, "remedy/switch", {name, hubs: namesHubs && hubs})};
}
