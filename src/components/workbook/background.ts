// Sends calls of the row functions to a worker. Their own worker starts with the first call that needs it.

import type {QueryResult} from "../../lib/analyses/queries/table.js";
import {findNestedObjects} from "../../lib/common/text/parse.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {toRegionCostRows} from "../../lib/outputs/region-rows.js";
import {getScenarioStore, waitUntilScenarioSettles} from "../page-scenario.js";
import {readSavedPriceBook} from "../state/storage.js";
import {getTodayIsoDate} from "../state/today.js";
import {ask} from "../workers/ask.js";
import type {RowRequest} from "../workers/row-service.js";
import {workers} from "../workers.js";
import {findSiteInput} from "./fleet.js";

/** Resolves to the rows of a function, or rejects with its error. */
export async function requestRows(rowFunction: RowRequest["rowFunction"], args: readonly unknown[]): Promise<unknown> {
  const bookNames = findNestedObjects(args, (object) => "ownBook" in object).flatMap(({ownBook}) => ownBook as string);
  const customBooks = bookNames.map((name) => [name, readSavedPriceBook(name)] as const);
  // The page may modify its arguments while they are queued, and its rows while they are cached, so both are copied.
  const request: RowRequest = {rowFunction, args: structuredClone(args), today: getTodayIsoDate(), customBooks};

  // Each distinct call has its own channel, because a cell whose request was replaced would never run again.
  return structuredClone(await workers.rows.request(JSON.stringify(request), request));
}

/**
 * Requests rows of the page's fleet or baseline from the workers that have already forecast it. Returns `undefined` for
 * any other call.
 */
export function requestSharedRows(
  rowFunction: RowRequest["rowFunction"],
  [fleet, options]: readonly unknown[]
): Promise<unknown> | undefined {
  const input = options === undefined && findSiteInput(fleet);
  if (!input) return undefined;

  if (rowFunction === "spending") return askUntilAnswered("spending", input).then((rows) => structuredClone(rows));
  if (rowFunction !== "regionCosts") return undefined;
  return askUntilAnswered("regionCosts", input).then((found) => toRegionCostRows(found, fleet as ScenarioInput));
}

/**
 * Works like `ask()`, but always settles, because a cell that waits forever never runs again. If the fleet changes, its
 * cell is about to run again, so it asks for the new fleet instead.
 */
async function askUntilAnswered<Name extends "spending" | "regionCosts">(
  name: Name,
  input: ScenarioInput
): Promise<QueryResult<Name>> {
  const store = await getScenarioStore();
  for (let isOutdated = !store.isSettled; ; isOutdated = true) {
    await waitUntilScenarioSettles(undefined);
    const asked = isOutdated && input !== store.baseline ? store.value : input;
    if (asked !== store.value) return ask(name, asked, {channel: JSON.stringify(asked)});

    let stopListening = () => {};
    const change = new Promise<undefined>((resolve) => {
      stopListening = store.on("change", () => resolve(undefined));
    });
    const answer = await Promise.race([ask(name, asked), change]).finally(stopListening);
    if (answer) return answer;
  }
}
