// Dispatches a parsed command to its handler, and implements the plan, explain, compare and risk commands.

import {comparePlansOnAllMetrics, type NamedPlanToCompare} from "../lib/analyses/compare/compare.js";
import {alignHorizon, explainDifferences} from "../lib/analyses/compare/reasons/reasons.js";
import {summarizeLedger} from "../lib/analyses/designs/assessment/ledger-summary.js";
import {findForecastMisses} from "../lib/analyses/designs/assessment/requirements.js";
import {explainPlanValueInAnyLayout} from "../lib/analyses/designs/candidates/explain.js";
import {describeEffect} from "../lib/analyses/explain/effects.js";
import {forecastGrowth, type GrowthForecast} from "../lib/analyses/growth/forecast.js";
import {explainJsonPath} from "../lib/analyses/growth/json-paths.js";
import {forecastGrowthWithP90Budget} from "../lib/analyses/risk/budget.js";
import {listSimulationOutcomes} from "../lib/analyses/risk/outcomes.js";
import {listUncertainModelParameters} from "../lib/analyses/risk/parameters.js";
import {simulatePlanRisk, toSizedFleet} from "../lib/analyses/risk/risk.js";
import {computeOutcomeSensitivity, planAtParameterExtremes} from "../lib/analyses/risk/sensitivity.js";
import {findTestedMachinesEffect} from "../lib/analyses/risk/tested-machines.js";
import {formatPlanLink, recordResult} from "../lib/analyses/saved/record.js";
import {convertDollarAmountsInText, getDisplayCurrency} from "../lib/common/text/currency.js";
import {joinParagraphs} from "../lib/common/text/format.js";
import {wrapText} from "../lib/common/text/terminal.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {getProviderMetadata} from "../lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {specifiesGrowth} from "../lib/model/fleet/projection.js";
import {planBom} from "../lib/model/plan/bom-plan.js";
import {plan} from "../lib/model/plan/plan.js";
import {formatPlanComparisonCsv, formatPlanDiffPullRequestComment} from "../lib/outputs/compare.js";
import {formatPlanComparisonReport} from "../lib/outputs/compare-text.js";
import {formatMissedRequirements} from "../lib/outputs/designs.js";
import {formatExplanationJson, formatExplanationTree} from "../lib/outputs/explanation.js";
import {buildPlanFile, formatPlanJson} from "../lib/outputs/plan-file.js";
import {formatPlanReport} from "../lib/outputs/plan-text.js";
import {toJsonForm} from "../lib/outputs/released/scenario-json.js";
import {formatMonteCarloResultsCsv, formatSensitivityCsv, formatUncertainParametersCsv} from "../lib/outputs/risk.js";
import {formatMonteCarloReport} from "../lib/outputs/risk-text.js";
import type {ParsedCommand} from "./arguments.js";
import {type CliEnvironment, type CommandResult, formatJsonOutput, type PartialCommandResult} from "./environment.js";
import {checkPlan} from "./fail-on.js";
import {isFleetList, readArgumentsOnce, resolveFleetArgument} from "./fleet-argument.js";
import {printWhetherExistingNodesSuffice, runGrowCommand} from "./grow.js";
import {printIgnoredInputs} from "./ignored-inputs.js";
import {
  createCliInvocation,
  loadScenarioAndPricedCatalog,
  readScenarioFromFile,
  resolveMonteCarloSettings
} from "./inputs.js";
import type {CliInvocation} from "./invocation.js";
import {printOverrideNotices} from "./override-notices.js";
import {applyScaleTier, isScenarioLink} from "./saved-scenario.js";
import {formatShortScenario} from "./scenario-file.js";
import {reachVerdict} from "./verdict.js";

/** The handler of each command. Less common handlers are imported on demand, so that `plan` starts quickly. */
const handlers: Readonly<
  Record<string, (call: CliInvocation, parsed: ParsedCommand) => Promise<PartialCommandResult>>
> = {
  plan: runPlan,
  bom: async (call) => (await import("./bom.js")).runBomCommand(call),
  compare: runCompare,
  explain: runExplain,
  risk: runRisk,
  grow: runGrowCommand,
  sweep: async (call) => (await import("./sweep.js")).runSweepCommand(call),
  designs: async (call) => (await import("./designs.js")).runDesignsCommand(call),
  layouts: async (call) => (await import("./layouts.js")).runLayoutsCommand(call),
  config: async (call) => (await import("./config.js")).runConfigCommand(call),
  verify: async (call) => (await import("./verify.js")).runVerifyCommand(call),
  cluster: async ({files}) => ({output: files.loadHealthCheckTables().clusterScript}),
  prices: async ({command, files}) => (await import("./prices.js")).runPricesCommand(command, files),
  serve: async (call) => (await import("./site.js")).runServeCommand(call),
  site: async (call) => (await import("./site.js")).runSiteCommand(call)
};

/**
 * Runs a parsed command and returns its output.
 *
 * @throws Error with a one-line message that names the invalid file or flag and the values it accepts.
 */
export async function runCliCommand(
  parsed: ParsedCommand,
  catalog: Catalog,
  environment: CliEnvironment
): Promise<CommandResult> {
  const files = readArgumentsOnce(parsed, environment);
  const command = resolveFleetArgument(parsed, files);
  for (const warning of command.warnings ?? []) files.log(warning);
  const call = await createCliInvocation(command, catalog, files);
  const {json, output = "", ...result} = call.addImportWarnings((await handlers[command.name]?.(call, command)) ?? {});
  const formatJson = command.name === "plan" ? formatPlanJson : formatJsonOutput;
  return {over: "", ...result, output: json ? formatJson(json) : output};
}

async function runPlan(call: CliInvocation): Promise<PartialCommandResult> {
  const {input, catalog} = await loadScenarioAndPricedCatalog(call);
  const bomPlan = planBom(input, catalog);
  const current = bomPlan.today;
  if (call.command.format === "scenario") printIgnoredInputs(current, call.files);
  await printWhetherExistingNodesSuffice(current, catalog, call.files);
  const getForecast = () => forecastGrowth(input, catalog, call.today);
  const {opening, over} = reachVerdict(checkPlan(getForecast, call), call, getForecast);
  if (call.command.format === "json")
    return {json: buildPlanFile(bomPlan, catalog, call.today, call.command.details), over};
  if (call.command.format === "scenario") {
    const result = recordResult(bomPlan, forecastGrowth(input, catalog, call.today).money?.tco);
    return {output: await formatShortScenario(input, result, call), over};
  }
  const forecast = forecastGrowthWithP90Budget(input, catalog, call.today);
  const report = formatPlanReport(bomPlan, catalog, forecast, {
    details: call.command.details,
    given: call.command.input
  });
  return {output: `${opening}${report}\n`, over};
}

async function runExplain(call: CliInvocation): Promise<PartialCommandResult> {
  const {input, catalog} = await loadScenarioAndPricedCatalog(call);
  const planned = planBom(input, catalog);
  printIgnoredInputs(planned.ordered, call.files);
  const [path = ""] = call.command.positionals;
  const explanation = explainJsonPath(planned, catalog, path, call.today, explainPlanValueInAnyLayout);
  if (call.command.format === "json") return {output: `${formatExplanationJson(explanation)}\n`};
  return {
    output: `${joinParagraphs(formatExplanationTree(explanation, catalog, call.command.depth), wrapText(describeEffect(path, planned.ordered, catalog)))}\n`
  };
}

async function runCompare(call: CliInvocation, parsed: ParsedCommand): Promise<PartialCommandResult> {
  const {command, catalog, today} = call;
  await call.rejectUnknownPrice(command.input);

  const {lists: _lists, ...withoutImports} = parsed;
  const earlierCall = command.importLast ? await createCliInvocation(withoutImports, catalog, call.files) : call;

  // A list is imported on its own, as if it were the argument of `plan`.
  const calls: CliInvocation[] = [];
  for (const [index, fleet] of command.positionals.entries()) {
    const isLast = index === command.positionals.length - 1;
    const own = {
      ...(isLast || !command.importLast ? parsed : withoutImports),
      positionals: [],
      importLast: false,
      fleet
    };
    if (isFleetList(fleet, call.files))
      calls.push(await createCliInvocation(resolveFleetArgument(own, call.files), catalog, call.files));
    else calls.push(isLast ? call : earlierCall);
  }
  const lastCall = calls.at(-1) ?? call;

  const plans: NamedPlanToCompare[] = [];
  const forecasts: GrowthForecast[] = [];
  for (const [index, source] of command.positionals.entries()) {
    const file = isScenarioLink(source) ? `Link ${index + 1}` : source;
    const own = calls[index] ?? call;
    const saved = applyScaleTier(own.command.fleet ? {} : await readScenarioFromFile(source, file, call), command);
    const isLast = index === command.positionals.length - 1;
    const input = own.withFlags(saved);
    await printOverrideNotices(input, call, `${file}: `);
    if (isLast) await own.checkImport(input);
    const pricedCatalog = await call.loadPricedCatalog(input);
    const planned = planBom(input, pricedCatalog);
    printIgnoredInputs(planned.ordered, call.files, `${file}: `);
    const forecast = forecastGrowth(input, pricedCatalog, today);
    forecasts.push(forecast);
    const ledger = summarizeLedger(forecast);
    const [first] = plans;
    const aligned = first && alignHorizon(first.bomPlan.inputs, first.ledger, ledger);
    plans.push({
      name: saved.name || file,
      bomPlan: planned,
      plan: planned.ordered,
      catalog: pricedCatalog,
      money: forecast.money,
      ledger,
      alignedBaseline: aligned && summarizeLedger(forecastGrowth(aligned, first.catalog, forecast.growth.today)),
      amortizedTotalUsd: specifiesGrowth(planned.inputs) ? forecast.months.at(-1)?.spent?.plan : undefined
    });
  }

  const last = forecasts.at(-1) as GrowthForecast;
  const failures = checkPlan(() => last, call, {enforcesDeadline: true});
  const {opening, over} = reachVerdict(failures, lastCall, () => last);
  const hasFailed = over !== "";
  const missed = command.failOn?.requirements ? [] : findForecastMisses(last);
  const currency = getDisplayCurrency(last.plan.scenario);
  if (command.format === "table") {
    const report = joinParagraphs(
      formatMissedRequirements(missed, currency),
      formatPlanComparisonReport(plans, hasFailed)
    );
    return {output: `${opening}${report}\n`, over};
  }
  if (command.format === "markdown") {
    const misses = missed.map(({message}) => convertDollarAmountsInText(message, currency));
    const check = {opening, hasFailed, misses};
    return {output: formatPlanDiffPullRequestComment(plans, catalog, check, nameBaseline(parsed)), over};
  }
  if (command.format === "csv") return {output: `${formatPlanComparisonCsv(plans).trimEnd()}\n`, over};

  const reasons = explainDifferences(plans);
  const scenarios = plans.map(({name, plan, bomPlan}, index) => ({
    name,
    scenario: toJsonForm(bomPlan.inputs),
    cost: plan.cost?.month,
    reasons: reasons[index]
  }));
  return {
    json: {schema: "headroom.compare/1", scenarios, rows: comparePlansOnAllMetrics(plans)},
    over
  };
}

/** Names the first of two compared scenarios. There is none if the same file gets the same import on both sides. */
function nameBaseline({positionals, approvedFile, lists, importLast}: ParsedCommand): "Before" | "Approved" | "none" {
  const [first, second] = positionals;
  if (positionals.length === 2 && first === second && lists && !importLast) return "none";
  return first === approvedFile ? "Approved" : "Before";
}

async function runRisk(call: CliInvocation): Promise<PartialCommandResult> {
  const {format, rows, outcome = "month"} = call.command;
  const {input: given, catalog} = await loadScenarioAndPricedCatalog(call);

  // The VM limit can only be at risk if instances cannot be added.
  const {vmManager} = getProviderMetadata(completeScenario(given, catalog).provider);
  const needsFixedInstances = vmManager && outcome === `limit/${vmManager.limit}` && given.vmManagerScope === undefined;
  const settings: ScenarioInput = needsFixedInstances ? {...given, vmManagerScope: "management-cluster"} : given;
  const input = toSizedFleet(settings, catalog);
  if (needsFixedInstances) call.files.log(`--outcome ${outcome} assumes one ${vmManager.name} per management cluster.`);

  const uncertainty = resolveMonteCarloSettings(
    call.command,
    listUncertainModelParameters(plan(input, catalog), catalog, {})
  );
  const simulation = simulatePlanRisk(input, catalog, uncertainty);
  const {plan: planned, parameters, limits, seed, draws, dataVersion} = simulation.risk;
  printIgnoredInputs(plan(settings, catalog), call.files);

  const outcomeLabel = listSimulationOutcomes(simulation.risk).find((candidate) => candidate.outcome === outcome);
  if (!outcomeLabel)
    throw new Error(`--outcome must be one of this plan's limits, such as limit/${limits[0]?.id}, got "${outcome}"`);
  const sensitivity = computeOutcomeSensitivity(
    outcome,
    simulation,
    planAtParameterExtremes(input, catalog, parameters)
  );
  const {bars: tornado, correlations} = sensitivity;
  const testedMachines =
    outcome === "month" && format !== "csv" ? findTestedMachinesEffect(settings, catalog, call.today) : undefined;

  if (format === "json")
    return {
      json: {
        ...simulation.risk,
        plan: undefined,
        sizedForClusters: planned.scenario.clusters,
        sizedForMachines: planned.scenario.machines,
        outcome,
        tornado,
        correlations,
        testedMachines
      }
    };
  if (format === "table")
    return {output: `${formatMonteCarloReport(simulation.risk, sensitivity, outcomeLabel, catalog, testedMachines)}\n`};

  const permalink = formatPlanLink(planBom(settings, catalog));
  const origin = {seed, draws, scenario: planned.scenario.name, permalink, data_version: dataVersion};
  if (rows === "results") return {output: formatMonteCarloResultsCsv(simulation.risk, origin)};
  if (rows === "tornado") return {output: formatSensitivityCsv(sensitivity, outcomeLabel, origin)};
  return {
    output: formatUncertainParametersCsv(
      listUncertainModelParameters(planned, catalog, uncertainty.marks),
      parameters,
      origin
    )
  };
}
