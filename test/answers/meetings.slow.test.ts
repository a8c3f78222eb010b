// Checks the statements that users meet on the way from their own cluster list to an approved plan.

import {describe, expect, test} from "vitest";
import {explainChanges} from "../../src/lib/analyses/compare/reasons/reasons.js";
import {buildActionPlan} from "../../src/lib/analyses/growth/actions.js";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {
  buildForecastHeadline,
  describeCapacity,
  describeSupportedFleet
} from "../../src/lib/analyses/growth/headline.js";
import {describeMigrations} from "../../src/lib/analyses/growth/migrations.js";
import {describeChangeSinceApproval} from "../../src/lib/analyses/growth/since-approval.js";
import {describeTcoParts} from "../../src/lib/analyses/growth/tco-caption.js";
import {USD} from "../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {resizeRegion, toRows} from "../../src/lib/inputs/scenario/fleet/rows.js";
import {createEqualRegions} from "../../src/lib/inputs/scenario/parse.js";
import {listColumnLabels} from "../../src/lib/outputs/sheet/rows.js";
import {judgeSelection} from "../../src/lib/outputs/sheet/verdict.js";
import {planScenario} from "../sizing-properties/fleets.js";
import {fleetOf} from "../support/fleet-tables.js";
import {buildSheet, sumCsvRows} from "../support/sheet.js";
import {quickChecks, slowChecks} from "./statements.js";
import {type OpenPlan, openPlan} from "./user.js";

const TODAY = "2027-01-02";
const common: ScenarioInput = {
  basis: "demand",
  platform: "flux",
  centraliseMetrics: true,
  sizedFor: "first-order",
  overrides: {"rule/trim-metrics": 0, "rule/alert-metrics": 0} // These cases arose with the metrics volume of 0.10.0.
};

describe("a fleet that outgrows its hosts", () => {
  const graz = ["station:200:1:2@Graz", "dc:10:3:45@Graz"];
  const input: ScenarioInput = {
    ...common,
    ...fleetOf(...graz, "station:400:1:2@Wien", "dc:15:3:70@Wien"),
    provider: "openstack",
    growthPercent: 8,
    ownHosts: {hosts: 4, cores: 32, memoryGiB: 256, diskTB: 4, usedPercent: 60}
  };
  const proposed = openPlan(input, TODAY);
  const approve = () => proposed.change(approvePlan(proposed.forecast()));

  test("names every resource that is short", () => {
    expect(describeCapacity(proposed.forecast())).toContain("not enough disk space, memory and CPU. Add 2 hosts");
  });

  test("does not ask for the hosts again once they are approved", () => {
    const forecast = approve().forecast();
    const price = Math.round(Number(proposed.forecast().money?.atStart)).toLocaleString("en-US");
    expect(describeCapacity(forecast)).toContain("fit on your hosts and the 2 that you approved");
    expect(buildForecastHeadline(forecast).heading).toContain("existing hosts and the 2 that you approved");
    expect(forecast.money && describeTcoParts(forecast.money, USD)).toContain(`$${price}\u00a0earlier purchases`);
    expect(describeCapacity(approve().resize(3_000).forecast())).toMatch(
      /Add \d+ hosts? .* to the 2 that you approved/
    );
  });

  test("names a region that is gone, and compares no TCO with a fleet that had it", () => {
    const later = openPlan({...approve().input, ...fleetOf(...graz)}, "2027-02-02");
    const text = describeChangeSinceApproval(later.forecast());
    expect(text).toContain("0 clusters in Wien instead of");
    expect(text).not.toContain("which is");
  });

  test("gives a new region the growth rates on which the others agree", () => {
    const rows = toRows({...input, profileGrowth: ["dc:none", "station@Graz:5%"]});
    const added = resizeRegion(rows, "Linz", {clusters: 100}).filter(({region}) => region === "Linz");
    expect(added.map(({clusters, growth}) => [clusters, growth])).toEqual([
      [96, undefined],
      [4, {percent: 0}]
    ]);
  });
});

test("the baseline's order says if it lasts longer only with its own VMs", async () => {
  const open = (workers: number) =>
    openPlan(
      {
        ...common,
        ...fleetOf(
          "Clinical:42:3:8@Leeds,Research:22:3:18.681818@Leeds,Test:20:1:2.954545@Leeds",
          `Clinical:30:3:${workers}@Cardiff,Research:12:3:18.25@Cardiff,Test:14:1:2.928571@Cardiff`
        ),
        growthPercent: 6,
        survive: "region",
        layout: "regional",
        provider: "vsphere",
        hosts: "new",
        server: ["16x128:1.92TB@14375"]
      },
      TODAY
    );
  const order = await open(7.8).ask("baselineOrder");
  expect(open(24).forecast().money?.later).toBeGreaterThan(0);
  expect((await open(24).ask("orderVerdict", order)).cover).toMatch(/until \w+ 2029 if you keep its VM sizes\.$/);
  expect((await open(7.8).ask("orderVerdict", order)).cover).toMatch(/through February 2030\.$/);
});

test.each(["flux", "argo-cd", "cluster-api"] as const)("adding %s workers never enlarges them", (platform) => {
  for (const clusters of [150, 400, 900]) {
    const input: ScenarioInput = {platform, provider: "vsphere", clusters, machines: 8 * clusters};
    const automatic = planScenario(input).bill.find(({role}) => role === "platform");
    const {bill, evaluation} = planScenario({...input, pools: [`platform=${Number(automatic?.nodes.plan) + 1}`]});
    const chosen = bill.find(({role}) => role === "platform");
    for (const key of ["vcpu", "memoryGiB"] as const)
      expect(chosen?.[key].plan).toBeLessThanOrEqual(Number(automatic?.[key].plan));
    expect(evaluation.violations.pools).toEqual([]);
  }
});

const listActions = ({forecast, catalog}: OpenPlan) =>
  buildActionPlan(forecast(), catalog)
    .map(({what, why}) => `${what}: ${why}`)
    .join("\n");

describe("an approved plan with a commitment in each region", () => {
  const rows = ["saas:200:3:3@westeurope", "saas:180:3:3@eastus"];
  const onDemand = openPlan(
    {...fleetOf(...rows), provider: "azure", layout: "regional", sizedFor: "first-order", start: "2027-02"},
    TODAY
  );
  const proposed = onDemand.change({commitment: "3yr"});
  const approve = () => proposed.change(approvePlan(proposed.forecast()));

  const compare = (today: string) => buildSheet({Approved: approve().input, Proposed: proposed.input}, today);

  test("needs as much cash as it did before the approval", () => {
    const [approved, other] = sumCsvRows(compare(TODAY), /^Payments: (Approved upfront|Cash)/);
    expect(approved).toBeGreaterThan(0);
    expect(Math.abs(Number(approved) - Number(other))).toBeLessThanOrEqual(1);
  });

  test.each([TODAY, "2027-02-03"])("on %s, is not ranked against an option from before the approval", (today) => {
    const sheet = compare(today);
    // A month later, the TCO covers other months than the approved one.
    const label = today === TODAY ? "Approved" : expect.stringMatching(/^Approved at /);
    expect(judgeSelection(sheet)).toBeUndefined();
    expect(sheet.columns.map((column) => listColumnLabels(column, sheet))).toEqual([[label], ["Not approved"]]);
  });

  test("names a new region instead of a capacity of two clusters", () => {
    const expanded = approve().change(fleetOf(...rows, "saas:12:3:3@uksouth"));
    const forecast = expanded.forecast();
    for (const text of [
      describeSupportedFleet(forecast),
      describeCapacity(forecast),
      buildForecastHeadline(forecast).lead
    ])
      expect(text).toContain("no management cluster in uksouth");
    expect(listActions(expanded)).not.toContain("maximum size");
  });

  test("does not blame growth if the user merges its management clusters", () => {
    const merged = approve().change({layout: "multi"});
    expect(listActions(merged)).toContain("Move 180 workload clusters to the remaining management clusters");
    expect(describeMigrations(merged.forecast()).join()).toContain("fewer management clusters");
  });

  test("as a what-if, moves no order of the baseline", async () => {
    expect((await proposed.ask("orderVerdict", await onDemand.ask("baselineOrder"))).next).toBe(
      "A commitment is due now."
    );
  });
});

test("locked hardware is not called a requirement, and has one capacity", () => {
  const actions = listActions(
    openPlan({clusters: 300, pools: ["platform=7:8x32"], lockHardware: true, sizedFor: "first-order"}, TODAY)
  );
  expect(actions).toContain("this is the hardware that you chose");
  expect(actions).toMatch(/is full in \w+ \d{4}$/m);
});

describe("a what-if's reasons", () => {
  async function explain(input: ScenarioInput, changes: ScenarioInput): Promise<string> {
    const baseline = openPlan({...input, sizedFor: "first-order"}, TODAY);
    const read = async ({bom, ask}: OpenPlan) => ({bomPlan: bom(), ledger: await ask("ledger")});
    const reasons = explainChanges(await read(baseline), await read(baseline.change(changes)), USD);
    return reasons.map(({change, cause}) => `${change}: ${cause}`).join("\n");
  }

  test("name the license that an amount includes", async () => {
    const changes: ScenarioInput = {hosts: "new", prices: {"onprem/licence-usd-per-core": 300}};
    expect(await explain({clusters: 700}, changes)).toContain("power, rack space and hypervisor licenses");
  });

  test("describe the larger of two management clusters that are sized alike", async () => {
    const input: ScenarioInput = {...fleetOf("a:80:3:5@West", "a:120:3:5@East"), growthPercent: 0};
    expect(await explain(input, {survive: "region"})).toContain("sized for 200 clusters but normally manages 120");
  });
});

test("an approval keeps the drives for a bucket that today's fleet does not have", () => {
  const milestones = [
    {date: "2027-02-01", clusters: 354},
    {date: "2028-04-01", clusters: 708}
  ];
  const proposed = openPlan(
    {
      clusters: 354,
      machines: 5_664,
      mode: "milestones",
      milestones,
      provider: "vsphere",
      hosts: "new",
      basis: "larger"
    },
    TODAY
  );
  const approved = proposed.change(approvePlan(proposed.forecast()));
  const listDrives = ({forecast}: OpenPlan) => approvePlan(forecast()).approved?.design.hosts;

  expect(proposed.forecast().current.totals.objectTB.plan).toBe(0);
  const [{count = 0, withDrives = 0} = {}] = listDrives(proposed) ?? [];
  expect(withDrives).toBeGreaterThan(count);
  expect(listDrives(approved)).toEqual(listDrives(proposed));
  expect(approved.forecast().orders.filter(({month, upfront}) => month === 0 && upfront > 0)).toEqual([]);
  expect(approved.forecast().money?.tco).toBeCloseTo(Number(proposed.forecast().money?.tco), -1);
});

test("--clusters scales the machines of a saved fleet that has the default number of clusters", async () => {
  const {output} = await openPlan({clusters: 60, machines: 2_040}, TODAY).run("plan --clusters 90 --format json");
  expect(JSON.parse(output).scenario.machines).toBe(3_060);
});

test("the other load's margin holds for the last month of the first order", async () => {
  const plan = openPlan(
    {
      clusters: 61,
      machines: 793,
      provider: "vsphere",
      ownHosts: {hosts: 6, cores: 32, memoryGiB: 512},
      regions: createEqualRegions(2),
      survive: "region",
      sizedFor: "first-order"
    },
    "2027-08-30"
  );
  expect(await {...quickChecks, ...slowChecks}.otherLoad?.(plan)).toBeGreaterThan(0);
});
