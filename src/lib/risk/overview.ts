import type {Catalog} from "../catalog/tables.js";
import {growthOf} from "../growth/growth.js";
import {parseGrowth} from "../growth/input.js";
import {actionsOf, outlookOf} from "../growth/outlook.js";
import {say} from "../model/say.js";
import {ownNodesAdvice, quotaWords} from "../operations/own-nodes.js";
import {plan} from "../plan/plan.js";
import {optionalTiers} from "../plan/tiers.js";
import type {ScenarioInput} from "../scenario/fields.js";

export type Overview = ReturnType<typeof overviewOf>;

/** What the first page says beside the plan: a plan of each month, and of each tier that is off. */
export function overviewOf(input: ScenarioInput, growth: string, catalog: Catalog, today: string) {
  const ahead = growthOf(input, parseGrowth(growth).input, catalog, today);
  const planned = plan(input, catalog);
  const own = ownNodesAdvice(planned, catalog, ahead.months);
  const now = {kind: "order", date: today, neededBy: today, late: false, path: ""} as const;
  const [what, why] = [say(catalog, "action/etcd-quota"), say(catalog, "reason/etcd-quota")];
  const quota = quotaWords(planned, catalog) ? [{...now, kind: "flags", what, why} as const] : [];
  const nodes = own.needed.map((one) => ({...now, what: one.what, why: one.why}));
  return {
    outlook: outlookOf(ahead, catalog),
    actions: [...quota, ...nodes, ...actionsOf(ahead, catalog)],
    nodes: own.sentence,
    tiers: optionalTiers(planned, catalog)
  };
}
