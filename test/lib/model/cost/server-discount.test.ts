// Checks what a server price means if the user enters it without a size.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {applyLegacyDefaults} from "../../../../src/lib/inputs/scenario/legacy-defaults.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {planScenario} from "../../../sizing-properties/fleets.js";
import {commandOutput} from "../../../support/cli-files.js";

const fleet = {provider: "vsphere", hosts: "new", clusters: 140, machines: 3_100} as const;

function buy(input: ScenarioInput) {
  const planned = planScenario({...fleet, ...input});
  const [servers] = planned.cost?.hosts ?? [];
  return {
    server: servers?.server,
    usd: Math.round(Number(planned.cost?.upfront.plan) / Number(servers?.hosts.plan)),
    notices: listNotices(planned).flatMap(({code}) => (/^server-(from-)?price/.test(code) ? code : []))
  };
}

describe("a server price without a size", () => {
  // The list price is 4,000 + 16 × 85 + 64 × 35 + 1.92 × 750 = 9,040.
  test.each([
    ["onprem/server-usd", 7_232, "16x64:1.92TB", 7_232, "server-price"],
    ["onprem/server-usd", 38_320, "16x64:1.92TB", 9_040, "server-price-not-used"],
    ["onprem/16-cores/server-usd", 12_000, "16x64:1.92TB", 9_040, "server-price-not-used"],
    ["onprem/16-cores/server-usd", 6_500, "16-cores", 6_500, "server-from-price"]
  ])("%s at %d buys %s at %d, and says so", (id, price, server, usd, notice) => {
    expect(buy({prices: {[id]: price}})).toEqual({server, usd, notices: [notice]});
  });

  test("takes 20% off the four servers in the TCO", async () => {
    const flags = "--provider vsphere --hosts new --sized-for first-order --clusters 140 --machines 3100";
    // 41,174 − 4 × (9,040 − 7,232)
    expect(await commandOutput(`plan ${flags} --format table --prices onprem/server-usd:7232`)).toContain("$33,942");
  });

  test("applies to a chosen server, unless that has a price", () => {
    const prices = {"onprem/server-usd": 10_000};
    expect(buy({prices, server: ["32x256:3.84TB"]})).toMatchObject({server: "32x256:3.84TB", usd: 10_000});
    expect(buy({prices, server: ["32x256:3.84TB@15000"]})).toMatchObject({
      usd: 15_000,
      notices: ["server-price-not-used"]
    });
  });

  test.each([
    ["onprem/server-usd", 7_232, ""],
    ["onprem/16-cores/server-usd", 12_000, "16-cores"]
  ])("%s keeps its server in a plan from 0.10.0", (id, usd, server) => {
    expect(buy(applyLegacyDefaults({...fleet, prices: {[id]: usd}}, 17))).toEqual({server, usd, notices: []});
  });
});
