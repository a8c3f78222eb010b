// Calculates the figures and samples in the README and the manual. `npm run baseline` rewrites them.

import {readFileSync} from "node:fs";
import {csvParse, sum} from "d3";
import {describe, expect, test} from "vitest";
import {compare} from "../../src/evidence/compare.js";
import {summarizePredictionAccuracy} from "../../src/lib/analyses/compare/evidence.js";
import {createFleet} from "../../src/lib/analyses/designs/candidates/settings.js";
import {listOptions} from "../../src/lib/analyses/designs/options/list.js";
import {runSteps} from "../../src/lib/analyses/designs/steps.js";
import {explain} from "../../src/lib/analyses/explain/explain.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {buildOrderTable} from "../../src/lib/analyses/growth/orders/table.js";
import {memoize} from "../../src/lib/common/engine/memoize.js";
import type {Explanation} from "../../src/lib/common/engine/value.js";
import {formatNumber, formatUsd} from "../../src/lib/common/text/format.js";
import {parseScenarioFile} from "../../src/lib/inputs/scenario/file.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {openPlan} from "../answers/user.js";
import {commandLine} from "../support/cli-files.js";
import {catalog, reference} from "../support/library.js";
import {aws, onprem} from "../support/priced.js";
import {type Edit, expectInSync, replaceFigures, replaceRow} from "./page.js";

const TODAY = "2026-12-31";
const files = {"examples/fleet.csv": readFileSync("examples/fleet.csv", "utf8")};

const guideFleet = "plan --classes examples/fleet.csv --provider vsphere --hosts new";
const withEvent = `${guideFleet} --growth-events 2028-07:120`;
const withFailover = `${withEvent} --rto-minutes 60 --layout regional --survive region`;
const firstOrder = "plan --clusters 300";
const edgeFleet = "plan --clusters 3000 --machines 9000";

const run = memoize(async (command: string): Promise<string> => {
  const {output, said} = await commandLine(`${command} --today ${TODAY}`, files);
  if (!command.includes("examples/")) expect(said, command).toEqual([]);
  return output;
});

/** Quotes the figures that a pattern captures in a command's output. The wording has a # for each of them. */
const quote =
  (command: string, pattern: RegExp, wording: string): Edit =>
  async (text) => {
    const output = (await run(`${command} --format table`)).replace(/\s+/g, " ");
    expect(output).toMatch(pattern);
    return replaceFigures(text, wording, pattern.exec(output)?.slice(1) ?? []);
  };

/** Quotes the part of each command's output that a pattern matches, in the text block that follows the command. */
const quoteSamples =
  (program: string, part: RegExp): Edit =>
  async (text) => {
    const samples = [...text.matchAll(new RegExp(`^(${program} (.+)\n\`{3}\n\n\`{3}text\n)[^\`]+`, "gm"))];
    expect(samples).toHaveLength(text.match(new RegExp(`^${program} `, "gm"))?.length ?? Number.NaN);

    let edited = text;
    for (const [sample, start, command = ""] of samples) {
      const [lines = expect.unreachable(command)] = part.exec(await run(command)) ?? [];
      edited = edited.replace(sample, () => `${start}${lines}`);
    }
    return edited;
  };

/** Quotes the VMs, vCPU and monthly cost of a BOM. */
const quoteTotals =
  (command: string, wording: string): Edit =>
  async (text) => {
    const rows = csvParse(await run(`${command} --format csv`));
    const totals = ["Quantity", "Total vCPU", "Monthly (USD)"].map((column) => sum(rows, (row) => Number(row[column])));
    const [vms = 0, vcpu = 0, usd = 0] = totals.map(Math.round);
    return replaceFigures(text, wording, [formatNumber(vms), formatNumber(vcpu), formatUsd(usd)]);
  };

const quoteTypicalErrors: Edit = (text) => {
  const summary = summarizePredictionAccuracy(compare(catalog, reference), catalog);
  const [ours = "", theirs = ""] = summary.match(/[\d.]+%/g) ?? [];
  const withOurs = replaceFigures(text, "median error is # on our benchmarks", [ours]);
  return replaceFigures(withOurs, "# on third-party measurements", [theirs]);
};

/** Returns the calculation behind a number. For the largest of several requirements, it is that of the largest. */
function formatCalculation({formula = "", substituted = "", value, terms = []}: Explanation): string {
  const largest = terms.find((term) => formula.startsWith("max(") && term.value === value && term.substituted);
  return largest?.substituted ?? substituted;
}

/** Fills in each row that ends in a path. The result keeps its decimals, and an empty calculation stays empty. */
const quoteWorkedExample: Edit = (text) => {
  const planned = withoutOrder(plan({clusters: 300, machines: 6_000, priceBook: "aws", sizedFor: "today"}, aws));
  const row = /\|([^|\n]*)\| (\$?)[\d,]+(?:\.(\d+))?([ \w]* \| `(.+)` \|)$/gm;
  expect(text.match(row)).toHaveLength(text.match(/` \|$/gm)?.length ?? Number.NaN);

  return text.replace(row, (_, calculation: string, symbol: string, decimals = "", end: string, path: string) => {
    const explanation = explain(planned, aws, path);
    const digits = {minimumFractionDigits: decimals.length, maximumFractionDigits: decimals.length};
    const result = explanation.value.toLocaleString("en-US", digits);
    return `| ${calculation.trim() && `${formatCalculation(explanation)} `}| ${symbol}${result}${end}`;
  });
};

const quoteForecast: Edit = (text) => {
  const forecast = forecastGrowth({clusters: 300, growthPercent: 20}, onprem, TODAY);
  const {periods} = buildOrderTable(forecast);
  const rows = {
    VMs: forecast.periods.map(({plan}) => plan.provisioned?.totals.instances.plan ?? 0),
    "Monthly (OpEx)": periods.map(({monthly}) => `$${monthly.toFixed(2)}`),
    "Depreciation per month": periods.map(({depreciation}) => `$${depreciation.toFixed(2)}`),
    "12 months of both": periods.map(({cost}) => formatUsd(Math.round(cost)))
  };
  const table = Object.entries(rows).reduce((edited, [label, cells]) => replaceRow(edited, label, cells), text);
  return replaceFigures(table, "the sum of the last row, #.", [formatUsd(Math.round(forecast.money?.tco ?? 0))]);
};

/** Fills in each row that ends in a JSON field from that field. */
const quoteCostFields: Edit = async (text) => {
  const {summary} = JSON.parse(await run(`${withFailover} --format json`));
  const row = /\| \$[\d,]+ (\|.*\| `summary\.(\w+)` \|)$/gm;
  expect(text.match(row)).toHaveLength(4);
  return text.replace(row, (_, rest: string, field: string) => `| ${formatUsd(Math.round(summary[field]))} ${rest}`);
};

const edits: Readonly<Record<string, readonly Edit[]>> = {
  "README.md": [
    quoteSamples("npm run --silent headroom --", /^Bill of materials.*?\n(?=\n)/ms),
    quoteTotals("bom examples/fleet.csv", "The BOM has # VMs with # vCPU, and costs #/month to run on existing hosts"),
    quoteTotals("bom --scale-tier xl --platform argo-cd", "The BOM has # VMs with # vCPU, and costs #/month to run."),
    quoteTypicalErrors
  ],
  "docs/overrides.md": [quoteSamples("headroom", /^ +RAM .*?\n(?=\n)|^VMs per[^\n]*\n/ms)],
  "docs/user-guide.md": [
    quote(guideFleet, /need 1 management cluster.* (\$\S+) Purchase of 4 /, "on four servers, which cost #."),
    quote(guideFleet, /growth to (\d+) clusters/, "), to # clusters"),
    quote(withEvent, /(\$\S+) Purchase of 4 /, "more memory and cost #."),
    quote(withFailover, /(\$\S+) Purchase of 8 /, "eight servers, which cost #."),
    quote(withFailover, /3-year TCO (\S+)/, "3-year TCO of # ")
  ],
  "docs/cost.md": [
    quoteCostFields,
    quote(withFailover, /P90 budget: (\S+)\./, "| P90 budget | # |"),
    quote(`${firstOrder} --provider aws`, /\(OpEx\) (\S+)/, "#/month in the default region"),
    quote(`${firstOrder} --provider aws --regions London`, /\(OpEx\) (\S+)/, "#/month with `--regions London`"),
    quote(`${firstOrder} --hosts new`, /3-year TCO (\S+)/, "raises the TCO from # to"),
    quote(`${firstOrder} --hosts new --prices onprem/license-usd-per-core:350`, /3-year TCO (\S+)/, " to #.\n"),
    quote(
      firstOrder,
      /Order (\d+) VMs now, and (\d+) more by (\w+ \d+)/,
      "needs # VMs now and # more a year later. The lead time is three months, so the second order is due in #"
    )
  ],
  "docs/concepts.md": [
    quote(firstOrder, /Control plane (\d) × .*? workers (\d+) × /, "# control plane nodes and # platform workers")
  ],
  "docs/designs.md": [
    quote(
      `${withEvent.replace("plan", "layouts")} --rto-minutes 60`,
      /with failover \S+ unmanaged.*? in (\d+) min/,
      "take over in # minutes"
    ),
    quote("plan --clusters 1200", /need (\d) management/, "the plan starts with #."),
    quote(`${firstOrder} --regions us,eu --layout regional`, /workers (\d+) × /, "two regions has # workers."),
    quote(`${firstOrder} --regions us,eu --survive region`, /workers (\d+) × /, "it has #, so that")
  ],
  "docs/hardware.md": [
    quote(
      `${firstOrder} --pool platform=4:8x32`,
      /needs (\S+) vCPU with headroom, and has (\d+)/,
      "needs # vCPU, and has only #."
    ),
    quote(
      `${firstOrder} --hosts new`,
      /4 × (\d+) cores, (\d+) GiB RAM, (\S+) TB SSD .*?(\S+) upfront/,
      "four servers with # cores, # GiB of RAM and # TB of SSD, for #."
    ),
    quote(`${firstOrder} --hosts new`, /GiB RAM, (\S+) TB SSD .*?(\S+) TB usable/, "(# − 0.6) / 2 × 70% = # TB")
  ],
  "docs/model.md": [
    quoteWorkedExample,
    quoteForecast,
    quote(`${edgeFleet} --set rule/node-pods=110`, /workers (\d+) × /, "reduces the workers from # to"),
    quote(edgeFleet, /workers (\d+) × /, " to #. See"),
    quote(`${firstOrder} --sized-for today`, /Required today \d+ (\d+)/, "needs # vCPU today"),
    quote(
      firstOrder,
      /growth to (\d+) .* First order \d+ (\d+)/,
      "reaches # clusters within a year, and then needs # vCPU"
    ),
    quote(firstOrder, /Capacity: (\d+) clusters/, "capacity of # clusters")
  ],
  "docs/contributing/sizing-rules.md": [
    quote("plan --clusters 5000 --regions 3 --basis guide", /recommends (\d+)/, "three regions get # management")
  ],
  "docs/storage-and-network.md": [
    quote(
      "bom --clusters 300 --table storage",
      /Details:.* Control plane (\S+) \d+ \d+ (\d+)/,
      "# write IOPS with a p99 latency of at most # ms"
    ),
    quote("plan --scale-tier xl", /Object storage (\S+) TB/, "then stores # TB"),
    quote("plan --scale-tier xl --tiered-retention false", /Object storage (\S+) TB/, "same preset stores # TB")
  ]
};

describe("the figures", () => {
  test.each(Object.entries(edits))("in %s are in sync with the model", expectInSync);
});

test("the user guide's steps lead to the layout whose figures it quotes", async () => {
  const {saved: _, ...input} = parseScenarioFile(await run(`${guideFleet} --format scenario`), catalog).input;
  const [, added] = /enter (\d+) clusters in July 2028/.exec(readFileSync("docs/user-guide.md", "utf8")) ?? [];
  const grown = openPlan(input, TODAY).change({growthEvents: [`2028-07:${added}`], rtoMinutes: 60});

  const {rows} = runSteps(listOptions(createFleet(grown.input, grown.catalog, TODAY)));
  const eligible = rows.filter((row) => row.meetsRequirements);
  expect(eligible.map(({name}) => name)).toEqual(["Regional with failover"]);

  const {summary} = JSON.parse(await run(`${withFailover} --format json`));
  expect(grown.change(eligible[0]?.changes ?? {}).forecast().money?.tco).toBeCloseTo(summary.tcoUsd, 1);
});
