import type {Catalog} from "../catalog/tables.js";
import {growthCsv, growthJson, growthRiskText, growthText, paymentsCsv, purchasesCsv} from "../export/growth.js";
import type {Milestone} from "../growth/dates.js";
import type {GrowthInput, GrowthKey} from "../growth/fields.js";
import {fromFirstMilestone, type Growth, isGrowing} from "../growth/fleet.js";
import {type GrowthAhead, growthOf} from "../growth/growth.js";
import {formatGrowth, growthProblem, parseGrowthFile} from "../growth/input.js";
import type {GrowthMonth} from "../growth/inventory.js";
import {withIdleCost} from "../growth/limits.js";
import {milestonesForm, readMilestones} from "../growth/milestones-table.js";
import {roomAhead} from "../growth/room.js";
import {isInClass} from "../plan/capacity.js";
import {type Plan, plan} from "../plan/plan.js";
import {budgetOf} from "../risk/budget.js";
import {type GrowthRisk, growthParameters} from "../risk/growth-chances.js";
import {growthRisk} from "../risk/growth-risk.js";
import {parametersOf, type Uncertainty} from "../risk/parameters.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {formatLink, withPageParameters} from "../scenario/link.js";
import {limitUsed} from "../sizing/limits.js";
import {ownNodesOf} from "../sizing/own-nodes.js";
import {quotasOver} from "../sizing/quotas.js";
import {formatList} from "../text/format.js";
import type {Command, FailOn} from "./arguments.js";
import {type GrowArguments, growFlagOf, reading} from "./command-arguments.js";
import {costProblem, obstacleProblem, quotaProblems, rejectWrongSpread} from "./exit-codes.js";
import type {Files, Result} from "./files.js";

/** @throws Error with one line that names the flag or file and what it takes */
export async function grow(
  command: Extract<Command, {name: "grow"}>,
  scenario: ScenarioInput,
  catalog: Catalog,
  files: Pick<Files, "read" | "table" | "today" | "say">
): Promise<Result> {
  const today = command.today ?? files.today;
  const {input, growth} = fromFirstMilestone(scenario, await growthInput(command, files), today);
  const ahead = growthOf(input, growth, catalog, today);
  for (const sentence of unusedFlags(command, ahead.growth)) files.say(sentence);
  const [now] = ahead.months;
  if (now) await sayOfNodes(now.plan, catalog, files, ahead);
  const risk = command.uncertainty && riskAhead(input, ahead, catalog, command.uncertainty);
  const link = withPageParameters(formatLink(input, catalog), formatGrowth(growth));
  return {output: written(command, ahead, risk, catalog, link), over: overText(ahead, catalog, command.failOn)};
}

function written(
  {format, rows, uncertainty}: GrowArguments,
  ahead: GrowthAhead,
  risk: GrowthRisk | undefined,
  catalog: Catalog,
  link: string
): string {
  if (format === "json") return `${JSON.stringify({...growthJson(ahead, catalog), ...(risk && {risk})}, null, 2)}\n`;
  if (format === "table")
    return `${[growthText(ahead, catalog, budgetOf(ahead, uncertainty)), ...(risk ? [growthRiskText(risk, ahead, catalog)] : [])].join("\n\n")}\n`;
  if (rows === "months") return growthCsv(ahead, catalog, link, risk?.bands);
  return (rows === "purchases" ? purchasesCsv : paymentsCsv)(ahead, catalog, link);
}

/** Chances and bands; what is marked must be a figure of the plan or of the growth. */
function riskAhead(
  input: ScenarioInput,
  {growth, months}: GrowthAhead,
  catalog: Catalog,
  uncertainty: Uncertainty
): GrowthRisk {
  const parameters = [...parametersOf(plan(input, catalog), catalog, {}), ...growthParameters(growth, {})];
  rejectWrongSpread(uncertainty, parameters);
  const risk = growthRisk(growth, catalog, uncertainty);
  return {...risk, bands: withIdleCost(risk.bands, months)};
}

/** What is set: by the file, then by the table of milestones, then by flags. */
async function growthInput(
  {growth, milestones, set}: GrowArguments,
  files: Pick<Files, "read" | "table" | "say">
): Promise<GrowthInput> {
  const fromFile =
    growth === undefined ? {} : await reading(`--growth ${growth}`, () => parseGrowthFile(files.read(growth)));
  const table =
    milestones === undefined
      ? {}
      : {milestones: await reading(`--milestones ${milestones}`, () => milestonesOf(milestones, files))};
  const mode = fromFile.milestones?.length ? {mode: "milestones" as const} : {}; // unless something says another
  const input = {...mode, ...fromFile, ...table, ...set};
  const problem = growthProblem(input);
  if (problem) throw new Error(`--${problem}`);
  return input;
}

async function milestonesOf(file: string, {table, say}: Pick<Files, "table" | "say">): Promise<readonly Milestone[]> {
  const {text, notes} = await table(file, milestonesForm);
  const read = readMilestones(text);
  if ("problem" in read) throw new Error(read.problem);
  if (!read.milestones.length) throw new Error("must have at least one line of date, clusters, machines");
  for (const note of [...notes, ...(read.notes ?? [])]) say(`--milestones ${file}: ${note}`);
  return read.milestones;
}

/** The first month that is what it shall not be: a limit over, or a cost that does not hold; "" where none is. */
function overText(
  {limits, months}: GrowthAhead,
  catalog: Catalog,
  {limit: own, quota, usdPerMonth}: FailOn = {}
): string {
  const over = own
    ? limits.flatMap(({id, over}) =>
        over && isInClass(over.limit, own) ? [`${id} from ${over.date}, ${limitUsed(over.limit)}`] : []
      )
    : [];
  const dearness = ({cost, plan}: GrowthMonth) =>
    cost && plan.cost && costProblem({month: cost, unpriced: plan.cost.unpriced}, usdPerMonth);
  const dear = months.find(dearness);
  const cost = dear ? [`cost from ${dear.fleet.date}, ${dearness(dear)}`] : [];
  const hindered = own && months.find(({plan}) => obstacleProblem(plan).length);
  const obstacles = hindered
    ? obstacleProblem(hindered.plan).map((words) => `from ${hindered.fleet.date}, ${words}`)
    : [];
  const beyond = quota && months.find(({plan}) => quotasOver(plan.quotas).length);
  const quotas = beyond
    ? quotaProblems(beyond.plan, catalog).map((words) => `from ${beyond.fleet.date}, ${words}`)
    : [];
  const parts = [...obstacles, ...over, ...quotas, ...cost];
  return parts.length ? `over: ${parts.join("; ")}` : "";
}

const modesOf: Partial<Record<GrowthKey, readonly Growth["settings"]["mode"][]>> = {
  per: ["compound", "linear"],
  clustersPercent: ["compound"],
  machinesPercent: ["compound"],
  clustersNumber: ["linear"],
  machinesNumber: ["linear"]
};

/** Fields that only own hardware has a use for: machines of a cloud are there within minutes. */
const ofHardware: readonly GrowthKey[] = ["leadMonths", "leadDays", "step"];

/** What flags of grow change nothing, and what counts in their place: a sentence each. */
function unusedFlags(
  {input, set}: {readonly input: ScenarioInput; readonly set: Readonly<Partial<Record<GrowthKey, unknown>>>},
  {settings: {mode, milestones}, scenario, start}: Growth
): string[] {
  const [first] = milestones;
  const isReplaced = mode === "milestones" && first !== undefined && first.date <= start;
  const ofFleet = isReplaced ? (["clusters", "machines"] as const).filter((key) => input[key] !== undefined) : [];
  const ofGrowth = (Object.keys(set) as GrowthKey[]).filter((key) => modesOf[key] && !modesOf[key].includes(mode));
  const inClouds = ofHardware.filter((key) => scenario.priceBook !== "onprem" && set[key] !== undefined);
  const flags = (names: readonly string[]) => formatList(names.map((name) => `--${name}`));
  const changeNothing = (keys: readonly GrowthKey[]) =>
    `${flags(keys.map(growFlagOf))} ${keys.length === 1 ? "changes" : "change"} nothing`;
  return [
    ...(ofFleet.length
      ? [
          `the milestones override ${flags(ofFleet)}: the first of them, ${first?.date}, is not after the start, ${start}`
        ]
      : []),
    ...(ofGrowth.length ? [`${changeNothing(ofGrowth)} with --mode ${mode}`] : []),
    ...(inClouds.length ? [`${changeNothing(inClouds)} with the prices of a cloud`] : [])
  ];
}

/** Whether the nodes that a scenario says one has are enough, and until when. */
export async function sayOfNodes(
  planned: Plan,
  catalog: Catalog,
  {say, today}: Pick<Files, "say" | "today">,
  ahead = isGrowing(planned.scenario) ? growthOf(planned.scenario, {}, catalog, today) : undefined
): Promise<void> {
  if (!ownNodesOf(planned.scenario).length) return;
  const {nodesVerdict} = await import("../operations/own-nodes.js");
  say(nodesVerdict(planned, catalog, ahead && roomAhead(ahead)).sentence);
}
