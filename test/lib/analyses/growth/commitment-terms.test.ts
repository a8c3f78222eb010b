// Checks how a forecast reports commitments that end after its horizon, and those of a hybrid fleet's cloud hub.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {findWaysToSave} from "../../../../src/lib/analyses/designs/offers/savings.js";
import {runSteps} from "../../../../src/lib/analyses/designs/steps.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {buildCostSummaryRows} from "../../../../src/lib/analyses/growth/money.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {commandOutput} from "../../../support/cli-files.js";
import {catalogs} from "../../../support/priced.js";

const TODAY = "2026-12-29";
const steady: ScenarioInput = {clusters: 100, provider: "gcp", clustersPercent: 0};

describe("a commitment that is billed monthly", () => {
  test("still costs its remaining months after a shorter horizon", () => {
    const {months, money, catalog} = forecastGrowth({...steady, commitment: "3yr", horizon: 24}, catalogs.gcp, TODAY);
    const monthly = sum(months[0]?.plan.cost?.lines ?? [], ({kind, month}) => (kind === "compute" ? month.plan : 0));

    expect(monthly).toBeGreaterThan(0);
    expect(money?.owedAfterward).toBeCloseTo(12 * monthly, 0);
    expect(money && buildCostSummaryRows(money, catalog).at(-1)?.notes[0]).toMatch(
      /Includes \$[\d,]+ that commitments cost after/
    );
  });

  test("leaves nothing to pay if it ends with the horizon", () => {
    const {money} = forecastGrowth({...steady, commitment: "3yr", horizon: 36}, catalogs.gcp, TODAY);
    expect(money).not.toHaveProperty("owedAfterward");
  });

  test("is a way to save only if it ends within the forecast", () => {
    const {savings} = runSteps(findWaysToSave(createFleet({...steady, horizon: 12}, catalogs.gcp, TODAY)));
    expect(savings.map(({id}) => id).filter((id) => id.startsWith("commit"))).toEqual(["commit-1yr"]);
  });
});

test("a hybrid fleet's hub in a cloud has prepayments, and no hosts", async () => {
  const hub = "--regions dc,eastus --region-providers eastus:azure --hybrid-management hub --global-region eastus";
  const report = await commandOutput(`plan --clusters 180 --provider vsphere ${hub} --commitment 3yr --format table`);

  expect(report).toContain("Prepaid commitments");
  expect(report).not.toMatch(/host capacity|host running costs|server depreciation|costs that you entered/);
});
