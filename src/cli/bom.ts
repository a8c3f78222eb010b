// Implements `headroom bom`, which prints the tables that the site exports.

import {forecastGrowth} from "../lib/analyses/growth/forecast.js";
import {joinParagraphs} from "../lib/common/text/format.js";
import {preventLineBreaks, wrapText} from "../lib/common/text/terminal.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {listWarnings} from "../lib/notices/plan-notices.js";
import {describeProblemForLead} from "../lib/notices/problems.js";
import {describeTodaysBom, findDifferentFirstOrder, formatBomReport} from "../lib/outputs/bom-text.js";
import {listFlags} from "../lib/outputs/flags-to-add.js";
import {buildBomTable} from "../lib/outputs/tables/bom.js";
import {buildNetworkTable} from "../lib/outputs/tables/network.js";
import {buildPurchaseList} from "../lib/outputs/tables/purchases.js";
import {buildStorageTable, type EtcdDiskCheck} from "../lib/outputs/tables/storage.js";
import {formatTableCsv} from "../lib/outputs/tables/table.js";
import {formatTableMarkdown, formatTableText} from "../lib/outputs/tables/text.js";
import {describeDiskAcceptanceTest} from "../operations/health-check/disk-acceptance.js";
import type {CliEnvironment, PartialCommandResult} from "./environment.js";
import {checkPlan} from "./fail-on.js";
import {printIgnoredInputs} from "./ignored-inputs.js";
import {loadScenarioAndPricedCatalog} from "./inputs.js";
import type {CliInvocation} from "./invocation.js";
import {reachVerdict} from "./verdict.js";

export async function runBomCommand(call: CliInvocation): Promise<PartialCommandResult> {
  const {command, files, today} = call;
  const {input, catalog} = await loadScenarioAndPricedCatalog(call);
  const forecast = forecastGrowth(input, catalog, today);
  printIgnoredInputs(forecast.current, files);
  const problem = describeProblemForLead(forecast.plan);
  if (problem) files.log(problem);

  const {table: name = command.neededBy ? "purchases" : "bom", format, details, neededBy} = command;
  const failures = checkPlan(() => forecast, call);
  const {opening, over} = reachVerdict(failures, call, command.failOn && (() => forecast));

  const builders = {
    bom: () => buildBomTable(forecast, today),
    purchases: () => buildPurchaseList(forecast, neededBy),
    storage: () => buildStorageTable(forecast, createDiskCheck(forecast.plan, files)),
    network: () => buildNetworkTable(forecast)
  };

  // The purchase list has the first order, whatever --sized-for says.
  const differs = name !== "purchases" && findDifferentFirstOrder(forecast);
  const flags = listFlags({sizedFor: "first-order"}, command.input).join(" ");

  const priceNotes = listWarnings(forecast.plan).flatMap(({code, message}) =>
    name !== "storage" && ["price-region", "price-region-nearest"].includes(code) ? message : []
  );

  if (format !== "table") {
    for (const note of priceNotes) files.log(note);
    if (differs) files.log(describeTodaysBom(flags));
    return {output: (format === "csv" ? formatTableCsv : formatTableMarkdown)(builders[name]()), over};
  }

  const text = joinParagraphs(
    name === "bom" && formatBomReport(forecast),
    (name !== "bom" || details) && formatTableText(builders[name]()).trimEnd(),
    ...priceNotes.map((note) => wrapText(note)),
    differs && wrapText(describeTodaysBom(preventLineBreaks(flags))),
    name === "bom" && !details && "Add --details for each node pool, with its disk targets and cost."
  );
  return {output: `${opening}${text}\n`, over};
}

function createDiskCheck({scenario: {etcdDiskMs}}: Plan, files: CliEnvironment): EtcdDiskCheck {
  const {fioOptions} = files.loadHealthCheckTables();
  return {
    describeTest: (plan, line) => describeDiskAcceptanceTest(plan, fioOptions, line),
    userDisk:
      typeof etcdDiskMs === "number" ? {latencyMs: etcdDiskMs, measurements: files.loadEtcdDiskLatency()} : undefined
  };
}
