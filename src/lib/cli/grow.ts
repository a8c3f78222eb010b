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

export async function grow(call: Call): Promise<Answer> {
  const {command, files, today} = call;
  const {input: scenario, catalog} = await pricedScenario(call);
  const input = fromFirstMilestone(scenario, today);
  if (input.mode === "milestones" && !input.milestones?.length)
    throw new Error("--mode milestones requires at least one milestone, such as --milestones 2027-06:400:8000");
  const ahead = forecastGrowth(input, catalog, today);
  for (const sentence of unusedFlags(command, ahead.growth)) files.say(sentence);
  const [now] = ahead.months;
  if (now) await sayOfNodes(now.plan, catalog, files, ahead);
  const link = formatLink(input, catalog);
  return {output: growOutput(command, ahead, link), over: failedChecks(ahead.months, catalog, call)};
}

function growOutput(command: Command, ahead: GrowthForecast, link: string): string {
  const {format, rows, uncertain, draws, seed} = command;
  const {growth, months, catalog} = ahead;
  const parameters = () => [
    ...parametersOf(plan(growth.scenario, catalog), catalog, {}),
    ...growthParameters(growth, {})
  ];
  const uncertainty = (uncertain ?? draws ?? seed) === undefined ? undefined : uncertaintyOf(command, parameters());
  const drawn = uncertainty && growthRisk(growth, catalog, uncertainty);
  const risk = drawn && {...drawn, bands: withIdleCost(drawn.bands, months)};
  if (format === "json") return json({...growthJson(ahead, catalog), risk});
  if (format === "table")
    return `${growthText(ahead, catalog, budgetOf(ahead, uncertainty))}${risk ? `\n\n${growthRiskText(risk, ahead, catalog)}` : ""}\n`;
  if (rows === "months") return growthCsv(ahead, catalog, link, risk?.bands);
  return (rows === "purchases" ? purchasesCsv : paymentsCsv)(ahead, catalog, link);
}

/** What flags change nothing, and what counts in their place: a sentence each. */
function unusedFlags({input, step}: Command, {settings: {mode, milestones}, scenario, start}: Growth): string[] {
  const [first] = milestones;
  const given = (isUnused: (key: string) => boolean) =>
    Object.keys({...input, ...(step && {step})}).flatMap((key) => (isUnused(key) ? `--${flagOf(key)}` : []));
  const changeNothing = (flags: string[], why: string) =>
    flags.length ? [`${formatList(flags)} ${flags.length === 1 ? "has" : "have"} no effect ${why}`] : [];
  const isReplaced = mode === "milestones" && first !== undefined && first.date <= start;
  const ofFleet = given((key) => isReplaced && ["clusters", "machines"].includes(key));
  const ofOtherModes = given((key) => isOfMode(key) && !fieldsOfMode[mode].includes(key));
  const ofHardware = given(
    (key) => scenario.priceBook !== "onprem" && ["leadMonths", "leadDays", "startsOnDelivery", "step"].includes(key)
  );
  const replaced = `the first milestone (${first?.date}) is on or before the start date (${start})`;
  return [
    ...(ofFleet.length ? [`the milestones override ${formatList(ofFleet)} because ${replaced}`] : []),
    ...changeNothing(ofOtherModes, `with --mode ${mode}`),
    ...changeNothing(ofHardware, "with a cloud price book")
  ];
}

/** Whether the nodes that a scenario says one has are enough, and until when. */
export async function sayOfNodes(
  planned: Plan,
  catalog: Catalog,
  {say, today}: Pick<Files, "say" | "today">,
  ahead = isGrowing(planned.scenario) ? forecastGrowth(planned.scenario, catalog, today) : undefined
): Promise<void> {
  if (!ownNodesOf(planned.scenario).length) return;
  const {nodesVerdict} = await import("../growth/existing-node-check.js");
  say(nodesVerdict(planned, catalog, ahead && forecastHeadroom(ahead)).sentence);
}
