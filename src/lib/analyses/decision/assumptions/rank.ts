// Ranks the open facts by how far they move the TCO. Each end of a range is the forecast of an example answer.

import {greatest, least, sort, sum} from "d3-array";
import type {FactId} from "../../../inputs/scenario/confirmed.js";
import {completeScenario} from "../../../inputs/scenario/scenario.js";
import {withDate} from "../../../model/fleet/calendar.js";
import {resolveForecastInputs} from "../../../model/fleet/projection.js";
import {getServerModel, lacksPrices} from "../../../model/plan/hardware.js";
import {buildBom} from "../../bom/bom.js";
import {formatMachineCount} from "../../bom/groups.js";
import type {Steps} from "../../designs/steps.js";
import {buildForecast, type GrowthForecast} from "../../growth/forecast.js";
import {isRarelyDecisive, listFacts, TOP_FACTS} from "./facts.js";
import {type Example, getQuestion, type Question} from "./questions.js";

const MAX_FORECASTS = 10;

/** A fact beyond the first three is listed if its range is wider than this share of the TCO. */
const MIN_SWING = 0.05;
/** A smaller change of the TCO is lost when it is rounded to three digits. */
const MIN_CHANGE = 0.001;

export interface RangeEnd extends Example {
  /** The TCO in USD. */
  readonly tco: number;
  /** The size of the BOM, such as "34 VMs", or "" if that does not change. */
  readonly machines: string;
}

/** An open fact. It has no `low` or `high` end if no example moves the TCO that way. */
export interface Assumption extends Pick<Question, "label" | "assumed" | "flag" | "command"> {
  readonly id: FactId;
  /** The plan's own TCO in USD. */
  readonly tco: number;
  readonly low: RangeEnd | undefined;
  readonly high: RangeEnd | undefined;
}

const getSwing = ({tco, low, high}: Assumption): number => (high?.tco ?? tco) - (low?.tco ?? tco);

/** Lists the three open facts with the widest ranges, and any others that matter. It is empty without a TCO. */
export function* rankAssumptions(forecast: GrowthForecast): Steps<Assumption[]> {
  const {bomPlan, catalog, money, plan} = forecast;
  if (!money || lacksPrices(plan)) return [];

  const {tco} = money;
  const context = {scenario: bomPlan.inputs, catalog, serverModel: getServerModel(plan)};
  const facts = listFacts(context.scenario, catalog)
    .open.filter((id) => id !== "quota" || outgrowsOneQuota(forecast))
    .map((id) => ({id, question: getQuestion(id, context), ends: [] as RangeEnd[]}));
  const toAssumption = ({id, question: {label, assumed, flag, command}, ends}: (typeof facts)[number]): Assumption => {
    const moved = ends.filter((end) => Math.abs(end.tco - tco) > MIN_CHANGE * tco);
    const low = least(
      moved.filter((end) => end.tco < tco),
      (end) => end.tco
    );
    const high = greatest(
      moved.filter((end) => end.tco > tco),
      (end) => end.tco
    );
    return {id, label, assumed, flag, ...(command && {command}), tco, low, high};
  };
  const rank = () => sort(facts, (fact) => -getSwing(toAssumption(fact)));

  // Every fact gets its first example. The remaining forecasts go to the widest ranges.
  let count = 0;
  for (const index of [0, 1])
    for (const {question, ends} of rank()) {
      const example = question.examples[index];
      if (!example || count === MAX_FORECASTS) continue;
      ends.push(...forecastExample(example, forecast));
      yield ++count / MAX_FORECASTS;
    }

  return rank()
    .map(toAssumption)
    .filter((assumption, index) =>
      isRarelyDecisive(assumption.id)
        ? getSwing(assumption) > 0
        : index < TOP_FACTS || getSwing(assumption) > MIN_SWING * tco
    );
}

/** Returns whether the fleet's data would ever use up the headroom of one etcd. Otherwise, the quota decides nothing. */
function outgrowsOneQuota({periods, growth: {scenario}}: GrowthForecast): boolean {
  return periods.some(({plan}) => {
    const fill = sum(plan.demand.managementClusters, (load) => load.etcdDbMB.likely / load.etcdAlarmMB.likely);
    return 100 * fill > 100 - scenario.headroomPercent;
  });
}

/** Returns no end if the example has no TCO. It bypasses the cache of forecasts, which holds the plan on screen. */
function forecastExample(example: Example, {bomPlan, catalog, growth: {today}}: GrowthForecast): RangeEnd[] {
  const scenario = completeScenario({...bomPlan.inputs, ...example.changes}, catalog);
  const {money, plan} = buildForecast(resolveForecastInputs(scenario, today), withDate(catalog, scenario, today));
  if (!money || lacksPrices(plan)) return [];

  const [machines = "", before] = [plan, bomPlan.ordered].map((each) => formatMachineCount(buildBom(each).lines));
  return [{...example, tco: money.tco, machines: machines === before ? "" : machines}];
}
