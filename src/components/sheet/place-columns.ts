// Chooses the columns of Servers or cloud: the plan on premises, in each large cloud, and wherever an option runs.

import {identifyPlace} from "../../lib/analyses/compare/sheet/removed.js";
import {applyOption, findOption} from "../../lib/analyses/compare/sheet/sheet.js";
import type {HostingChoice} from "../../lib/analyses/designs/candidates/providers.js";
import {formatHostingTitle, listHostingChoices} from "../../lib/analyses/designs/candidates/providers.js";
import {getDisplayCurrency} from "../../lib/common/text/currency.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {buildHostingTable, type HostingTable, listMainRows} from "../../lib/outputs/hosting.js";
import {forecastCostPerProvider} from "../cost/forecasts.js";
import {getSheet, resolveVariant} from "../state/options.js";
import {loadAllPriceBooks} from "../state/prices.js";
import type {ScenarioStore} from "../state/store.js";
import {type ColumnRequest, listOptionColumns} from "./columns.js";

/** Prices the plan on screen in every place. The channel "" is the page's own, which a change cancels. */
export async function loadHostingTable({catalog, value}: ScenarioStore, channel: string): Promise<HostingTable> {
  const options = await forecastCostPerProvider(catalog, value, channel);
  return buildHostingTable(options, completeScenario(value, catalog), getDisplayCurrency(value));
}

export async function listPlaceColumns(store: ScenarioStore, channel: string): Promise<ColumnRequest[]> {
  const {catalog, value} = store;
  const sheet = getSheet(store);
  const [table, books] = await Promise.all([
    loadHostingTable(store, channel === "page" ? "" : channel),
    loadAllPriceBooks(catalog, value)
  ]);

  const stored = sheet.options.flatMap((option) => {
    const {input, problem} = applyOption(sheet, option);
    const choice =
      !problem && listHostingChoices(input, books, catalog).find(({changes}) => !Object.keys(changes).length);
    return choice ? {id: option.id, choice, title: formatHostingTitle(choice)} : [];
  });
  const titles = new Set([...listMainRows(table), ...stored].map(({title}) => title));

  function isRemoved({changes}: HostingChoice): boolean {
    if (!sheet.removed?.length) return false;
    const added = resolveVariant(store, {optionId: sheet.selected, changes});
    return (
      !findOption(sheet, added.option.id) && sheet.removed.includes(identifyPlace(added.sheet, added.option, catalog))
    );
  }

  // The order is that of the price books, so that no price moves a column.
  const choices = listHostingChoices(value, books, catalog);
  const suggested = choices.flatMap((choice) => {
    const title = formatHostingTitle(choice);
    return titles.has(title) && !isRemoved(choice) ? {id: sheet.selected, choice, title} : [];
  });
  const others = stored.filter(({title}, index) =>
    [...suggested, ...stored.slice(0, index)].every((other) => other.title !== title)
  );
  const all = [...suggested, ...others];
  const requests = [...new Set(choices.map(({name}) => name)), undefined]
    .flatMap((name) =>
      all.filter(({choice}) => (name ? choice.name === name : choices.every((each) => each.name !== choice.name)))
    )
    .map(
      ({id, choice, title}): ColumnRequest => ({
        key: `place-${title}`,
        optionId: id,
        changes: Object.keys(choice.changes).length ? choice.changes : undefined,
        place: all.some((other) => other.title !== title && other.choice.name === choice.name) ? title : choice.name
      })
    );

  // A plan with the user's own price book for an unlisted place is still the plan on screen.
  const hasPlan = requests.some(({optionId, changes}) => optionId === sheet.selected && !changes);
  return [
    ...(hasPlan ? [] : listOptionColumns(store).filter(({optionId}) => optionId === sheet.selected)),
    ...requests
  ];
}
