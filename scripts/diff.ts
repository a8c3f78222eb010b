// `npm run diff -- --against COMMIT` shows how the working tree moves the results of about 300 scenarios.
// With `--exact`, it compares the JSON and CSV output byte for byte and the Excel files cell by cell,
// and fails on any difference.

import {parseArgs} from "node:util";
import {resolveCommit} from "./checkout.js";
import {formatExactDifferences, formatLargestMoves, isFailure} from "./diff/report.js";
import {collectResults} from "./diff/results.js";
import {generateScenarios} from "./diff/scenarios.js";

const FORECAST = "grow --format json";

const exportCommands = [
  "plan --format json",
  ...["bom", "purchases", "storage", "network"].map((table) => `bom --table ${table} --format csv`),
  ...["months", "schedule", "payments"].map((rows) => `grow --rows ${rows}`),
  "excel"
];

/** Each of these takes as long as all of the exports together, so the scenarios take turns with them. */
const slowCommands = [
  "designs --format json",
  "designs --format csv",
  "layouts --format json",
  "compare --format json",
  "compare --format csv",
  "risk --format json --draws 100",
  "risk --rows results --draws 100",
  "grow --format json --draws 100"
];

const {values} = parseArgs({
  options: {against: {type: "string", default: "HEAD"}, exact: {type: "boolean", default: false}}
});
const commit = resolveCommit(values.against);

const runs = generateScenarios().flatMap((scenario, index) => {
  const more = values.exact ? [...exportCommands, slowCommands[index % slowCommands.length] as string] : [];
  return [FORECAST, ...more].map((command) => ({number: index + 1, job: {command, scenario}}));
});
const jobs = runs.map(({job}) => job);
const before = await collectResults(jobs, commit);
const after = await collectResults(jobs);
const comparisons = runs.map(({number, job}, index) => ({
  ...job,
  number,
  before: before[index] ?? "",
  after: after[index] ?? ""
}));

console.log(formatLargestMoves(comparisons.filter(({command}) => command === FORECAST)));
if (values.exact) console.log(`\n${formatExactDifferences(comparisons)}`);
if (comparisons.some((comparison) => isFailure(comparison, values.exact))) process.exitCode = 1;
