// Implements `headroom site` and `headroom serve`, which make the built site open on a team's plan, or save
// its Overview as one web page.

import {stateBiggestRisk} from "../lib/analyses/decision/caveats.js";
import {forecastGrowth} from "../lib/analyses/growth/forecast.js";
import {buildOverviewPageGrowthForecast} from "../lib/analyses/queries/overview.js";
import {recordResult} from "../lib/analyses/saved/record.js";
import {computeFnv1aHash} from "../lib/common/text/parse.js";
import {formatAddress} from "../lib/inputs/scenario/address.js";
import {formatScenarioQuery, parseScenarioQuery} from "../lib/inputs/scenario/link.js";
import {attachResult} from "../lib/inputs/scenario/saved-result.js";
import {initialExampleScenario} from "../lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {formatSiteBookName, type SitePlan} from "../lib/inputs/scenario/site-plan.js";
import {pinDatedGrowth} from "../lib/model/fleet/calendar.js";
import {withExplicitStartDate} from "../lib/model/fleet/projection.js";
import {planBom} from "../lib/model/plan/bom-plan.js";
import {prepareScenario} from "../lib/model/plan/prepare.js";
import {describeIncludedPrices, formatWebPage} from "../lib/outputs/web-page/page.js";
import type {PartialCommandResult} from "./environment.js";
import {printUnusedPrices} from "./ignored-inputs.js";
import {buildScenarioFromFlagsAndFiles} from "./inputs.js";
import type {CliInvocation} from "./invocation.js";

export async function runSiteCommand(call: CliInvocation): Promise<PartialCommandResult> {
  const {out, force = false} = call.command;
  if (!out) throw new Error("site requires --out, a directory such as public or a file such as plan.html");
  if (/\.html?$/i.test(out) && !call.files.listFiles(out)) return writeWebPage(call);

  await call.files.writeSite(out, await loadTeamPlan(call), force);
  return {output: `Wrote the site to ${out}. Copy it to any web server, under any path.\n`};
}

export async function runServeCommand(call: CliInvocation): Promise<PartialCommandResult> {
  const {port = 3000, host = "127.0.0.1"} = call.command;
  const plan = await loadTeamPlan(call);
  return {output: `${await call.files.serve({port, host, plan})}${plan ? formatAddress(plan.query) : ""}\n`};
}

async function writeWebPage(call: CliInvocation): Promise<PartialCommandResult> {
  const {command, files, today} = call;
  const template = await files.loadWebPageTemplate();
  const plan = (await loadSitePlan(call)) ?? {query: formatScenarioQuery(initialExampleScenario, call.catalog)};

  // The summary starts from the same query as the page.
  const linked = parseScenarioQuery(plan.query, call.catalog).input;
  const {input, catalog} = prepareScenario(linked, await call.loadPricedCatalog(linked), today);
  const bomPlan = planBom(input, catalog);
  const growth = forecastGrowth(input, catalog, today);
  const forecast = buildOverviewPageGrowthForecast(growth);
  const risk = stateBiggestRisk(growth);

  const result = recordResult(bomPlan, forecast.money?.tco);
  const dated = withExplicitStartDate(input, catalog, today);
  const query = formatScenarioQuery(result ? attachResult(dated, result, catalog) : dated, catalog);
  const html = formatWebPage(template, {...plan, query}, {bomPlan, catalog, forecast, risk, today});
  const note = `Wrote ${command.out}. ${describeIncludedPrices(bomPlan.inputs, plan) || "It opens without a network."}`;
  return {stream: {lines: [html], to: command, notes: () => [note]}};
}

async function loadTeamPlan(call: CliInvocation): Promise<SitePlan | undefined> {
  const plan = await loadSitePlan(call);
  if (!plan) return undefined;

  const scenario = completeScenario(parseScenarioQuery(plan.query, call.catalog).input, call.catalog);
  const warning = describeIncludedPrices(scenario, plan, "every visitor");
  if (warning) call.files.log(warning);
  return plan;
}

/** Reads the plan and the price book. Returns `undefined` if there is neither, so that the site keeps its example. */
async function loadSitePlan(call: CliInvocation): Promise<SitePlan | undefined> {
  const {command, catalog} = call;
  const given = await buildScenarioFromFlagsAndFiles(call);
  const hasScenario = command.scenario !== undefined || Object.keys(given).length > 0;
  const input = hasScenario ? pinDatedGrowth(given, catalog, call.today) : initialExampleScenario;

  await printUnusedPrices(input, call); // This also validates the price book.

  if (command.book === undefined) {
    const book = await call.readEmbeddedBook();
    return hasScenario ? {query: formatScenarioQuery(input, catalog), ...(book && {book})} : undefined;
  }

  const {text} = await call.readPriceFile();
  const name = formatSiteBookName(command.book, computeFnv1aHash(text));
  return {query: formatScenarioQuery({...input, ownBook: name}, catalog), book: {name, text}};
}
