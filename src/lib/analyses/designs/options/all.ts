// Extends the list of options to every layout that Add option offers. Pages load it only on request.

import type {Fleet} from "../candidates/settings.js";
import {mapInSteps, runPart, type Steps} from "../steps.js";
import {toOption} from "./describe.js";
import {listFurtherOptions} from "./further.js";
import {searchGrid} from "./grid.js";
import {getCell, labelCheapest, listOptions, sortByTco} from "./list.js";
import {separateNames} from "./names.js";
import type {Option, OptionList} from "./rows.js";
import {listNotes} from "./summary.js";

/** Adds the designs that another one beats, every number of hubs and the guide's layouts to the short list. */
export function* listAllOptions(fleet: Fleet): Steps<OptionList> {
  const list = yield* runPart(listOptions(fleet), 0, 0.4);
  const {outcomes} = yield* searchGrid(fleet);
  const beaten = mapInSteps(outcomes, (outcome) => toOption(`beaten-${getCell(outcome)}`, outcome, fleet));
  const further = [...(yield* runPart(beaten, 0.4, 0.5)), ...(yield* runPart(listFurtherOptions(fleet), 0.5, 1))];

  const added = list.defaults.filter((row) => !list.rows.includes(row));
  const known = [...list.rows, ...added];
  for (const row of further)
    if (!row.isCurrent && ![...list.rows, ...added].some((other) => looksAlike(row, other))) added.push(row);

  // The labels stay where they are, unless one of these rows undercuts the cheapest.
  const joined = sortByTco([
    ...known,
    ...separateNames(
      added.filter((row) => !known.includes(row)),
      known
    )
  ]);
  const cheapest = joined.find(({meetsRequirements}) => meetsRequirements);
  const rows = cheapest && !list.rows.includes(cheapest) ? labelCheapest(joined) : joined;
  return {...list, rows, notes: listNotes(rows, fleet.catalog)};
}

/** Returns whether two rows have the same management clusters, cost and failures, whatever their settings. */
function looksAlike(a: Option, b: Option): boolean {
  const describe = ({offer: {design}, hubs, roundTrip, clusterFailure, regionFailure}: Option) =>
    JSON.stringify([
      Math.round(design.tco),
      design.managementClusters,
      design.layout === "sharded",
      design.fault,
      hubs,
      roundTrip,
      [clusterFailure, regionFailure].map(({unmanaged, isCovered}) => [unmanaged, isCovered])
    ]);
  return describe(a) === describe(b);
}
