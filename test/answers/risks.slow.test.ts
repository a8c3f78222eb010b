// Checks that a plan's biggest risk is in every file that has its price.

import {csvParse, sum} from "d3";
import {describe, expect, test} from "vitest";
import {listEndpointRows} from "../../src/lib/analyses/bom/endpoints.js";
import {countPrerequisite, listPrerequisites} from "../../src/lib/analyses/bom/prerequisites.js";
import {listStorageRows} from "../../src/lib/analyses/bom/storage.js";
import {buildDecisionMemo} from "../../src/lib/analyses/compare/memo.js";
import {findRemedy} from "../../src/lib/analyses/designs/options/rows.js";
import {buildOverviewPageGrowthForecast} from "../../src/lib/analyses/queries/overview.js";
import {buildPlanExcelFile} from "../../src/lib/outputs/excel-files.js";
import {buildDecisionMemoSpreadsheetRows} from "../../src/lib/outputs/memo.js";
import {formatSummary} from "../../src/lib/outputs/web-page/summary.js";
import {readExcelFile} from "../support/excel.js";
import {buildLayoutSheet, buildSheet, readSheetCsv, readSlide, sumCsvRows} from "../support/sheet.js";
import {type AgreementCase, referenceCases, riskyCases} from "./cases.js";
import {type OpenPlan, openPlan} from "./user.js";

function open(draw: () => AgreementCase): OpenPlan {
  const {input, today} = draw();
  return openPlan(input, today);
}

const writeMemo = ({bom, catalog, today}: OpenPlan) => buildDecisionMemo(bom(), catalog, today);

const toPlainText = (markup: string) => markup.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ");

async function drawSlide(plan: OpenPlan): Promise<string> {
  const [{defaults}, {risk}] = [await plan.ask("options", "short"), await plan.ask("caveats")];
  return readSlide(buildLayoutSheet(plan.input, defaults, plan.today), {risk: risk?.text ?? ""});
}

/** Returns the remedy that the Overview shows beside its headline risk. */
async function findHeadlineRemedy(plan: OpenPlan) {
  const risk = await plan.ask("headlineRisk");
  return risk && (risk.remedy ?? findRemedy(risk.id, (await plan.ask("options", "short")).rows, plan.catalog));
}

/** The telco on one management cluster. At NKP's limit of 1,200 clusters, each of its regions would get its own. */
function drawCentralizedTelco(): AgreementCase {
  const telco = referenceCases.telco();
  return {...telco, input: {...telco.input, overrides: {...telco.input.overrides, "limit/nkp-clusters": 3_000}}};
}

describe.each([
  ["telco", drawCentralizedTelco, "Losing Madrid leaves Milan unmanaged for 3 months."],
  ["SaaS company", riskyCases.saas, "Sydney is too far to manage from Frankfurt."],
  ["university", riskyCases.university, "Your hosts are full if their other load rises from 60% to"]
])("the biggest risk of the %s", (_, draw, title) => {
  const plan = open(draw);

  test("leads the Overview and its list of risks, with a remedy", async () => {
    const headline = await plan.ask("headlineRisk");
    expect(headline?.text).toContain(title);
    expect((await findHeadlineRemedy(plan))?.addedUsd).toBeGreaterThan(0);
    expect((await plan.ask("details")).risks[0]?.text).toBe(headline?.text);
  });

  test("leads the memo, however many options it compares", () => {
    const options = {Other: plan.change({horizon: 24}).input, Selected: plan.input};
    for (const extras of [{}, {sheet: buildSheet(options, plan.today, "Selected")}]) {
      const [, first] = buildDecisionMemoSpreadsheetRows(writeMemo(plan), extras);
      expect(first).toEqual(["Warning", expect.stringContaining(`Biggest risk: ${title}`)]);
    }
  });

  test("is on the slide, in the Excel file and on the saved page", async () => {
    const {risk} = await plan.ask("caveats");
    const forecast = buildOverviewPageGrowthForecast(plan.forecast());
    const {TCO = []} = await readExcelFile(await buildPlanExcelFile(plan.bom(), plan.forecast(), ""));
    const page = formatSummary("", {bomPlan: plan.bom(), catalog: plan.catalog, forecast, risk, today: plan.today});

    for (const text of [await drawSlide(plan), TCO.flat().join(" "), toPlainText(page)])
      expect(text).toMatch(new RegExp(`${title}.* (Remedy:|would avoid this wait) `));
  });
});

test.each(["example", "bank", "retailer", "mutual", "cloud", "startup"] as const)(
  "the %s has no biggest risk",
  async (name) => {
    const plan = open(referenceCases[name]);
    expect(await plan.ask("headlineRisk")).toBeNull();
    expect((await plan.ask("caveats")).risk).toBeUndefined();
    expect(writeMemo(plan).warnings).toEqual([]);
    expect((await plan.run("plan --format table")).output).not.toContain("Biggest risk");
  }
);

test("a chosen layout that the fleet outgrows is a headline risk", async () => {
  const plan = openPlan({clusters: 600, machines: 15_000, growthPercent: 40, layout: "single"}, "2026-12-30");
  expect(await plan.ask("headlineRisk")).toMatchObject({id: "outgrown"});
  expect(await findHeadlineRemedy(plan)).toMatchObject({changes: {layout: "auto"}});
});

test("hosts whose other load stays within the margin through the horizon are no risk", async () => {
  expect(await open(riskyCases.university).change({growthPercent: 0}).ask("headlineRisk")).toBeNull();
});

describe("the telco's slide", () => {
  const telco = open(referenceCases.telco);

  test("says what a region takes with it, and names no layout that it does not show", async () => {
    const slide = await drawSlide(telco);
    expect(slide).toContain("Metrics history is lost");
    expect(slide).not.toContain("Hierarchical");
  });

  test("says that it is without licenses until the last one is priced", async () => {
    const hypervisor = telco.change({prices: {"onprem/licence-usd-per-core": 400}});
    expect(await drawSlide(hypervisor)).toContain("Includes hypervisor licenses, excludes platform licenses");
    const licensed = await drawSlide(hypervisor.change({licences: {managementVcpu: 70}}));
    expect(licensed).toContain("Includes hypervisor and platform licenses");
    expect(licensed).not.toMatch(/excludes/i);
  });
});

test("the memo gives each growth case the payments of `headroom grow`", async () => {
  const saas = open(riskyCases.saas);
  const plans = [10, 40, 100].map((growthPercent) => saas.change({growthPercent}));
  const sheet = buildSheet(Object.fromEntries(plans.map(({input}, index) => [`Case ${index}`, input])), saas.today);
  const headings = readSheetCsv(sheet).flatMap(({Item}) => (Item?.startsWith("Cash") ? Item : []));
  const cash = sumCsvRows(sheet, /^Payments: Cash/);

  expect(headings).toEqual(["Cash, 2027", "Cash, 2028", "Cash, 2029"]);
  for (const [index, plan] of plans.entries()) {
    const {payments} = JSON.parse((await plan.run("grow --format json")).output);
    expect(cash[index]).toBe(Math.round(sum(payments, ({totalUsd}: {totalUsd: number}) => totalUsd)));
  }
});

describe("the CSV files", () => {
  const readTable = async (plan: OpenPlan, table: string) =>
    csvParse((await plan.run(`bom --format csv --table ${table}`)).output.slice(1));

  test.each(["bom", "purchases", "storage"])("end %s with the fleet that it is sized for", async (table) => {
    const rows = await readTable(open(riskyCases.university), table);
    expect(rows.columns.at(-1)).toBe("Sized for");
    // 35 clusters × 1.2.
    expect(new Set(rows.map((row) => row["Sized for"]))).toEqual(new Set(["42 clusters by January 2028"]));
  });

  test.each([
    [drawCentralizedTelco, /^\d+ new servers in Madrid \(\d+ cores/],
    [riskyCases.saas, /^AWS eu-central-1$/],
    [riskyCases.university, /^Existing hosts$/]
  ])("say what the node pools run on: %#", async (draw, expected) => {
    const pools = (await readTable(open(draw), "bom")).filter((row) => row["Total vCPU"]);
    expect(pools.length).toBeGreaterThan(0);
    for (const row of pools) expect(row["Runs on"]).toMatch(expected);
  });

  test("give the storage team the load that the page totals", async () => {
    const example = open(referenceCases.example);
    const rows = await readTable(example, "storage");
    const totals = listStorageRows(example.bom().ordered, example.catalog);
    const add = (heading: string) => sum(rows, (row) => Number(row[heading]));

    expect(add("Total peak read IOPS")).toBe(sum(totals, ({readIops}) => readIops));
    expect(add("Total peak write MB/s")).toBeCloseTo(
      sum(totals, ({writeMBps}) => writeMBps),
      1
    );
    expect(rows.find(({Type}) => Type === "Bucket")?.["Block size (kB)"]).toBe("16000");
  });
});

test("the Excel file's servers sheet lists a later order that is already due", async () => {
  const late = open(referenceCases.retailer).change({growthPercent: 80, leadMonths: 14});
  const {due} = (await late.ask("forecast")).firstOrder;
  const [sheet = []] = Object.values(await readExcelFile(await buildPlanExcelFile(late.bom(), late.forecast(), "")));
  const column = sheet[0]?.indexOf("Upfront (USD)") ?? -1;

  expect(due.length).toBeGreaterThan(0);
  expect(sheet.filter(([item]) => item === "Server for growth")).toHaveLength(due.length);
  expect(sheet.at(-1)?.[column]).toBeCloseTo(sum(due, ({upfront}) => upfront));
});

test("the BOM's prerequisites have every load balancer of the IOPS page", () => {
  const {bom, catalog} = open(referenceCases.example);
  const listed = listPrerequisites(bom().ordered).filter(({name}) => name.includes("load balancer"));
  const endpoints = listEndpointRows(bom().ordered, catalog).filter(({item}) => item === "load-balancer");
  // Each of three management clusters has one for its API server, for remote write and for queries.
  // The fleet cluster has one for its API server.
  expect([sum(listed, countPrerequisite), sum(endpoints, ({count}) => count)]).toEqual([10, 10]);
});
