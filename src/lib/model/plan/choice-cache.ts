// Caches the decisions that compare several forecasts of a scenario.

import {memoize} from "../../common/engine/memoize.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";

const MAX_CHOICES = 400;

type Choose<Choice> = (scenario: Scenario, catalog: Catalog) => Choice;

/** Reuses a choice for equal scenarios. The key is text, because keeping a scenario would also keep all of its plans. */
export function cacheChoice<Choice>(choose: Choose<Choice>): Choose<Choice> {
  return memoize(choose, (scenario, catalog) => [catalog, JSON.stringify(scenario)], MAX_CHOICES);
}
