import {buildBom} from "../bom/bom.js";
import type {Catalog} from "../catalog/tables.js";
import {type Compared, compareAll} from "../compare/compare.js";
import {bomCsv} from "../export/bom.js";
import {changeMarkdown, compareCsv} from "../export/compare.js";
import {compareReport} from "../export/compare-text.js";
import {orderCsv} from "../export/order.js";
import {billCsv, planFileText} from "../export/plan.js";
import {parametersCsv, riskCsv, tornadoCsv} from "../export/risk.js";
import {riskReport} from "../export/risk-text.js";
import {explanationJson, explanationText, planText} from "../export/terminal.js";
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

/** What only some commands need is loaded with them, so that a plan does not wait for it. */
const runners: Readonly<Record<string, (call: Call) => Promise<Answer>>> = {
  plan: planCommand,
  compare,
  explain,
  risk,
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

/** @throws Error with one line that names the file or flag and what it takes */
export async function run(command: Command, catalog: Catalog, files: Files): Promise<Result> {
  return {output: "", over: "", ...(await runners[command.name]?.(await callOf(command, catalog, files)))};
}

async function planCommand(call: Call): Promise<Answer> {
  const {input, catalog} = await pricedScenario(call);
  const planned = plan(input, catalog);
  await sayOfNodes(planned, catalog, call.files);
  const over = failedChecks([{plan: planned}], catalog, call);
  return {output: planOutput(planned, input, catalog, call), over};
}

function planOutput(planned: Plan, input: ScenarioInput, catalog: Catalog, {command, files, today}: Call): string {
  const {format, neededBy, details} = command;
  if (format === "json") return planFileText(planned, catalog, costInterval(planned, catalog), today);
  if (format === "csv") return billCsv(planned, catalog, formatLink(input, catalog), costInterval(planned, catalog));
  if (format === "bom") {
    const addedPurchase = findAddedPurchase(planned, forecastGrowth(input, catalog, today).money);
    return bomCsv(buildBom(planned, {addedPurchase}));
  }
  const years = budgeted(input, catalog, today);
  if (format === "order") return orderCsv(planned, catalog, files.operations.orders, years, neededBy);
  return `${planText(planned, catalog, years, {details})}\n`;
}

async function explain(call: Call): Promise<Answer> {
  const {input, catalog} = await pricedScenario(call);
  const explanation = explainOption(plan(input, catalog), catalog, call.command.words[0] ?? "");
  const text = call.command.format === "json" ? explanationJson(explanation) : explanationText(explanation, catalog);
  return {output: `${text}\n`};
}

async function compare(call: Call): Promise<Answer> {
  const {command, catalog, today} = call;
  await call.rejectUnknownPrice(command.input);
  const plans: Compared[] = [];
  for (const file of command.words) {
    const saved = await readScenario(file, file, call);
    const input = call.withFlags(saved);
    const priced = await call.withPrices(input);
    const planned = plan(input, priced);
    const [ahead, {money}] = [summarizeGrowth(planned.scenario, priced, today), forecastGrowth(input, priced, today)];
    plans.push({name: saved.name || file, plan: planned, catalog: priced, money, ...(ahead && {ahead})});
  }
  const over = failedChecks(plans.slice(-1), catalog, call);
  if (command.format === "table") return {output: `${compareReport(plans)}\n`, over};
  if (command.format === "markdown") return {output: changeMarkdown(plans, catalog) + failureMarkdown(over), over};
  if (command.format === "csv") return {output: `${compareCsv(plans, catalog).trimEnd()}\n`, over};
  const scenarios = plans.map(({name, plan}) => ({name, scenario: plan.scenario, cost: plan.cost?.month}));
  return {output: json({schema: "headroom.compare/1", scenarios, rows: compareAll(plans)}), over};
}

async function risk(call: Call): Promise<Answer> {
  const {format, rows, outcome = "month"} = call.command;
  const {input, catalog} = await pricedScenario(call);
  const uncertainty = uncertaintyOf(call.command, parametersOf(plan(input, catalog), catalog, {}));
  const drawn = riskOf(input, catalog, uncertainty);
  const {plan: planned, parameters, limits, seed, draws, dataVersion} = drawn.risk;
  const words = outcomesOf(drawn.risk).find((known) => known.outcome === outcome);
  if (!words)
    throw new Error(`--outcome must be one of this plan's limits, such as limit/${limits[0]?.id}, got "${outcome}"`);
  const answer = outcomeAnswer(outcome, drawn, endsOf(input, catalog, parameters));
  const {bars: tornado, correlations} = answer;
  if (format === "json") return {output: json({...drawn.risk, outcome, tornado, correlations})};
  if (format === "table") return {output: `${riskReport(drawn.risk, answer, words, catalog)}\n`};
  const permalink = formatLink(input, catalog);
  const origin = {seed, draws, scenario: planned.scenario.name, permalink, data_version: dataVersion};
  if (rows === "results") return {output: riskCsv(drawn.risk, origin)};
  if (rows === "tornado") return {output: tornadoCsv(answer, words, origin)};
  return {output: parametersCsv(parametersOf(planned, catalog, uncertainty.marks), parameters, origin)};
}
