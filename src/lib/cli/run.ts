// Dispatches a parsed command to its handler, and implements the plan, explain, compare and risk commands.

import {buildBom} from "../bom/bom.js";
import type {Catalog} from "../catalog/tables.js";
import {type Compared, compareAll} from "../compare/compare.js";
import {bomCsv} from "../export/bom.js";
import {changeMarkdown, compareCsv} from "../export/compare.js";
import {compareReport} from "../export/compare-text.js";
import {orderCsv} from "../export/order.js";
import {billCsv, planFileText} from "../export/plan.js";
import {planText} from "../export/plan-text.js";
import {parametersCsv, riskCsv, tornadoCsv} from "../export/risk.js";
import {riskReport} from "../export/risk-text.js";
import {explanationJson, explanationText} from "../export/terminal.js";
import {summarizeGrowth} from "../growth/actions.js";
import {forecastGrowth} from "../growth/forecast.js";
import {findAddedPurchase} from "../growth/money.js";
import {explainOption} from "../layout/compare.js";
import {type Plan, plan} from "../plan/plan.js";
import {outcomesOf} from "../queries/protocol.js";
import {budgeted} from "../risk/budget.js";
import {parametersOf} from "../risk/parameters.js";
import {costInterval, riskOf} from "../risk/risk.js";
import {endsOf, outcomeAnswer} from "../risk/sensitivity.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {formatLink} from "../scenario/link.js";
import type {Command} from "./arguments.js";
import {failedChecks, failureMarkdown} from "./exit-codes.js";
import {type Answer, type Files, json, type Result} from "./files.js";
import {grow, sayOfNodes} from "./grow.js";
import {type Call, callOf, pricedScenario, readScenario, scenarioOf, uncertaintyOf} from "./inputs.js";

/** Each command has one handler. Less common handlers are imported on demand, so that `plan` starts quickly. */
const handlers: Readonly<Record<string, (call: Call) => Promise<Answer>>> = {
  plan: runPlan,
  compare: runCompare,
  explain: runExplain,
  risk: runRisk,
  grow,
  sweep: async (call) => (await import("./sweep.js")).sweep(call),
  async layouts(call) {
    const [{layoutsOutput}, {input, catalog}] = await Promise.all([import("./layouts.js"), pricedScenario(call)]);
    return {output: layoutsOutput(input, catalog, call.command.format)};
  },
  config: async (call) => (await import("./config.js")).config(call),
  verify: async (call) => (await import("./verify.js")).verify(call),
  cluster: async ({files}) => ({output: files.verify().clusterScript}),
  prices: async ({command, files}) => (await import("./prices.js")).fetchPrices(command, files),
  async serve(call) {
    const {port = 3000, host = "127.0.0.1"} = call.command;
    const input = await scenarioOf(call);
    // A query would replace the site's opening scenario with the CLI's defaults.
    const hasScenario = call.command.scenario !== undefined || Object.keys(input).length > 0;
    const link = hasScenario ? formatLink(input, call.catalog) : "";
    return {output: `${await call.files.serve({port, host})}${link}\n`};
  }
};

/**
 * Runs a parsed command and returns its output.
 *
 * @throws Error with a one-line message that names the invalid file or flag and the values it accepts.
 */
export async function run(command: Command, catalog: Catalog, files: Files): Promise<Result> {
  return {output: "", over: "", ...(await handlers[command.name]?.(await callOf(command, catalog, files)))};
}

async function runPlan(call: Call): Promise<Answer> {
  const {input, catalog} = await pricedScenario(call);
  const planned = plan(input, catalog);
  await sayOfNodes(planned, catalog, call.files);
  const failure = failedChecks([{plan: planned}], catalog, call);
  return {output: formatPlanOutput(planned, input, catalog, call), over: failure};
}

function formatPlanOutput(
  planned: Plan,
  input: ScenarioInput,
  catalog: Catalog,
  {command, files, today}: Call
): string {
  const {format, neededBy, details} = command;
  if (format === "json") return planFileText(planned, catalog, costInterval(planned, catalog), today);
  if (format === "csv") return billCsv(planned, catalog, formatLink(input, catalog), costInterval(planned, catalog));
  if (format === "bom") {
    const addedPurchase = findAddedPurchase(planned, forecastGrowth(input, catalog, today).money);
    return bomCsv(buildBom(planned, {addedPurchase}));
  }
  const forecast = budgeted(input, catalog, today);
  if (format === "order") return orderCsv(planned, catalog, files.operations.orders, forecast, neededBy);
  return `${planText(planned, catalog, forecast, {details})}\n`;
}

async function runExplain(call: Call): Promise<Answer> {
  const {input, catalog} = await pricedScenario(call);
  const explanation = explainOption(plan(input, catalog), catalog, call.command.words[0] ?? "");
  const text = call.command.format === "json" ? explanationJson(explanation) : explanationText(explanation, catalog);
  return {output: `${text}\n`};
}

async function runCompare(call: Call): Promise<Answer> {
  const {command, catalog, today} = call;
  await call.rejectUnknownPrice(command.input);

  const plans: Compared[] = [];
  for (const file of command.words) {
    const saved = await readScenario(file, file, call);
    const input = call.withFlags(saved);
    const pricedCatalog = await call.withPrices(input);
    const planned = plan(input, pricedCatalog);
    const growthSummary = summarizeGrowth(planned.scenario, pricedCatalog, today);
    const {money} = forecastGrowth(input, pricedCatalog, today);
    plans.push({
      name: saved.name || file,
      plan: planned,
      catalog: pricedCatalog,
      money,
      ...(growthSummary && {ahead: growthSummary})
    });
  }

  const failure = failedChecks(plans.slice(-1), catalog, call);
  if (command.format === "table") return {output: `${compareReport(plans)}\n`, over: failure};
  if (command.format === "markdown")
    return {output: changeMarkdown(plans, catalog) + failureMarkdown(failure), over: failure};
  if (command.format === "csv") return {output: `${compareCsv(plans, catalog).trimEnd()}\n`, over: failure};

  const scenarios = plans.map(({name, plan}) => ({name, scenario: plan.scenario, cost: plan.cost?.month}));
  return {output: json({schema: "headroom.compare/1", scenarios, rows: compareAll(plans)}), over: failure};
}

async function runRisk(call: Call): Promise<Answer> {
  const {format, rows, outcome = "month"} = call.command;
  const {input, catalog} = await pricedScenario(call);
  const uncertainty = uncertaintyOf(call.command, parametersOf(plan(input, catalog), catalog, {}));
  const simulation = riskOf(input, catalog, uncertainty);
  const {plan: planned, parameters, limits, seed, draws, dataVersion} = simulation.risk;

  const outcomeLabel = outcomesOf(simulation.risk).find((candidate) => candidate.outcome === outcome);
  if (!outcomeLabel)
    throw new Error(`--outcome must be one of this plan's limits, such as limit/${limits[0]?.id}, got "${outcome}"`);
  const sensitivity = outcomeAnswer(outcome, simulation, endsOf(input, catalog, parameters));
  const {bars: tornado, correlations} = sensitivity;

  if (format === "json") return {output: json({...simulation.risk, outcome, tornado, correlations})};
  if (format === "table") return {output: `${riskReport(simulation.risk, sensitivity, outcomeLabel, catalog)}\n`};

  const permalink = formatLink(input, catalog);
  const origin = {seed, draws, scenario: planned.scenario.name, permalink, data_version: dataVersion};
  if (rows === "results") return {output: riskCsv(simulation.risk, origin)};
  if (rows === "tornado") return {output: tornadoCsv(sensitivity, outcomeLabel, origin)};
  return {output: parametersCsv(parametersOf(planned, catalog, uncertainty.marks), parameters, origin)};
}
