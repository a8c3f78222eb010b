// Checks what the sheet, the memo and the Overview say about the options of one fleet in three distant regions.

import {describe, expect, test} from "vitest";
import {identifyDecision, isDecisionFor} from "../../src/lib/analyses/compare/document.js";
import {buildDecisionMemo} from "../../src/lib/analyses/compare/memo.js";
import {findForecastMisses} from "../../src/lib/analyses/designs/assessment/requirements.js";
import {findRemedy} from "../../src/lib/analyses/designs/options/rows.js";
import {formatUsd} from "../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../src/lib/inputs/scenario/parse.js";
import {describeClusterCountReason} from "../../src/lib/notices/summary.js";
import {describeAlternative} from "../../src/lib/outputs/memo.js";
import {renderSheetSlide} from "../../src/lib/outputs/sheet/slide.js";
import {formatOptionsSection} from "../../src/lib/outputs/web-page/options.js";
import {inCities} from "../support/places.js";
import {buildSheet, getCells, getValues, readSheetCsv} from "../support/sheet.js";
import {xlOnNkp} from "../support/xl.js";
import {type OpenPlan, openPlan} from "./user.js";

const TODAY = "2027-01-06";

const fleet = openPlan({clusters: 150, sizedFor: "first-order", ...inCities(["Toronto", "London", "Sydney"])}, TODAY);
const twoHubs = fleet.change({layout: "regional", managementRegions: 2});
const failover = twoHubs.change({survive: "region"});
const shared = fleet.change({layout: "regional", survive: "region", placement: "balanced"});

const getTco = ({forecast}: OpenPlan): number => Math.round(forecast().money?.tco ?? Number.NaN);
const writeMemo = ({bom, catalog}: OpenPlan) => buildDecisionMemo(bom(), catalog, TODAY);

describe("an RTO of 60 minutes", () => {
  const required = fleet.change({rtoMinutes: 60});

  test("is met by shared failover, although its takeover is as slow as that of two hubs", async () => {
    const {rows} = await required.change({totalBudget: getTco(shared)}).ask("options", "short");
    const best = rows.find(({isRecommended}) => isRecommended);
    expect(best?.name).toBe("Regional with shared failover");
    expect(Math.round(Number(best?.offer.design.tco))).toBe(getTco(shared));
  });

  test("keeps a near miss visible if the budget rules that out, with the lowest RTO that admits it", async () => {
    const {defaults, advice} = await required.change({totalBudget: getTco(shared) - 1_000}).ask("options", "short");
    const relaxation = advice?.relaxations.find(({requirement}) => requirement === "rtoMinutes");
    const minutes = Number(relaxation?.changes.rtoMinutes);
    const countMisses = (rtoMinutes: number) => findForecastMisses(failover.change({rtoMinutes}).forecast()).length;

    expect(defaults.map(({name}) => name)).toContain("2 hubs with failover");
    expect(relaxation).toMatchObject({design: "2 hubs with failover", label: `Allow an RTO of ${minutes} min`});
    expect([minutes - 1, minutes].map(countMisses)).toEqual([1, 0]);
  });

  test("is missed for the time of the restore, not for a lead time, if other regions have free capacity", () => {
    const roomy = required.change({free: {vcpu: 2_000, memoryGiB: 8_000}});
    const [miss] = findForecastMisses(roomy.forecast());

    expect(miss?.message).toMatch(/^Misses the RTO of 60 min by \d+ min/);
    expect(findForecastMisses(roomy.change({rtoMinutes: Number(miss?.needed)}).forecast())).toEqual([]);
    expect(findForecastMisses(required.forecast())[0]?.message).toContain("new hardware takes 3 months");
  });

  test.each<ScenarioInput>([{}, {survive: "region"}])(
    "is credited with the count instead of growth, with %j",
    (changes) => {
      // The fleet passes this threshold within its first year, but would fit on one management cluster for all three.
      const {bom, catalog} = required.change({scaleOutAt: 161, ...changes});
      expect(describeClusterCountReason(bom(), catalog)).toMatch(/^Scaling out at 161 clusters.* RTO of 60 min/);
    }
  );
});

describe("a remedy", () => {
  test.each([
    [-1, true],
    [0, false]
  ])("says whether it exceeds a total budget that differs from its TCO by %i", async (difference, isOver) => {
    const plan = fleet.change({totalBudget: getTco(twoHubs) + difference});
    const list = await plan.ask("options", "short");
    const {warnings, failover} = buildDecisionMemo(plan.bom(), plan.catalog, TODAY, list);
    const texts = [findRemedy("latency", list.rows, plan.catalog)?.shortPrice, warnings.at(-1)];

    expect(texts.map((text) => text?.includes("over your total budget"))).toEqual([isOver, isOver]);
    expect(failover?.note).toContain("over your total budget");
  });
});

describe("the memo for two hubs with failover", () => {
  const memo = writeMemo(failover);

  test("has the same name for the layout in its assumptions", () => {
    const assumptions = memo.assumptions.flatMap((group) => group.assumptions);
    expect(assumptions.find(({label}) => label === "Layout")?.value).toBe("2 hubs with failover");
  });

  test("has the Overview's slow takeover on its first page", async () => {
    const takeover = (await failover.ask("details")).risks.find(({text}) => text.includes("247 ms"));
    expect(memo.risks).toContain(takeover?.text);
  });

  test("says that failover is what it buys over the cheaper option", () => {
    const sheet = buildSheet({"2 hubs with failover": failover.input, "2 hubs": twoHubs.input}, TODAY);
    const added = formatUsd(getTco(failover) - getTco(twoHubs));
    expect(describeAlternative(sheet)).toBe(
      `2 hubs with failover costs ${added} more than 2 hubs. It survives the loss of a region.`
    );
  });

  test.each([
    ["this release", identifyDecision(memo.decision)],
    ["an earlier release", ""]
  ])("keeps a decision that was edited in %s from another option", (_, decisionFor) => {
    const edited = {decision: `Approve ${formatUsd(getTco(failover))} by Friday.`, decisionFor};
    expect([failover, twoHubs].map((plan) => isDecisionFor(edited, writeMemo(plan).decision))).toEqual([true, false]);
  });
});

test("an option that fails over without a reserve for the required region does not also deny it", () => {
  const plans = {Reserve: twoHubs.change({survive: "management-cluster"}).input, None: twoHubs.input};
  const built = buildSheet(plans, TODAY);
  const sheet = {...built, columns: built.columns.map((column) => ({...column, unsurvived: "a region"}))};

  expect(getCells(sheet, "region-failure").map((cell) => cell?.text === "Fails over")).toEqual([true, false]);
  expect(getCells(sheet, "shortfalls").map((cell) => cell?.text)).toEqual([
    expect.stringContaining("fails over only while it has unused capacity"),
    "Not sized for the loss of a region"
  ]);
});

describe("a proposal with priced licenses", () => {
  const proposal = openPlan(
    {
      clusters: 40,
      machines: 360,
      growthPercent: 0,
      regions: createEqualRegions(2),
      platform: "nkp",
      edition: "ultimate",
      centraliseMetrics: true,
      objectRetentionDays: 396,
      hosts: "new",
      server: ["32x512:3.84TB@38000"],
      licences: {fleetCore: 300},
      prices: {"onprem/licence-usd-per-core": 350}
    },
    TODAY
  );
  // Without 3 control plane nodes per cluster, 240 workers of 8 vCPU have 960 cores, at $300 for 3 years.
  const licenses = 864_000;

  test("says which licenses its TCO includes, and adds the others to a grand total", () => {
    const {summary} = writeMemo(proposal);
    expect(summary).toContain(`TCO of ${formatUsd(getTco(proposal))} including hypervisor licenses`);
    expect(summary).toContain("but before platform licenses.");
    expect(summary).toContain(`add $864,000, for a grand total of ${formatUsd(getTco(proposal) + licenses)}.`);
  });

  test.each([1, 0.92])("has a subtotal and a grand total on the sheet at an exchange rate of %d", (rate) => {
    const sheet = buildSheet({Proposal: {...proposal.input, currency: rate === 1 ? {} : {EUR: rate}}}, TODAY);
    const [tco = 0, subtotal, total] = ["tco", "workload-licenses", "grand-total"].map((id) => getValues(sheet, id)[0]);
    expect([subtotal, total]).toEqual([Math.round(rate * licenses), tco + Math.round(rate * licenses)]);
  });

  test("has neither without a price for the workload clusters", () => {
    const unpriced = proposal.change({licences: {}});
    expect(writeMemo(unpriced).summary).not.toContain("grand total");
    expect(getValues(buildSheet({Proposal: unpriced.input}, TODAY), "grand-total")).toEqual([]);
  });
});

describe("the default options", () => {
  test("of the XL example include Centralized, although Regional beats it", async () => {
    const {rows, defaults} = await openPlan(xlOnNkp, TODAY).ask("options", "short");
    const [centralized, regional] = ["Centralized", "Regional"].map((name) =>
      defaults.find((row) => row.name === name)
    );

    expect(rows.map(({name}) => name)).not.toContain("Centralized");
    expect(defaults.map(({hubs, level}) => `${hubs.length} ${level}`).sort()).toEqual(["1 none", "3 none", "3 region"]);
    expect(centralized?.wanMbps).toBeGreaterThan(Number(regional?.wanMbps));
  });

  test("of 12 regions have the fewest hubs within the round-trip limit, not one per region", async () => {
    const europe = ["Frankfurt", "Paris", "London", "Madrid", "Milan", "Warsaw", "Stockholm", "Dublin", "Vienna"];
    const cities = inCities([...europe, "Sydney", "Melbourne", "Brisbane"]);
    const {defaults} = await openPlan({clusters: 120, horizon: 12, ...cities}, TODAY).ask("options", "short");

    // Australia is over 200 ms from Europe, and each is well within that by itself.
    expect(defaults.filter(({level}) => level === "none").map(({hubs, isSlow}) => [hubs.length, isSlow])).toEqual([
      [1, true],
      [2, false]
    ]);
  });

  test("of one region are all rows of the list", async () => {
    const {rows, defaults} = await openPlan({clusters: 60, horizon: 6}, TODAY).ask("options", "short");
    expect(defaults.map(({name}) => name)).toEqual(["1 management cluster", "2 management clusters with failover"]);
    expect(defaults).toEqual(rows);
  });
});

describe("a name that the user typed", () => {
  const name = '=<b>"R&D"</b>, 2';
  const sheet = buildSheet({[name]: fleet.input}, TODAY);

  test("is text on the slide and on the saved page", () => {
    const slide = renderSheetSlide(sheet, {headline: name, detail: name, risk: name, notes: [name]});
    for (const markup of [slide, formatOptionsSection(sheet)]) {
      expect(markup).toContain("&#60;b&#62;");
      expect(markup).not.toMatch(/<b>|R&D/);
    }
  });

  test("is one cell of the CSV file, and no formula", () => {
    expect(Object.keys(readSheetCsv(sheet)[0] ?? {}).slice(3)).toEqual([`'${name}`]);
  });
});
