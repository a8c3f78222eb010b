import {describe, expect, test} from "vitest";
import {countClustersWithinBudget} from "../../../../src/lib/analyses/designs/assessment/budget.js";
import {findForecastMisses} from "../../../../src/lib/analyses/designs/assessment/requirements.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {convertDollarAmountsInText} from "../../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getInputUnit} from "../../../../src/lib/inputs/scenario/input-units.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {commandLine, commandOutput} from "../../../support/cli-files.js";
import {searchDesigns} from "../../../support/designs.js";
import {aws} from "../../../support/priced.js";

const TODAY = "2026-12-31";
// A steady fleet on demand pays the same every month, from January 2027.
const fleet: ScenarioInput = {clusters: 100, provider: "aws", growthPercent: 0};
const flags = `--clusters 100 --provider aws --growth-percent 0 --today ${TODAY}`;
const monthly = forecastGrowth(fleet, aws, TODAY).money?.eachMonth ?? Number.NaN;
const tco = Math.round(36 * monthly);

const findMisses = (changes: ScenarioInput) => findForecastMisses(forecastGrowth({...fleet, ...changes}, aws, TODAY));
const countCovered = (changes: ScenarioInput) =>
  countClustersWithinBudget(completeScenario({...fleet, ...changes}, aws), aws, TODAY) ?? Number.NaN;

describe.each([0.79, 0.92, 150])("at an exchange rate of %d", (rate) => {
  test.each([
    ["totalBudget", 36],
    ["budget", 1]
  ])("%s is exceeded by the difference of the amounts shown", (key, months) => {
    const currency = {code: "GBP", rate};
    const shown = Math.round(months * monthly * rate);
    for (const excess of [100, 101, 102, 103, 104]) {
      const budget = getInputUnit("USD", currency).toStored(shown - excess);
      const [miss] = findMisses({[key]: budget, currency: {GBP: rate}});
      const amounts = convertDollarAmountsInText(miss?.message ?? "", currency).match(/(?<=£)[\d,]+/g) ?? [];
      expect(amounts.slice(0, 2).map((text) => Number(text.replaceAll(",", "")))).toEqual([shown - excess, excess]);
    }
  });
});

describe("a total budget", () => {
  test("is met by the TCO as it is shown", () => {
    expect(findMisses({totalBudget: tco})).toEqual([]);
    expect(findMisses({totalBudget: tco - 1})).toMatchObject([{requirement: "totalBudget", needed: tco}]);
  });

  test.each([0.31, 0.79, 0.92, 150])("is met by the TCO as it is shown at an exchange rate of %d", (rate) => {
    const typed = Math.round(36 * monthly * rate);
    const totalBudget = getInputUnit("USD", {code: "XXX", rate}).toStored(typed);
    expect(findMisses({totalBudget, currency: {XXX: rate}})).toEqual([]);
  });

  test("names the month in which it runs out", () => {
    const [miss] = findMisses({totalBudget: Math.round(14.5 * monthly)});
    expect(miss).toMatchObject({month: 14, date: "2028-03-01", message: expect.stringContaining("March 2028")});
  });

  test("follows the horizon", () => {
    expect(findMisses({totalBudget: tco, horizon: 48})).toMatchObject([{needed: Math.round(48 * monthly)}]);
  });

  test("covers as many clusters as the same budget per month, and the lower of the two decides", () => {
    const covered = countCovered({budget: 2 * monthly});
    expect(countCovered({totalBudget: 72 * monthly})).toBe(covered);
    expect(countCovered({budget: 2 * monthly, totalBudget: 720 * monthly})).toBe(covered);
    expect(countCovered({budget: 20 * monthly, totalBudget: 72 * monthly})).toBe(covered);
  });

  test("is raised to an amount that a design meets", () => {
    const {relaxations} = searchDesigns({...fleet, totalBudget: 1_000}, aws, TODAY);
    expect(relaxations.map(({requirement}) => requirement)).toEqual(["totalBudget"]);
    expect(findMisses(relaxations[0]?.changes ?? {totalBudget: 1_000})).toEqual([]);
  });

  test.each(["plan", "grow", "compare a.json a.json"])("fails headroom %s", async (command) => {
    const check = async (usd: number) =>
      (await commandLine(`${command} ${flags} --total-budget ${usd} --fail-on requirements`, {"a.json": "{}"})).over;
    expect(await check(tco)).toBe("");
    expect(await check(tco - 100)).toMatch(/total-budget: exceeds the total budget of \$[\d,]+ by \$100/);
  });

  test("has its largest fleet in headroom designs", async () => {
    const report = JSON.parse(await commandOutput(`designs ${flags} --total-budget ${2 * tco} --format json`));
    expect(report.clustersWithinBudget).toBe(countCovered({totalBudget: 2 * tco}));
  });
});
