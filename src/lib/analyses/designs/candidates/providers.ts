// Lists the places where a fleet's management plane could run, each as a change of settings that the user can apply.

import {sort} from "d3-array";
import {upperFirst} from "../../../common/text/format.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import {
  cloudCommitmentTermLabels,
  cloudsWithPublicPriceList,
  type PriceBook,
  type PriceBookId,
  priceBookLabels
} from "../../../inputs/catalog/price-books.js";
import {locateRegion} from "../../../inputs/catalog/region-names.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {CommitmentTerm} from "../../../inputs/catalog/vocabulary.js";
import {misplacesDiscount} from "../../../inputs/scenario/discount.js";
import type {Region} from "../../../inputs/scenario/field-kinds.js";
import type {Scenario, ScenarioInput} from "../../../inputs/scenario/fields.js";
import {
  getRegionPriceBookId,
  getRegionProvider,
  listFleetPriceBookIds
} from "../../../inputs/scenario/region-providers.js";
import {completeScenario, resolvePriceBookId, resolvePriceBookIds} from "../../../inputs/scenario/scenario.js";
import {findRegionNear} from "../../../model/base/price-regions.js";
import {locateByName} from "../../../model/base/round-trips.js";

/** One answer to "Where does the management plane run?". */
export interface HostingChoice {
  /** The place, such as "Azure" or "One hub on Azure". */
  readonly name: string;
  /** The price book of the place. It is `undefined` if each provider of a hybrid fleet runs its own management clusters. */
  readonly book: PriceBookId | undefined;
  /** What moves if the user applies the choice, or "" if nothing does. */
  readonly moves: string;
  /** The commitment that the prices assume, or `undefined` if the choice rents no instances. */
  readonly commitment: CommitmentTerm | undefined;
  /** The settings that select the choice. It is empty for the current plan. */
  readonly changes: ScenarioInput;
  /** Whether it is on premises, on one of the fleet's providers or on one of the three large clouds. */
  readonly isLeading: boolean;
}

type Place = Pick<HostingChoice, "name" | "book" | "moves" | "changes">;

/**
 * Lists the current plan and the other places for its management plane. A cloud is listed on the scenario's own terms,
 * and again with a 3-year commitment.
 *
 * @param books every price book, with the user's own in place of the one that it replaces
 */
export function listHostingChoices(
  input: ScenarioInput,
  books: readonly PriceBook[],
  catalog: Catalog
): HostingChoice[] {
  const scenario = completeScenario(input, catalog);
  const own = listFleetPriceBookIds(scenario);
  const leading: readonly PriceBookId[] = ["onprem", ...own, ...cloudsWithPublicPriceList];
  const places = own.length > 1 ? listHubs(scenario, books, catalog) : listPriceBooks(scenario, books, catalog);

  return places.flatMap((listed) => {
    const place = atListPrices(listed, scenario);
    const used = books.filter(({id}) => (place.book ? id === place.book : own.includes(id)));
    const offers = (term: CommitmentTerm) => used.some(({instances}) => instances.some((row) => row.term === term));
    const ownTerm = offers(scenario.commitment) ? scenario.commitment : "on-demand";
    const choice: HostingChoice = {
      ...place,
      commitment: place.book === "onprem" ? undefined : ownTerm,
      isLeading: !place.book || leading.includes(place.book)
    };

    const canCommit = ownTerm !== "3yr" && offers("3yr");
    return canCommit
      ? [choice, {...choice, commitment: "3yr", changes: {...place.changes, commitment: "3yr"}} as const]
      : [choice];
  });
}

/** Removes the discount from a move to another cloud. A plan without a cloud has none to keep. */
function atListPrices(place: Place, scenario: Scenario): Place {
  const isNewCloud = place.book && place.book !== "onprem" && !resolvePriceBookIds(scenario).includes(place.book);
  const isLost = isNewCloud || misplacesDiscount(scenario, {...scenario, ...place.changes});
  return scenario.discountPercent && isLost ? {...place, changes: {...place.changes, discountPercent: 0}} : place;
}

/** Returns the name of a choice with any commitment, such as "AWS (3-year commitment)". It is unique. */
export const formatHostingTitle = ({name, commitment}: HostingChoice): string =>
  commitment ? `${name} (${cloudCommitmentTermLabels[commitment]})` : name;

/**
 * Returns a plan in the place with a title, or `undefined` if its fleet has no such place.
 *
 * @param saved an earlier plan in that place. It has the terms that a move to another place has cleared since.
 */
export function moveToPlace(
  input: ScenarioInput,
  title: string,
  saved: ScenarioInput,
  books: readonly PriceBook[],
  catalog: Catalog
): ScenarioInput | undefined {
  const {commitment, discountPercent, ownBook, priceBook} = completeScenario(saved, catalog);
  const terms =
    priceBook === resolvePriceBookId(input)
      ? {}
      : {...(discountPercent > 0 && {discountPercent}), ...(ownBook && {ownBook})};
  for (const start of [input, {...input, commitment}]) {
    const choice = listHostingChoices(start, books, catalog).find((other) => formatHostingTitle(other) === title);
    if (choice) return {...start, ...choice.changes, ...terms};
  }
  return undefined;
}

const hostNames = {existing: "Existing hosts", new: "New servers"} as const;

/** Lists a fleet that has one price book on existing hosts, on new servers and on each cloud. */
function listPriceBooks(scenario: Scenario, books: readonly PriceBook[], catalog: Catalog): Place[] {
  return books.flatMap((book) => {
    const regions = scenario.regions.map((region) => withNearestPriceRegion(region, book, books, scenario, catalog));
    const move = book.id !== scenario.priceBook && {
      priceBook: book.id,
      ...(scenario.ownBook && {ownBook: ""}),
      // Only a cloud has a managed service, so the metrics need their own tier.
      ...(scenario.managedMetrics && book.id === "onprem" && {managedMetrics: false, centraliseMetrics: true}),
      ...(regions.some((region, index) => region !== scenario.regions[index]) && {regions})
    };
    const toPlace = (name: string, changes: ScenarioInput): Place => {
      const id = move ? "hosting/moves-all" : "hosting/moves-hosts";
      const moves = Object.keys(changes).length ? formatMessage(catalog, id, move ? describeBook(book.id) : {}) : "";
      return {name, book: book.id, moves, changes};
    };

    if (book.id !== "onprem") return toPlace(upperFirst(priceBookLabels[book.id]), {...move});
    return (["existing", "new"] as const).map((hosts) =>
      toPlace(hostNames[hosts], {...move, ...(hosts !== scenario.hosts && {hosts})})
    );
  });
}

/**
 * Lists the choices of a hybrid fleet: management clusters in each provider, or one hub on each price book. A hub needs
 * a region, so a place that the fleet does not use yet also takes over the fleet's first cloud region.
 */
function listHubs(scenario: Scenario, books: readonly PriceBook[], catalog: Catalog): Place[] {
  const {regions} = scenario;
  const isHub = scenario.hybridManagement === "hub";
  const text = (id: MessageKey<"hosting">, params = {}) => formatMessage(catalog, `hosting/${id}`, params);
  const getBookId = ({name}: Region) => getRegionPriceBookId(name, scenario);
  const cloudRegion = regions.find((region) => getBookId(region) !== "onprem") as Region;

  const hubs = books.flatMap((book): Place[] => {
    const existing = regions.find((region) => getBookId(region) === book.id);
    const host = existing ?? cloudRegion;
    const params = {...describeBook(book.id), region: host.name};
    const place = {name: text("hub", params), book: book.id};
    if (isHub && existing === regions[0]) return [{...place, moves: "", changes: {}}];

    const hostFirst = sort(regions, (region) => region !== host);
    const hub = {...(!isHub && {hybridManagement: "hub" as const}), regions: hostFirst};
    if (existing) return [{...place, moves: text("moves-hub", params), changes: hub}];
    if (book.id === "onprem") return []; // The fleet has no data center, and no provider for one.

    const changes = {
      ...hub,
      regions: hostFirst.with(0, withNearestPriceRegion(host, book, books, scenario, catalog)),
      regionProviders: regions.map(
        ({name}) => `${name}:${name === host.name ? book.id : getRegionProvider(name, scenario)}`
      )
    };
    return [{...place, moves: text("moves-region", params), changes}];
  });

  const perProvider: Place = {
    name: text("per-provider"),
    book: undefined,
    moves: isHub ? text("moves-per-provider") : "",
    changes: isHub ? {hybridManagement: "per-provider"} : {}
  };
  return [perProvider, ...hubs];
}

const describeBook = (id: PriceBookId) => ({cloud: id !== "onprem" && priceBookLabels[id]});

/** Maps a region of another cloud, or one with a location, to the nearest region in `book`. Any other is unchanged. */
export function withNearestPriceRegion(
  region: Region,
  book: PriceBook,
  books: readonly PriceBook[],
  scenario: Scenario,
  catalog: Catalog
): Region {
  const name = region.priceRegion ?? region.name;
  if (book.regions.some((row) => row.region === name)) return region;

  // A name that the book knows keeps its prices, unless the user said that it is somewhere else.
  const location = locateByName(region.name, scenario, catalog);
  const isEntered = location && "isAutomatic" in location && !location.isAutomatic;
  const ownPlace = isEntered || !locateRegion(name, book) ? location : undefined;
  const place = books.flatMap(({regions}) => regions).find((row) => row.region === name) ?? ownPlace;
  const priceRegion = place && findRegionNear(place, book.regions)?.region;
  return priceRegion ? {...region, priceRegion} : region;
}
