// Implements `headroom grow`, which forecasts hardware, purchases and cost month by month.

import type {Catalog} from "../catalog/tables.js";
import {growthCsv, growthJson, growthRiskText, growthText, paymentsCsv, purchasesCsv} from "../export/growth.js";
import {fromFirstMilestone, type Growth, isGrowing} from "../growth/fleet.js";
import {forecastGrowth, type GrowthForecast} from "../growth/forecast.js";
import {forecastHeadroom} from "../growth/headroom/table.js";
import {withIdleCost} from "../growth/limits.js";
import {type Plan, plan} from "../plan/plan.js";
import {budgetOf} from "../risk/budget.js";
import {growthParameters, growthRisk} from "../risk/growth-risk.js";
import {parametersOf} from "../risk/parameters.js";
import {flagOf} from "../scenario/fields.js";
import {fieldsOfMode, isOfMode} from "../scenario/growth-fields.js";
import {formatLink} from "../scenario/link.js";
import {ownNodesOf} from "../sizing/nodes/existing-nodes.js";
import {formatList} from "../text/format.js";
import type {Command} from "./arguments.js";
import {failedChecks} from "./exit-codes.js";
import {type Answer, type Files, json} from "./files.js";
import {type Call, pricedScenario, uncertaintyOf} from "./inputs.js";

/** Runs `headroom grow`, and checks the --fail-on conditions against every month of the forecast. */
export async function grow(call: Call): Promise<Answer> {
  const {command, files, today} = call;
  const {input: scenario, catalog} = await pricedScenario(call);
  const input = fromFirstMilestone(scenario, today);
  if (input.mode === "milestones" && !input.milestones?.length)
    throw new Error("--mode milestones requires at least one milestone, such as --milestones 2027-06:400:8000");

  const forecast = forecastGrowth(input, catalog, today);
  for (const sentence of describeUnusedFlags(command, forecast.growth)) files.say(sentence);
  const [firstMonth] = forecast.months;
  if (firstMonth) await sayOfNodes(firstMonth.plan, catalog, files, forecast);

  const link = formatLink(input, catalog);
  return {output: formatGrowOutput(command, forecast, link), over: failedChecks(forecast.months, catalog, call)};
}

/** Formats the forecast. It includes a simulation if --uncertain, --draws or --seed is set. */
function formatGrowOutput(command: Command, forecast: GrowthForecast, link: string): string {
  const {format, rows, uncertain, draws, seed} = command;
  const {growth, months, catalog} = forecast;
  const parameters = () => [
    ...parametersOf(plan(growth.scenario, catalog), catalog, {}),
    ...growthParameters(growth, {})
  ];
  const uncertainty = (uncertain ?? draws ?? seed) === undefined ? undefined : uncertaintyOf(command, parameters());
  const simulation = uncertainty && growthRisk(growth, catalog, uncertainty);
  const risk = simulation && {...simulation, bands: withIdleCost(simulation.bands, months)};

  if (format === "json") return json({...growthJson(forecast, catalog), risk});
  if (format === "table")
    return `${growthText(forecast, catalog, budgetOf(forecast, uncertainty))}${risk ? `\n\n${growthRiskText(risk, forecast, catalog)}` : ""}\n`;
  if (rows === "months") return growthCsv(forecast, catalog, link, risk?.bands);
  return (rows === "purchases" ? purchasesCsv : paymentsCsv)(forecast, catalog, link);
}

/** Returns warnings about flags that have no effect, each with the reason. */
function describeUnusedFlags(
  {input, step}: Command,
  {settings: {mode, milestones}, scenario, start}: Growth
): string[] {
  const [first] = milestones;
  const findFlags = (isUnused: (key: string) => boolean) =>
    Object.keys({...input, ...(step && {step})}).flatMap((key) => (isUnused(key) ? `--${flagOf(key)}` : []));
  const warnNoEffect = (flags: string[], reason: string) =>
    flags.length ? [`${formatList(flags)} ${flags.length === 1 ? "has" : "have"} no effect ${reason}`] : [];

  const isReplaced = mode === "milestones" && first !== undefined && first.date <= start;
  const fleetSizeFlags = findFlags((key) => isReplaced && ["clusters", "machines"].includes(key));
  const otherModeFlags = findFlags((key) => isOfMode(key) && !fieldsOfMode[mode].includes(key));
  const leadTimeFlags = findFlags(
    (key) => scenario.priceBook !== "onprem" && ["leadMonths", "leadDays", "startsOnDelivery", "step"].includes(key)
  );

  const overrideReason = `the first milestone (${first?.date}) is on or before the start date (${start})`;
  return [
    ...(fleetSizeFlags.length
      ? [`the milestones override ${formatList(fleetSizeFlags)} because ${overrideReason}`]
      : []),
    ...warnNoEffect(otherModeFlags, `with --mode ${mode}`),
    ...warnNoEffect(leadTimeFlags, "with a cloud price book")
  ];
}

/** Prints whether the scenario's existing nodes are sufficient, and until when. Prints nothing if it lists none. */
export async function sayOfNodes(
  currentPlan: Plan,
  catalog: Catalog,
  {say, today}: Pick<Files, "say" | "today">,
  forecast = isGrowing(currentPlan.scenario) ? forecastGrowth(currentPlan.scenario, catalog, today) : undefined
): Promise<void> {
  if (!ownNodesOf(currentPlan.scenario).length) return;
  const {nodesVerdict} = await import("../growth/existing-node-check.js");
  say(nodesVerdict(currentPlan, catalog, forecast && forecastHeadroom(forecast)).sentence);
}
