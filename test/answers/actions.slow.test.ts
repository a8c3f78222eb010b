// Acts on every statement in statements.ts, on the reference plans and on drawn fleets. The checks take turns with
// the drawn fleets. With SEED=7, it draws other fleets, and each check gets more of them.

import {describe, expect, test} from "vitest";
import {getErrorMessage} from "../../src/lib/common/text/parse.js";
import {isFullRun, tries} from "../support/tries.js";
import {drawAgreementCases, referenceCases, riskyCases} from "./cases.js";
import {quickChecks, slowChecks} from "./statements.js";
import {openPlan} from "./user.js";

const MIN_STATEMENTS = 3;

const drawn = await drawAgreementCases(Infinity, Number(process.env.SEED ?? 1), "2027-08-30");
const checks = {...quickChecks, ...slowChecks};

describe.each(Object.entries(checks))("%s", (name, check) => {
  const turn = Object.keys(checks).indexOf(name);
  const strides = isFullRun ? {quick: 1, slow: 6} : {quick: 5, slow: 20};
  const stride = name in quickChecks ? strides.quick : strides.slow;
  const all = [
    ...Object.entries({...referenceCases, ...riskyCases}),
    ...Object.entries(drawn).filter((_, index) => (index + turn) % stride === 0)
  ];
  // A small sample ends early, so each check starts at another plan.
  const cases = [...all.slice(turn % all.length), ...all.slice(0, turn % all.length)];

  test("holds when the user acts on it", async () => {
    const failures: string[] = [];
    let statements = 0;
    for (const [index, [id, draw]] of cases.entries()) {
      if (index >= tries(cases.length, cases.length) && statements >= MIN_STATEMENTS) break;

      const {input, today, name: fleet} = draw();
      // The example's layouts cost the same, unless its regions outgrow the limit on Machines or those of NKP.
      const limits = {"tested/machine": 20_000, "limit/nkp-clusters": 5_000, "limit/nkp-objects": 200_000};
      const outgrown = name === "testedMaximum" && {overrides: {...limits, ...input.overrides}};
      await check(openPlan({...input, ...outgrown}, today)).then(
        (count) => {
          statements += count;
        },
        (error) => failures.push(`Case ${id}: ${getErrorMessage(error)}, for ${fleet}`)
      );
    }
    expect(failures.length, failures.join("\n")).toBe(0);
    expect(statements).toBeGreaterThanOrEqual(MIN_STATEMENTS);
  });
});
