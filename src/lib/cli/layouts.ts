// Formats the output of `headroom layouts`.

import {countMaxClustersDown} from "../analyses/failure/messages.js";
import {recommendLayout} from "../analyses/layout/advice.js";
import {
  buildLayoutCostTable,
  describeAmortizedVsPaidCost,
  getLayoutNameAndDescription
} from "../analyses/layout/compare.js";
import {explainWhyLayoutIsRuledOut, planAllLayouts} from "../analyses/layout/layouts.js";
import {
  formatCount,
  formatList,
  formatNumber,
  formatTwoDecimals,
  joinParagraphs,
  upperFirst
} from "../common/text/format.js";
import {
  formatBulletList,
  formatTerminalTable,
  formatTitledSection,
  preventLineBreaks,
  wrapText
} from "../common/text/terminal.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {FieldKey, ScenarioInput} from "../inputs/scenario/fields.js";
import {formatFlag} from "../inputs/scenario/flag-names.js";
import {serializeFieldValue} from "../inputs/scenario/link.js";
import {scheduleUpgradeStages} from "../model/rollout/upgrade-order.js";
import {formatJsonOutput} from "./environment.js";

const layoutNames = {
  single: "Single",
  sharded: "Sharded",
  multi: "Centralized",
  regional: "Regional",
  hierarchical: "Hierarchical"
} as const;

/** Formats the layout recommendation, the upgrade order and the cost of every layout, as JSON or a terminal report. */
export function formatLayoutsCommandOutput(input: ScenarioInput, catalog: Catalog, format: string | undefined): string {
  const options = planAllLayouts(input, catalog);
  const current = options.find(({isCurrent}) => isCurrent)?.plan;
  const advice = recommendLayout(input, catalog);
  const upgrades = current ? scheduleUpgradeStages(current, catalog) : [];
  const costs = buildLayoutCostTable(options, catalog);

  const layouts = options.map(({id, isCurrent, hypothetical, plan, losses}) => ({
    id,
    isCurrent,
    hypothetical,
    name: getLayoutNameAndDescription(plan, catalog).name,
    fault: explainWhyLayoutIsRuledOut(plan),
    managementClusters: plan.management.clusters,
    usdPerMonth: plan.cost?.month.plan ?? 0,
    apiServersLost: {
      managementCluster: countMaxClustersDown(losses, "management-cluster"),
      region: countMaxClustersDown(losses, "region")
    }
  }));
  if (format === "json") return formatJsonOutput({schema: "headroom.layouts/1", advice, upgrades, layouts, costs});

  const questions = advice.questions.map(({question, reason, answers}) => {
    const currentAnswers = answers.flatMap(({answer, instead}) => (instead ? [] : answer));
    const alternatives = answers.flatMap(({answer, instead}) =>
      instead ? wrapText(`Alternative: ${answer} (${formatAsFlags(instead.changes)}). ${instead.outcome}.`, "  - ") : []
    );
    return [wrapText(`${question} ${currentAnswers.join("; ")}.`), wrapText(reason, "  "), ...alternatives].join("\n");
  });
  const sites = advice.sites.map(({name, pull, reach}) =>
    formatTitledSection(
      name,
      formatBulletList([`Without a management cluster: ${pull}`, `With a management cluster: ${reach}`])
    )
  );

  const upgradeRows = upgrades.map(({who, managementClusters, from, days}) => [
    upperFirst(who),
    formatList(managementClusters),
    String(from),
    formatCount(days, "days")
  ]);

  const row = (name: string, cell: (layout: (typeof layouts)[number]) => string) => [name, ...layouts.map(cell)];
  const comparison = formatTerminalTable(
    row("METRIC", ({id, isCurrent}) => `${isCurrent ? "(this plan)\n" : ""}${layoutNames[id].toUpperCase()}`),
    [
      row("Management clusters", ({managementClusters}) => formatNumber(managementClusters)),
      "Workload clusters down:",
      row("Management cluster failure", ({apiServersLost}) => formatNumber(apiServersLost.managementCluster)),
      row("Region failure", ({apiServersLost}) => formatNumber(apiServersLost.region)),
      "Amortized monthly:",
      ...costs.map(({name, cells}) => [name, ...cells.map(({usd}) => `$${formatTwoDecimals(usd)}`)]),
      row("Total", ({usdPerMonth}) => `$${formatTwoDecimals(usdPerMonth)}`)
    ]
  );
  const notes = [
    ...(current ? [describeAmortizedVsPaidCost(current, catalog)] : []),
    ...layouts
      .filter(({fault, hypothetical}) => fault || hypothetical)
      .map(({id, fault}) => `${layoutNames[id]}: ${fault || "assumes a second region."}`)
  ];

  const text = joinParagraphs(
    wrapText(advice.sentence),
    ...sites,
    ...questions,
    advice.rule && wrapText(advice.rule),
    advice.fleetController && wrapText(advice.fleetController),
    formatTitledSection(
      "Upgrade order",
      formatTerminalTable(["STAGE", "MANAGEMENT CLUSTERS", "START DAY", "DURATION"], upgradeRows)
    ),
    formatTitledSection("Layout comparison", comparison),
    formatTitledSection("Notes", formatBulletList(notes.filter(Boolean)))
  );
  return `${text}\n`;
}

/** Formats scenario settings as shell-quoted CLI flags. It omits the layout and the management cluster count. */
function formatAsFlags({layout: _, managementClusters: __, ...changes}: ScenarioInput): string {
  const shellQuote = (text: string) => (/^[\w%:,.@/=+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
  return (Object.keys(changes) as FieldKey[])
    .map((key) => preventLineBreaks(formatFlag(key, shellQuote(serializeFieldValue(key, changes)))))
    .join(" ");
}
