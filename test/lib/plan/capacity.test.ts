import {expect, test} from "vitest";
import {findOutgrownFleet} from "../../../src/lib/plan/capacity.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {catalog} from "../../library.js";

test("capacityReached(plan) is where too few Machine objects are free, whatever money buys", () => {
  const fleet = {clusters: 300, machines: 6_000, provider: "aws", platform: "cluster-api"} as const;
  const reached = findOutgrownFleet(plan(fleet, catalog));
  expect(reached).toEqual({clusters: 801, machines: 16_020, takes: 2}); // of 20,000 of them 16,000 may be used
});
