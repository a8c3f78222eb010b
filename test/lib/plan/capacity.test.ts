import {expect, test} from "vitest";
import {capacityReached} from "../../../src/lib/plan/capacity.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {catalog} from "../../library.js";

test("capacityReached(plan) is where too few Machine objects are free, whatever money buys", () => {
  const reached = capacityReached(plan({clusters: 300, machines: 6_000}, catalog));
  expect(reached).toEqual({clusters: 481, machines: 9_620, takes: 2}); // of 12,020 of them 9,616 may be used
});
