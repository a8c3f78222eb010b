// Checks that hardware never drops out of a plan's cost unnoticed.

import {pairs} from "d3-array";
import {describe, expect, test} from "vitest";
import {priceOffer} from "../../src/lib/analyses/designs/offers/offer.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {listWarnings} from "../../src/lib/notices/plan-notices.js";
import {commandLine, commandOutput} from "../support/cli-files.js";
import {catalogs} from "../support/priced.js";

const clouds = ["aws", "azure", "gcp", "hetzner", "oci"] as const;

describe.each(clouds)("on %s", (priceBook) => {
  const catalog = catalogs[priceBook];

  test("every instance type that the user can choose is priced", () => {
    const shapes = catalog.prices?.shapes ?? [];
    const problems = shapes.flatMap(({instance}) => {
      const pools = ["control-plane", "platform"].map((pool) => `${pool}=3:${instance}`);
      const {cost, provisioned} = plan({clusters: 80, priceBook, pools}, catalog);
      const count = provisioned?.lines.filter(({item}) => item === instance).length;
      return count === 2 ? [] : `${instance}: ${cost?.unpriced[0]?.message}`;
    });
    expect(shapes.length).toBeGreaterThan(5);
    expect(problems.join("\n")).toBe("");
  });

  test.each([100, 300, 900])("a longer local retention costs more for %d clusters", (clusters) => {
    const fleet = {clusters, priceBook, platform: "cluster-api", centraliseMetrics: true} as const;
    const costs = [15, 90, 180, 365].map(
      (prometheusRetentionDays) => plan({...fleet, prometheusRetentionDays}, catalog).cost
    );
    expect(costs.flatMap((cost) => cost?.unpriced)).toEqual([]);
    for (const [shorter, longer] of pairs(costs))
      expect(longer?.month.plan).toBeGreaterThan(shorter?.month.plan ?? Infinity);
  });
});

test("a chosen control plane without dedicated cores gets a warning", () => {
  const planned = plan({clusters: 80, provider: "gcp", pools: ["control-plane=3:n4-standard-8"]}, catalogs.gcp);
  expect(listWarnings(planned).map(({code}) => code)).toContain("shared-cores");
});

describe("a pool that is larger than any instance", () => {
  const fleet = {clusters: 80, provider: "hetzner"} as const;
  const changes = {pools: ["platform=3:128x512"]};
  const files = {"a.json": JSON.stringify(fleet), "b.json": JSON.stringify({...fleet, ...changes})};

  test("fails the hard gate with its cause", async () => {
    const {over} = await commandLine("plan --scenario b.json --format scenario --fail-on hard", files);
    expect(over).toContain("has 128 vCPU and 512 GiB RAM");
  });

  test("is not offered as a saving", () => {
    expect(priceOffer(fleet, changes, catalogs.hetzner, "2026-12-31").shortPrice).not.toContain("$");
  });

  test.each(["table", "markdown"])("shows no saving in a %s comparison", async (format) => {
    const output = await commandOutput(`compare a.json b.json --format ${format}`, files);
    expect(output).toContain("not priced");
    expect(output).not.toMatch(/[-−]\$/);
  });
});
