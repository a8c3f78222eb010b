import {describe, expect, test} from "vitest";
import {offerBomTiers} from "../../src/lib/analyses/designs/offers/components.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {commandOutput} from "../support/cli-files.js";
import {openPlan} from "./user.js";

const TODAY = "2027-01-09";

test.each([20, 300])("the same hosts cost the same license, listed or not, for %i clusters", async (clusters) => {
  const priceLicense = async (hosts: string) => {
    const [licensed = 0, free = 0] = await Promise.all(
      [350, 0].map(async (usd) => {
        const line = `plan --clusters ${clusters} --prices onprem/license-usd-per-core:${usd} ${hosts}`;
        return JSON.parse(await commandOutput(line.trim())).summary.amortizedMonthlyUsd as number;
      })
    );
    return licensed - free;
  };
  const unlisted = await priceLicense("");
  expect(unlisted).toBeGreaterThan(0);
  // These are the price book's hosts.
  expect(await priceLicense("--existing-hosts hosts:8,cores:96,memoryGiB:384")).toBeCloseTo(unlisted, 1);
});

test.each(["aws", "azure", "gcp"] as const)(
  "a node that needs 2 vCPU gets a 2-vCPU instance on %s",
  async (provider) => {
    const {run} = openPlan({clusters: 20, provider, centraliseMetrics: true}, TODAY);
    const {output} = await run("bom --format csv");
    expect(output).toMatch(/m\w+\.large|Standard_\w2\w+|-(standard|highmem|highcpu)-2\b/);
  }
);

describe.each<ScenarioInput>([{hosts: "existing"}, {hosts: "new"}, {provider: "aws"}])("on %j", (settings) => {
  const fleet = openPlan({clusters: 300, centraliseMetrics: true, ...settings}, TODAY);
  const thanos = offerBomTiers(fleet.input, fleet.catalog, TODAY).find(({id}) => id === "thanos");
  const [on, off] = [fleet, fleet.change({centraliseMetrics: false})].map(({forecast}) => forecast());

  test("the switch of Thanos says what turning it off saves", () => {
    const saving = Math.round(on?.money?.tco ?? 0) - Math.round(off?.money?.tco ?? 0);
    expect(saving).toBeGreaterThan(0);
    expect(thanos).toMatchObject({turnsOn: false, addedUsd: -saving});
  });
});

test("an offer on existing hosts states the change in the amortized cost", async () => {
  const fleet = openPlan({clusters: 300}, TODAY);
  const [without = 0, withThanos = 0] = await Promise.all(
    [fleet, fleet.change({centraliseMetrics: true})].map(async ({run}) =>
      Math.round(JSON.parse((await run("plan")).output).summary.amortizedMonthlyUsd)
    )
  );
  const offer = offerBomTiers(fleet.input, fleet.catalog, TODAY).find(({id}) => id === "thanos");
  expect(offer?.price).toContain(`+$${(withThanos - without).toLocaleString("en-US")}/month`);
});
