// Stores the scenarios of `npm run diff` in every way, and checks that each opens as the same plan.

import {describe, expect, test} from "vitest";
import {generateScenarios} from "../scripts/diff/scenarios.js";
import {isFirstOrderLineId} from "../src/lib/analyses/bom/bom.js";
import {approvePlan} from "../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../src/lib/analyses/growth/forecast.js";
import {withPriceBooks} from "../src/lib/inputs/catalog/catalog-prices.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile} from "../src/lib/inputs/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../src/lib/inputs/scenario/link.js";
import {completeScenario, resolvePriceBookIds} from "../src/lib/inputs/scenario/scenario.js";
import {prepareScenario} from "../src/lib/model/plan/prepare.js";
import {formatFleetCsv} from "../src/lib/outputs/tables/fleet.js";
import {bom, parseFleet, parseScenario, plan, regions} from "../src/library.js";
import {commandLine} from "./support/cli-files.js";
import {catalog, priceBook} from "./support/library.js";
import {sampleCases} from "./support/tries.js";

const options = {today: "2027-01-04"};
const throughJson = (value: unknown) => JSON.parse(JSON.stringify(value));

function summarize(scenario: ScenarioInput) {
  return {
    bom: bom(scenario, options),
    hubs: regions(scenario, options).map(({name, managedFrom}) => [name, managedFrom]),
    tco: plan(scenario, options).summary.tcoUsd
  };
}

/** Exports a fleet, and imports it into a plan that has only the other settings. */
function reimport(scenario: ScenarioInput): ScenarioInput {
  const {clusters, machines, controlPlaneMachines, regions, regionLocations, regionProviders, ...settings} = scenario;
  // A residency group must name regions, so that plan keeps them, but not their shares.
  const names = scenario.residency && {regions: regions?.map(({name}) => ({name, share: 1 / regions.length}))};
  const file = formatFleetCsv(completeScenario(scenario, catalog));
  return parseFleet(file, {scenario: {...settings, ...names} as ScenarioInput}).scenario;
}

describe.each(sampleCases(generateScenarios(), 80).map((scenario) => [JSON.stringify(scenario), scenario] as const))(
  "%s",
  (_, scenario) => {
    test("is the same plan as a link, a file, a plan's scenario or an exported fleet", () => {
      const expected = summarize(scenario);
      const planned = throughJson(plan(scenario, options).scenario);
      const stored = {
        link: parseScenarioQuery(formatScenarioQuery(scenario, catalog), catalog).input,
        file: parseScenario(formatScenarioFile(scenario)),
        planned,
        parsed: throughJson(parseScenario(planned)),
        exported: reimport(scenario)
      };
      for (const [way, opened] of Object.entries(stored)) expect(summarize(opened), way).toEqual(expected);
    });

    test("is the same plan once it is approved", async () => {
      const books = await Promise.all(resolvePriceBookIds(scenario).map(priceBook));
      const settings = {...scenario, sizedFor: "first-order"} as const;
      const prepared = prepareScenario(settings, withPriceBooks(catalog, books), options.today);
      const approval = approvePlan(forecastGrowth(prepared.input, prepared.catalog, options.today));
      const approved = parseScenario(formatScenarioFile({...settings, ...approval}));
      const [before, after] = [summarize(settings), summarize(approved)];

      // An approval moves the first order's payment to a row of its own. Usage is scaled from amounts in cents.
      const listRows = (rows: typeof before.bom) => rows.filter(({id}) => !isFirstOrderLineId(id));
      const closeTo = (usd: number) => expect.closeTo(usd, 1);
      expect({...after, bom: listRows(after.bom)}).toEqual({
        ...before,
        tco: expect.closeTo(before.tco ?? 0, 0),
        bom: listRows(before.bom).map((row) => ({
          ...row,
          monthlyUsd: closeTo(row.monthlyUsd),
          amortizedMonthlyUsd: closeTo(row.amortizedMonthlyUsd)
        }))
      });
    });

    test("fits the hardware of its own approval", async () => {
      const texts = {"plan.json": JSON.stringify(plan(scenario, options))};
      const {over = ""} = await commandLine(
        "plan --approved plan.json --fail-on hard --format scenario",
        texts,
        options
      );
      expect(over).not.toContain("approved:");
    });
  }
);
