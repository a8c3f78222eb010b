import type {Catalog} from "../catalog/tables.js";
import {type Compared, compareAll} from "../compare/compare.js";
import {ownHostsOf, ownHostsWords} from "../cost/own-hosts.js";
import {changeMarkdown, compareCsv, compareText} from "../export/compare.js";
import {aheadText} from "../export/growth.js";
import {orderCsv} from "../export/order.js";
import {billCsv, planFileText} from "../export/plan.js";
import {parametersCsv, riskCsv, riskText, tornadoCsv} from "../export/risk.js";
import {explanationJson, explanationText, planText} from "../export/terminal.js";
import {explainWithFailure} from "../failure/failure.js";
import {isGrowing} from "../growth/fleet.js";
import {growthOf} from "../growth/growth.js";
import {actionText, aheadOf} from "../growth/outlook.js";
import {isInClass} from "../plan/capacity.js";
import {type Plan, plan} from "../plan/plan.js";
import {optionalTiers} from "../plan/tiers.js";
import {budgeted} from "../risk/budget.js";
import {parametersOf} from "../risk/parameters.js";
import {outcomesOf} from "../risk/questions.js";
import {costInterval, riskOf} from "../risk/risk.js";
import {endsOf, outcomeAnswer} from "../risk/sensitivity.js";
import {fieldKeys, fields, flagOf, type ScenarioInput} from "../scenario/fields.js";
import {parseScenarioFile} from "../scenario/file.js";
import {fieldText, formatLink} from "../scenario/link.js";
import {withOwnBook} from "../scenario/released.js";
import {bookOfScenario, completeScenario, scenarioProblem} from "../scenario/scenario.js";
import {limitUsed} from "../sizing/limits.js";
import {formatList} from "../text/format.js";
import type {Command, FailOn} from "./arguments.js";
import {type RiskArguments, reading} from "./command-arguments.js";
import {costProblem, obstacleProblem, quotaProblems, rejectUnknownPrice, rejectWrongSpread} from "./exit-codes.js";
import type {Files, Result} from "./files.js";
import {grow, sayOfNodes} from "./grow.js";
import {type CommandBooks, commandBooks} from "./own-book.js";

type Running = Exclude<Command, {name: "help"}>;

/**
 * What only some commands need is loaded with them, so that a plan does not wait for it.
 *
 * @throws Error with one line that names the file or flag and what it takes
 */
export async function run(typed: Running, catalog: Catalog, files: Files): Promise<Result> {
  const command =
    "classesFile" in typed && typed.classesFile ? await withClasses(typed, typed.classesFile, files) : typed;
  if (command.name === "compare") return compared(command, catalog, files);
  if (command.name === "sweep") return swept(command, catalog, files);
  if (command.name === "prices") return (await import("./prices.js")).fetchPrices(command, files);
  if (command.name === "cluster") return {output: files.verify().clusterScript, over: ""};
  const books = commandBooks(command, files);
  const own = command.cluster === undefined ? {} : await fromCluster(command.cluster, command.input, catalog, files);
  const input = checked({...own, ...(await fromFile(command.scenario, catalog, files))}, command.input);
  if (command.input.prices) rejectUnknownPrice(command.input, [await books.open(bookOfScenario(input))]);
  if (command.name === "serve")
    return {output: `${await files.serve(command)}${formatLink(input, catalog)}\n`, over: ""};
  if (command.name === "config") {
    const {config} = await import("./config.js");
    const today = command.today ?? files.today;
    const priced = isGrowing(input) ? await withPrices(input, catalog, books) : catalog;
    const ahead = aheadOf(completeScenario(input, catalog), priced, today);
    return config(
      command,
      input,
      catalog,
      files,
      ahead?.actions.map((action) => actionText(action, today))
    );
  }
  if (command.name === "verify") {
    const {runVerify} = await import("./verify.js");
    return runVerify(command, input, catalog, files, (measured) => withPrices(measured, catalog, books));
  }
  const priced = await withPrices(input, catalog, books);
  if (command.name === "grow") return grow(command, input, priced, files);
  if (command.name === "risk") return risk(command, input, priced);
  const planned = plan(input, priced);
  if (command.name === "plan") {
    await sayOfNodes(planned, priced, files);
    const {format, today = files.today, neededBy, failOn} = command;
    const output =
      format === "order"
        ? orderCsv(planned, priced, files.operations.orders, budgeted(input, priced, today), neededBy)
        : formatPlan(planned, input, format, priced, today);
    return {output, over: overText(planned, catalog, failOn)};
  }
  const explanation = explainWithFailure(planned, priced, command.path);
  const output = command.format === "json" ? explanationJson(explanation) : explanationText(explanation);
  return {output: `${output}\n`, over: ""};
}

async function withClasses<C extends {readonly input: ScenarioInput}>(
  command: C,
  file: string,
  {table, say}: Files
): Promise<C> {
  const {classesForm, readClassesTable} = await import("../scenario/classes-table.js");
  return reading(`--classes ${file}`, async () => {
    const {text, notes} = await table(file, classesForm);
    const read = readClassesTable(text);
    for (const note of [...notes, ...read.notes]) say(`--classes ${file}: ${note}`);
    return {...command, input: {...command.input, classes: read.classes}};
  });
}

async function swept(command: Extract<Running, {name: "sweep"}>, catalog: Catalog, files: Files): Promise<Result> {
  const {sweep} = await import("./sweep.js");
  const {tables, lines} = files;
  const fixed = {...(await fromFile(command.scenario, catalog, files)), ...command.input};
  // pods get all prices as flags, those of the file too
  const typed = command.job ? fixed : command.input;
  const books = commandBooks(command, files);
  if (typed.prices) rejectUnknownPrice(typed, await books.every());
  return sweep(command, fixed, catalog, {book: books.open, tables, lines});
}

async function compared(command: Extract<Running, {name: "compare"}>, catalog: Catalog, files: Files): Promise<Result> {
  const {files: names, input, format, failOn} = command;
  const books = commandBooks(command, files);
  if (input.prices) rejectUnknownPrice(input, await books.every());
  const plans: Compared[] = [];
  for (const name of names) {
    const own = await fromFile(name, catalog, files, "");
    const scenario = checked(own, input);
    const priced = await withPrices(scenario, catalog, books);
    const planned = plan(scenario, priced);
    const today = command.today ?? files.today;
    const [ahead, {money}] = [aheadOf(planned.scenario, priced, today), growthOf(scenario, {}, priced, today)];
    plans.push({name: own.name || name, plan: planned, catalog: priced, money, ...(ahead && {ahead})});
  }
  const last = plans.at(-1);
  return {output: comparisonText(plans, format, catalog), over: last ? overText(last.plan, catalog, failOn) : ""};
}

function comparisonText(plans: readonly Compared[], format: string, catalog: Catalog): string {
  if (format === "table") return `${compareText(plans)}\n`;
  if (format === "markdown") return changeMarkdown(plans, catalog);
  if (format === "csv") return `${compareCsv(plans, catalog).trimEnd()}\n`;
  const scenarios = plans.map(({name, plan}) => ({name, scenario: plan.scenario, cost: plan.cost?.month}));
  return `${JSON.stringify({schema: "headroom.compare/1", scenarios, rows: compareAll(plans)}, null, 2)}\n`;
}

function checked(own: ScenarioInput, typed: ScenarioInput): ScenarioInput {
  const input = typed.prices ? withOwnBook({...own, ...typed}) : {...own, ...typed};
  const problem = scenarioProblem(input);
  if (problem) throw new Error(`--${flagOf(problem.field)} ${problem.message}`);
  return input;
}

async function withPrices(input: ScenarioInput, catalog: Catalog, {open}: CommandBooks): Promise<Catalog> {
  return {...catalog, prices: await open(bookOfScenario(input))};
}

/** What the plan is and shall not be, in one line; "" where it is nothing of that. */
function overText(planned: Plan, catalog: Catalog, failOn: FailOn = {}): string {
  const {limits, cost, notices} = planned;
  const {limit: own, quota, usdPerMonth} = failOn;
  const over = own ? limits.filter((limit) => limit.status === "over" && isInClass(limit, own)) : [];
  const parts = [
    ...(own ? obstacleProblem({notices}) : []), // as hard as a hard limit, which every class includes
    ...over.map((limit) => `${limit.id}, ${limitUsed(limit)}`),
    ...(quota ? quotaProblems(planned, catalog) : [])
  ];
  const dear = costProblem(cost, usdPerMonth);
  if (dear) parts.push(`cost, ${dear}`);
  return parts.length ? `over: ${parts.join("; ")}` : "";
}

function formatPlan(
  planned: Plan,
  input: ScenarioInput,
  format: "json" | "csv" | "table",
  catalog: Catalog,
  today: string
): string {
  if (format === "csv") return billCsv(planned, catalog, formatLink(input, catalog), costInterval(planned, catalog));
  if (format === "table") {
    const years = budgeted(input, catalog, today);
    const own = ownHostsOf(planned, catalog);
    const parts = [
      planText(planned, catalog, years, optionalTiers(planned, catalog)),
      own && ownHostsWords(own, catalog),
      aheadText(years)
    ];
    return `${parts.filter(Boolean).join("\n\n")}\n`;
  }
  return planFileText(planned, catalog, costInterval(planned, catalog), today);
}

async function fromFile(
  file: string | undefined,
  catalog: Catalog,
  {read, say}: Files,
  flag = "--scenario "
): Promise<ScenarioInput> {
  if (file === undefined) return {};
  const {input, readings = []} = await reading(flag + file, () => parseScenarioFile(read(file), catalog));
  for (const {note, written} of readings)
    say(`${flag}${file}: ${note}: write ${written} into it for the other reading`);
  return input;
}

/** The scenario that a running cluster is. What is typed wins; where it differs, that is said. */
async function fromCluster(
  file: string,
  typed: ScenarioInput,
  catalog: Catalog,
  {read, verify, say}: Files
): Promise<ScenarioInput> {
  const {readCluster, scenarioOf} = await import("../verify/cluster.js");
  const own = await reading(`--cluster ${file}`, () => readCluster(read(file)));
  const found = scenarioOf(own, verify().queries, catalog);
  for (const key of fieldKeys) {
    const [is, planned] = [found, typed].map((input) => (input[key] === undefined ? "" : fieldText(key, input)));
    if (is && planned && is !== planned)
      say(`--cluster ${file}: ${fields[key].label}: ${is} there, ${planned} in this plan`);
  }
  if (own.unread.length) say(`--cluster ${file}: could not be read there: ${formatList(own.unread)}`);
  const {clusters, machines} = found;
  if (!clusters && !typed.clusters)
    say(`--cluster ${file}: has no workload clusters yet: say with --clusters how many to plan`);
  if (!typed.clusters || typed.machines || !clusters || !machines) return found;
  return {...found, machines: Math.round((machines / clusters) * typed.clusters)};
}

/** @param catalog the tables with the price book of the scenario */
function risk(command: RiskArguments, input: ScenarioInput, catalog: Catalog): Result {
  const {format, rows, outcome, uncertainty} = command;
  const parameters = parametersOf(plan(input, catalog), catalog, {});
  rejectWrongSpread(uncertainty, parameters);
  const run = riskOf(input, catalog, uncertainty);
  const words = outcomesOf(run.risk).find((known) => known.outcome === outcome);
  if (!words)
    throw new Error(
      `--outcome must name a limit of the plan, such as limit/${run.risk.limits[0]?.id}, got "${outcome}"`
    );
  const answer = outcomeAnswer(outcome, run, endsOf(input, catalog, run.risk.parameters));
  const {bars, correlations} = answer;
  if (format === "json")
    return {output: `${JSON.stringify({...run.risk, outcome, tornado: bars, correlations}, null, 2)}\n`, over: ""};
  if (format === "table") return {output: `${riskText(run.risk, answer, catalog)}\n`, over: ""};
  const {plan: drawn, seed, draws, dataVersion} = run.risk;
  const origin = {scenario: drawn.scenario.name, permalink: formatLink(input, catalog), seed, draws, dataVersion};
  if (rows === "results") return {output: riskCsv({plan: drawn, risk: run.risk}, origin), over: ""};
  if (rows === "tornado") return {output: tornadoCsv(answer, words, origin), over: ""};
  const used = run.risk.parameters.map(({id}) => id);
  const all = parametersOf(drawn, catalog, uncertainty.marks);
  return {output: parametersCsv({parameters: all, used}, origin), over: ""};
}
