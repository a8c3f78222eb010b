// Implements `headroom grow`, which forecasts hardware, purchases and cost month by month.

import {findForecastMisses} from "../lib/analyses/designs/assessment/requirements.js";
import {forecastRemainingCapacity} from "../lib/analyses/growth/capacity-table.js";
import {forecastGrowth, type GrowthForecast} from "../lib/analyses/growth/forecast.js";
import {addIdleCostToPercentiles} from "../lib/analyses/growth/limit-timelines.js";
import {buildOrderSchedule} from "../lib/analyses/growth/orders/table.js";
import {simulateP90Budget} from "../lib/analyses/risk/budget.js";
import {listGrowthRateParameters, simulateGrowthRisk} from "../lib/analyses/risk/growth-risk.js";
import {listUncertainModelParameters} from "../lib/analyses/risk/parameters.js";
import {formatPlanLink} from "../lib/analyses/saved/record.js";
import {getDisplayCurrency} from "../lib/common/text/currency.js";
import {formatList} from "../lib/common/text/format.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {toFlagName} from "../lib/inputs/scenario/fields.js";
import {fieldsByGrowthMode, isFieldSpecificToGrowthMode} from "../lib/inputs/scenario/growth-fields.js";
import {type GrowthForecastInputs, specifiesGrowth} from "../lib/model/fleet/projection.js";
import {listExistingNodeGroups} from "../lib/model/nodes/existing-nodes.js";
import {type Plan, plan} from "../lib/model/plan/plan.js";
import {formatMissedRequirements} from "../lib/outputs/designs.js";
import {formatForecastReport, formatForecastRiskReport} from "../lib/outputs/growth.js";
import {buildGrowthFile} from "../lib/outputs/growth-file.js";
import {formatForecastCsv, formatPaymentsCsv} from "../lib/outputs/released/growth-csv.js";
import {formatScheduleCsv} from "../lib/outputs/schedule.js";
import type {ParsedCommand} from "./arguments.js";
import type {CliEnvironment, PartialCommandResult} from "./environment.js";
import {checkPlan} from "./fail-on.js";
import {printIgnoredInputs} from "./ignored-inputs.js";
import {loadScenarioAndPricedCatalog, resolveMonteCarloSettings} from "./inputs.js";
import type {CliInvocation} from "./invocation.js";
import {reachVerdict} from "./verdict.js";

/** Runs `headroom grow`, and checks the --fail-on conditions against every month of the forecast. */
export async function runGrowCommand(call: CliInvocation): Promise<PartialCommandResult> {
  const {command, files, today} = call;
  const {input, catalog} = await loadScenarioAndPricedCatalog(call);
  if (input.mode === "milestones" && !input.milestones?.length)
    throw new Error("--mode milestones requires at least one milestone, such as --milestones 2027-06:400:8000");

  const forecast = forecastGrowth(input, catalog, today);
  for (const sentence of describeUnusedFlags(command, forecast.growth)) files.log(sentence);
  if (command.format === "csv") printIgnoredInputs(forecast.current, files);
  await printWhetherExistingNodesSuffice(forecast.current, catalog, files, forecast);

  const link = formatPlanLink(forecast.bomPlan);
  const report = buildGrowReport(command, forecast, link);
  const failures = checkPlan(() => forecast, call, {months: forecast.months, enforcesDeadline: true});
  const {opening, over} = reachVerdict(failures, call, () => forecast);
  return typeof report === "string" ? {output: opening + report, over} : {json: report, over};
}

/** Returns the text or the JSON object of `headroom grow`, with Monte Carlo results if --uncertain, --draws or --seed is set. */
function buildGrowReport(command: ParsedCommand, forecast: GrowthForecast, link: string): string | object {
  const {format, rows, uncertain, draws, seed, details} = command;
  const {growth, months, catalog} = forecast;
  const parameters = () => [
    ...listUncertainModelParameters(plan(growth.scenario, catalog), catalog, {}),
    ...listGrowthRateParameters(growth, {})
  ];
  const uncertainty =
    (uncertain ?? draws ?? seed) === undefined ? undefined : resolveMonteCarloSettings(command, parameters());
  const simulation = uncertainty && simulateGrowthRisk(growth, catalog, uncertainty);
  const risk = simulation && {...simulation, bands: addIdleCostToPercentiles(simulation.bands, months, catalog)};

  const missedRequirements = findForecastMisses(forecast);
  const missed = formatMissedRequirements(missedRequirements, getDisplayCurrency(growth.scenario));

  if (format === "json") return {...buildGrowthFile(forecast), risk, missedRequirements};
  if (format === "table") {
    const sections = [
      missed,
      formatForecastReport(forecast, catalog, {budget: simulateP90Budget(forecast, uncertainty), details}),
      risk && formatForecastRiskReport(risk, forecast, catalog)
    ];
    return `${sections.filter(Boolean).join("\n\n")}\n`;
  }
  if (rows === "months") return formatForecastCsv(forecast, catalog, link, risk?.bands);
  if (rows === "schedule") return formatScheduleCsv(buildOrderSchedule(forecast), getDisplayCurrency(growth.scenario));
  return formatPaymentsCsv(forecast, catalog, link);
}

/** Returns warnings about flags that have no effect, each with the reason. */
function describeUnusedFlags(
  {input}: ParsedCommand,
  {settings: {mode, milestones}, scenario, start}: GrowthForecastInputs
): string[] {
  const [first] = milestones;
  const findFlags = (isUnused: (key: string) => boolean) =>
    Object.keys(input).flatMap((key) => (isUnused(key) ? `--${toFlagName(key)}` : []));
  const warnNoEffect = (flags: string[], reason: string) =>
    flags.length ? [`${formatList(flags)} ${flags.length === 1 ? "has" : "have"} no effect ${reason}`] : [];

  const isReplaced = mode === "milestones" && first !== undefined && first.date <= start;
  const fleetSizeFlags = findFlags((key) => isReplaced && ["clusters", "machines"].includes(key));
  const otherModeFlags = findFlags(
    (key) => isFieldSpecificToGrowthMode(key) && !fieldsByGrowthMode[mode].includes(key)
  );
  const leadTimeFlags = findFlags(
    (key) => scenario.priceBook !== "onprem" && ["leadMonths", "leadDays", "startsOnDelivery"].includes(key)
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

/**
 * Prints whether the management nodes that the user already has can run the fleet, and until which date. Prints nothing
 * if the scenario lists no existing nodes.
 */
export async function printWhetherExistingNodesSuffice(
  currentPlan: Plan,
  catalog: Catalog,
  {log, today}: Pick<CliEnvironment, "log" | "today">,
  knownForecast?: GrowthForecast
): Promise<void> {
  const {scenario} = currentPlan;
  if (!listExistingNodeGroups(scenario).length) return;

  const forecast = knownForecast ?? (specifiesGrowth(scenario) ? forecastGrowth(scenario, catalog, today) : undefined);
  const {checkExistingNodeCapacity: nodesVerdict} = await import("../lib/analyses/growth/existing-node-check.js");
  log(nodesVerdict(currentPlan, catalog, forecast && forecastRemainingCapacity(forecast)).sentence);
}
