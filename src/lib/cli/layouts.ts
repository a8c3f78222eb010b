// Formats the output of `headroom layouts`.

import type {Catalog} from "../catalog/tables.js";
import {mostDown} from "../failure/messages.js";
import {adviceFor} from "../layout/advice.js";
import {costDifferences, layoutWords, spreadWords} from "../layout/compare.js";
import {layoutsOf, rejectionReason} from "../layout/layouts.js";
import {upgradeOrder} from "../rollout/upgrade-order.js";
import type {FieldKey, ScenarioInput} from "../scenario/fields.js";
import {formatFlag} from "../scenario/flag-names.js";
import {fieldText} from "../scenario/link.js";
import {formatCents, formatCount, formatList, formatNumber, paragraphs, upperFirst} from "../text/format.js";
import {bulletList, formatTable, keepTogether, section, wrap} from "../text/terminal.js";
import {json} from "./files.js";

const layoutNames = {
  single: "Single",
  sharded: "Sharded",
  multi: "Centralized",
  regional: "Regional",
  hierarchical: "Hierarchical"
} as const;

/** Formats the layout recommendation, the upgrade order and the cost of every layout, as JSON or a terminal report. */
export function layoutsOutput(input: ScenarioInput, catalog: Catalog, format: string | undefined): string {
  const options = layoutsOf(input, catalog);
  const current = options.find(({isCurrent}) => isCurrent)?.plan;
  const advice = adviceFor(input, catalog);
  const upgrades = current ? upgradeOrder(current, catalog) : [];
  const costs = costDifferences(options, catalog);

  const layouts = options.map(({id, isCurrent, hypothetical, plan, losses}) => ({
    id,
    isCurrent,
    hypothetical,
    name: layoutWords(plan, catalog).name,
    fault: rejectionReason(plan),
    managementClusters: plan.management.clusters,
    usdPerMonth: plan.cost?.month.plan ?? 0,
    apiServersLost: {
      managementCluster: mostDown(losses, "management-cluster"),
      region: mostDown(losses, "region")
    }
  }));
  if (format === "json") return json({schema: "headroom.layouts/1", advice, upgrades, layouts, costs});

  const questions = advice.questions.map(({question, reason, answers}) => {
    const currentAnswers = answers.flatMap(({answer, instead}) => (instead ? [] : answer));
    const alternatives = answers.flatMap(({answer, instead}) =>
      instead ? wrap(`Alternative: ${answer} (${formatAsFlags(instead.changes)}). ${instead.outcome}.`, "  - ") : []
    );
    return [wrap(`${question} ${currentAnswers.join("; ")}.`), wrap(reason, "  "), ...alternatives].join("\n");
  });
  const sites = advice.sites.map(({name, pull, reach}) =>
    section(name, bulletList([`Without a management cluster: ${pull}`, `With a management cluster: ${reach}`]))
  );

  const upgradeRows = upgrades.map(({who, managementClusters, from, days}) => [
    upperFirst(who),
    formatList(managementClusters),
    String(from),
    formatCount(days, "days")
  ]);

  const row = (name: string, cell: (layout: (typeof layouts)[number]) => string) => [name, ...layouts.map(cell)];
  const comparison = formatTable(
    row("METRIC", ({id, isCurrent}) => `${isCurrent ? "(this plan)\n" : ""}${layoutNames[id].toUpperCase()}`),
    [
      row("Management clusters", ({managementClusters}) => formatNumber(managementClusters)),
      "Blast radius (workload control planes lost):",
      row("Management cluster failure", ({apiServersLost}) => formatNumber(apiServersLost.managementCluster)),
      row("Region failure", ({apiServersLost}) => formatNumber(apiServersLost.region)),
      "Amortized monthly:",
      ...costs.map(({name, cells}) => [name, ...cells.map(({usd}) => `$${formatCents(usd)}`)]),
      row("Total", ({usdPerMonth}) => `$${formatCents(usdPerMonth)}`)
    ]
  );
  const notes = [
    ...(current ? [spreadWords(current, catalog)] : []),
    ...layouts
      .filter(({fault, hypothetical}) => fault || hypothetical)
      .map(({id, fault}) => `${layoutNames[id]}: ${fault || "assumes a second region."}`)
  ];

  const text = paragraphs(
    wrap(advice.sentence),
    ...sites,
    ...questions,
    advice.rule && wrap(advice.rule),
    advice.fleetController && wrap(advice.fleetController),
    section("Upgrade order", formatTable(["STAGE", "MANAGEMENT CLUSTERS", "START DAY", "DURATION"], upgradeRows)),
    section("Layout comparison", comparison),
    section("Notes", bulletList(notes.filter(Boolean)))
  );
  return `${text}\n`;
}

/** Formats changed settings as shell-quoted flags, except for the layout and the management cluster count. */
function formatAsFlags({layout: _, managementClusters: __, ...changes}: ScenarioInput): string {
  const shellQuote = (text: string) => (/^[\w%:,.@/=+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
  return (Object.keys(changes) as FieldKey[])
    .map((key) => keepTogether(formatFlag(key, shellQuote(fieldText(key, changes)))))
    .join(" ");
}
