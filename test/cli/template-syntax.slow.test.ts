// Checks that no report leaves the syntax of a message template in its text.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {referenceCases, riskyCases} from "../answers/cases.js";
import {openPlan} from "../answers/user.js";
import {sampleCases} from "../support/tries.js";

/** Matches a placeholder, a bar between alternatives, or a square bracket. */
const TEMPLATE_SYNTAX = /.{0,40}(?:\{\w+[ }]|\S\||\|\S|[[\]]).{0,40}/g;
/** A notice ends with its code, such as "[flags-needed]". */
const NOTICE_CODE = / \[[a-z\d-]+\]$/gm;

const commands = ["plan", "bom", "grow", "layouts", "designs", "risk"];

function runningCluster(workers: number): {input: ScenarioInput; today: string} {
  const ownNodes = {controlPlanes: 3, controlPlaneVcpu: 4, controlPlaneGiB: 16, workers, workerVcpu: 8, workerGiB: 32};
  return {
    input: {clusters: 28, machines: 250, to: 60, ownNodes, etcdDiskMs: 14, sizedFor: "first-order"},
    today: "2026-12-30"
  };
}

const cases = {
  "approved plan": referenceCases.reopenedBank,
  "cloud plan": referenceCases.cloud,
  "plan on listed hosts": riskyCases.university,
  "cluster that is too small": () => runningCluster(3),
  "cluster that is not N+1": () => runningCluster(5),
  "cluster that fits": () => runningCluster(8)
};

test("the pattern finds a template that was rendered in part", () => {
  for (const text of ["What you have , limited by|is too small", "Bottleneck:] CPU", "{clusters cluster"])
    expect(text.match(TEMPLATE_SYNTAX), text).not.toBeNull();
});

describe.each(sampleCases(Object.entries(cases)))("the %s", (_, draw) => {
  const open = () => {
    const {input, today} = draw();
    return openPlan(input, today);
  };

  test.each(commands)("has no template syntax in `headroom %s`", async (command) => {
    const {output, said} = await open().run(`${command} --format table`);
    expect(output).not.toBe("");
    expect([output, ...said].join("\n").replace(NOTICE_CODE, "").match(TEMPLATE_SYNTAX)).toBeNull();
  });

  test("has none in the Overview's heading and lead", async () => {
    const {nextOrder, capacityNote} = await open().ask("keyFigures");
    expect([nextOrder?.heading, nextOrder?.lead, capacityNote].join("\n").match(TEMPLATE_SYNTAX)).toBeNull();
  });
});
