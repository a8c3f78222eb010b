// Checks the tree that explanation paths address.

import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {toPlanV2} from "../../../../src/lib/analyses/explain/plan-v2.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {commandOutput} from "../../../support/cli-files.js";
import {onprem} from "../../../support/priced.js";

const planned = plan({clusters: 600, machines: 15_000}, onprem);

describe("toPlanV2", () => {
  test("uses the released names and omits the internals", () => {
    const keys = Object.keys(toPlanV2(planned, onprem));
    expect(keys).toEqual(expect.arrayContaining(["bought", "room", "ladder"]));
    expect(
      keys.filter((key) => ["provisioned", "capacity", "design", "evaluation", "constraints"].includes(key))
    ).toEqual([]);
  });

  test("keeps the VM limit of regional Prism Centrals, and its explanation", () => {
    // 15,000 VMs need two instances of 12,500.
    expect(toPlanV2(planned, onprem).limits.at(-1)).toMatchObject({id: "prism-vms", demand: 7_500, capacity: 12_500});
    expect(explain(withoutOrder(planned), onprem, "limits.prism-vms.utilisation").value).toBe(0.6);
  });
});

test("risk accepts the VM limit as an outcome", async () => {
  const output = await commandOutput("risk --outcome limit/prism-vms --draws 100 --format json");
  expect(JSON.parse(output).outcome).toBe("limit/prism-vms");
});
