import type {Catalog} from "../catalog/tables.js";
import {type Evaluated, numberOf, type Value} from "../engine/value.js";
import {createNotice, formatMessage} from "../model/messages.js";
import {fields, type Scenario} from "../scenario/fields.js";
import {type Needed, quotaRows, quotasOver, quotasText, type UncheckedQuotaValues} from "../sizing/fleet/quotas.js";
import type {Plan, PlanValues} from "./values.js";

type Quotas = Pick<PlanValues, "scenario" | "quotas" | "uncheckedQuotas">;
type Taken = Readonly<Record<"demand" | "capacity", Value>> & {readonly isEntered: boolean};

/** The clusters that run: the plan's fleet where something was read from it, unless its nodes say another. */
const runningOf = ({clusters, ownNodes, measured}: Scenario) =>
  ownNodes.workloadClusters ?? (Object.keys({...ownNodes, ...measured}).length ? clusters : 0);

/** A fleet that runs has got more of each default that it is beyond. */
export const isRaised = ({demand, capacity, isEntered}: Taken, scenario: Scenario) =>
  !isEntered && (numberOf(demand) * runningOf(scenario)) / scenario.clusters > numberOf(capacity);

const toLookUp = ({noun, region, demand}: UncheckedQuotaValues): Needed[] =>
  demand === null ? [] : [{noun, region, demand: numberOf(demand), capacity: 0, isEntered: false, remedy: "look"}];

/** All to ask the provider for and to look up, as one notice. What the fleet of `start` runs with is taken to be given. */
export function quotaNotice(plan: Quotas, catalog: Catalog, start = plan) {
  const isOpen = (id: string) => !start.quotas.some((one) => one.id === id && isRaised(one, start.scenario));
  const over = quotasOver(plan.quotas).filter(({id}) => isOpen(id));
  const isRunning = runningOf(start.scenario) >= plan.scenario.clusters;
  const unknown = plan.uncheckedQuotas.filter(({demand}) => demand !== null && !isRunning);
  const [first] = [...over, ...unknown];
  if (!first) return undefined;
  const needed = over.map((one) => ({...one, capacity: numberOf(one.capacity), demand: numberOf(one.demand)}));
  const [request, look] = [needed, unknown.flatMap(toLookUp)].map((some) => quotasText(some, plan.scenario, catalog));
  const inOthers = over.some(({places}) => quotasOver(places).length > 1);
  const isDefault = over.some(({isEntered}) => !isEntered);
  return createNotice(
    catalog,
    `quotas/${request ? "ask" : "look"}`,
    {request, look, inOthers, isDefault},
    {source: first.source}
  );
}

/** What is wrong with the first quota that is entered under a name which the provider's lack. Those of other providers wait. */
export function quotaProblem({provider, regions, quota, quotaEach}: Scenario, catalog: Catalog, isStrict = false) {
  const rows = quotaRows(catalog.providerLimits, provider).filter(({against}) => against);
  const ids = rows.map(({id}) => id);
  const places = regions.map(({name}) => name);
  const placed = rows.flatMap(({id, against}) =>
    against.endsWith("-per-region") ? places.map((at) => `${id}@${at}`) : []
  );
  const waits = (name: string) =>
    !isStrict && catalog.providerLimits.some((row) => name.startsWith(`${row.provider}/`) && row.provider !== provider);
  const stray = (entered: object, known: string[]) =>
    Object.keys(entered).find((name) => !known.includes(name) && !waits(name));
  const [given, each] = [stray(quota, [...ids, ...placed]), stray(quotaEach, ids)];
  const name = given ?? each;
  if (name === undefined) return undefined;
  const message = formatMessage(catalog, "quota/unknown", {
    provider,
    ids: ids.join(", "),
    places: given?.includes("@") === true && places,
    name
  });
  return {field: given === undefined ? "quotaEach" : "quota", message} as const;
}

/** A line of the table of quotas; "unchecked" lacks one of its two numbers, "raised" the real one. */
export interface QuotaLine extends Evaluated<UncheckedQuotaValues> {
  readonly capacity?: number;
  readonly isEntered?: boolean;
  readonly status: Plan["quotas"][number]["status"] | "unchecked" | "raised";
  readonly toDo: string;
}

export function quotaLines({quotas, uncheckedQuotas, scenario}: Plan, catalog: Catalog): QuotaLine[] {
  const checked = quotas.map((quota): QuotaLine => {
    if (isRaised(quota, scenario)) return {...quota, status: "raised", toDo: formatMessage(catalog, "quota/raised")};
    const endsAt = quota.endsAt <= fields.clusters.max && quota.endsAt;
    const toDo =
      quota.status === "over"
        ? quotasText([quota], scenario, catalog)
        : formatMessage(catalog, "quota/enough", {endsAt});
    return {...quota, toDo};
  });
  const toDo = ({demand}: Evaluated<UncheckedQuotaValues>) =>
    formatMessage(catalog, demand === null ? "quota/not-counted" : "quota/no-default");
  return [...checked, ...uncheckedQuotas.map((quota) => ({...quota, status: "unchecked" as const, toDo: toDo(quota)}))];
}
