// Renders the text that only the pages show, for comparison with a committed baseline.

import {stringify} from "yaml";
import {operationsPage} from "../src/lib/catalog/load.js";
import type {priceBooks} from "../src/lib/catalog/price-books.js";
import {layoutsToDecide} from "../src/lib/compare/compare.js";
import {tallySentence} from "../src/lib/compare/evidence.js";
import {memo, recommendation} from "../src/lib/compare/memo.js";
import {costRows, costSheet} from "../src/lib/export/cost.js";
import {sheetCsv} from "../src/lib/export/sheet.js";
import {failureOf} from "../src/lib/failure/failure.js";
import {shortFailure, survivedSentence} from "../src/lib/failure/messages.js";
import {presentSentence} from "../src/lib/layout/compare.js";
import {layoutsOf} from "../src/lib/layout/layouts.js";
import {stepLists} from "../src/lib/operations/checklists/checklists.js";
import {providerChecks} from "../src/lib/operations/checklists/provider-checks.js";
import {capacityReached, outgrownName} from "../src/lib/plan/capacity.js";
import {costHeadline, headline} from "../src/lib/plan/headline.js";
import {plan} from "../src/lib/plan/plan.js";
import {layoutsAhead} from "../src/lib/queries/layout-forecast.js";
import {rolloutHeadline} from "../src/lib/rollout/headline.js";
import {rollout} from "../src/lib/rollout/rollout.js";
import type {ScenarioInput} from "../src/lib/scenario/fields.js";
import {booksCompared, commitmentsOf} from "../src/lib/whatif/alternatives.js";
import {beyondMeasured, workload, workloadHeadline} from "../src/lib/workload/workload.js";
import {catalog, library, operations, reference} from "./library.js";
import {compare} from "./measurements/compare.js";
import {plainText} from "./plain-text.js";
import {catalogs} from "./priced.js";

const regions = ["us-east-1", "eu-west-1"].map((name) => ({name, share: 0.5}));
const fleets: Readonly<Record<string, ScenarioInput & {readonly priceBook: (typeof priceBooks)[number]}>> = {
  "60 clusters on own hosts": {clusters: 60, priceBook: "onprem", prices: {"onprem/server-usd": 30_000}},
  "700 clusters in two regions of AWS": {clusters: 700, provider: "aws", priceBook: "aws", regions, layout: "regional"},
  "150 hosted control planes": {
    clusters: 150,
    machines: 900,
    controlPlaneMachines: 0,
    hostedControlPlanes: "hypershift",
    provider: "azure",
    priceBook: "azure"
  }
};

/** Returns the page text of three sample fleets as YAML, covering what no CLI command prints. */
export function answers(): string {
  const fleetAnswers = Object.entries(fleets).map(([name, input]) => [
    name,
    renderFleet(input, catalogs[input.priceBook])
  ]);
  const measured = tallySentence(compare(catalog, reference), catalog);
  return stringify({...Object.fromEntries(fleetAnswers), measured}, (_, value) => roundNumber(value), {lineWidth: 0});
}

const roundNumber = (value: unknown) => (typeof value === "number" ? Number(value.toPrecision(5)) : value);
const toJsonLine = (row: unknown) => JSON.stringify(row, (_, value) => roundNumber(value));

const listStepTexts = (list: ReturnType<typeof stepLists>[number] | undefined) =>
  list?.groups.flatMap(({steps}) => steps.map(({text}) => plainText(text)));

function renderFleet(input: ScenarioInput, priced: typeof catalog) {
  const planned = plan(input, priced);
  const failure = failureOf(planned, priced);
  const layouts = layoutsOf(input, priced);
  const present = layouts.find(({isCurrent}) => isCurrent)?.losses ?? [];
  const letters = "abcdef";
  const options = layoutsToDecide(input, priced).map((each, index) => ({
    letter: letters[index] ?? "",
    name: "",
    plan: plan(each, priced),
    catalog: priced
  }));
  const decided = memo(options, priced, new Date("2026-11-22"));
  const [steps, checks] = stepLists(planned, operations, priced);
  const today = workload(planned, {}, {catalog, reference});
  return {
    plan: [headline(planned, priced), costHeadline(planned, priced)],
    cost: sheetCsv(costSheet(planned, priced), costRows(planned, priced)).replace("\ufeff", "").trimEnd().split("\r\n"),
    memo: {
      ...decided,
      options: decided.options.map(({plan: _plan, catalog: _catalog, years: _years, ...summary}) => summary),
      dataVersion: undefined,
      recommendation: recommendation(decided.options, decided.fleet, priced)
    },
    failure: [survivedSentence(failure, priced), ...failure.rows.map((row) => shortFailure(row, priced))],
    layouts: [presentSentence(planned, present, priced), layoutsAhead(input, priced, "2026-11-22").sentence],
    rollout: rolloutHeadline(planned, rollout(planned, priced), priced),
    steps: listStepTexts(steps),
    checks: listStepTexts(checks),
    limits: providerChecks(planned, operationsPage(library), priced).map(
      ({limit, capacity, demand, status}) => `${status}: ${limit}, ${capacity}, ${roundNumber(demand?.value)}`
    ),
    books: booksCompared(input, catalogs).map(toJsonLine),
    commitments: commitmentsOf(input, priced).map(toJsonLine),
    next: outgrownName(capacityReached(planned), planned),
    workload: workloadHeadline(today, beyondMeasured(today, {catalog, reference}), catalog)
  };
}
