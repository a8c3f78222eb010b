// Checks what the gate says if an approved plan fails only because this release sizes it differently.

import {describe, expect, test} from "vitest";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {commandLine, commandOutput} from "../support/cli-files.js";

describe("a Flux plan on AWS", async () => {
  const fleet = {clusters: 300, provider: "aws", platform: "flux", sizedFor: "first-order"};
  const files = {"fleet.json": JSON.stringify(fleet)};
  const approve = async (flags: string, version: number) => {
    const plan = JSON.parse(await commandOutput(`plan --scenario fleet.json --today 2027-01-15 ${flags}`, files));
    return {...plan, scenario: {...plan.scenario, version, overrides: {}, saved: undefined}};
  };
  const check = async (approved: object, flags = "") => {
    const command = "compare fleet.json fleet.json --approved approved.json --fail-on hard --today 2027-01-20";
    return (
      await commandLine(`${command} --format markdown ${flags}`, {...files, "approved.json": JSON.stringify(approved)})
    ).over;
  };
  // The override stands for a release that reserved less CPU.
  const LESS_CPU = "--set component/flux/coresPerObject=0,component/kyverno/cores=0";

  test("names the earlier release, its capacity, the pool and the resource", async () => {
    const approved = await approve(LESS_CPU, 17);
    expect(await check(approved)).toContain(
      `An earlier release of Headroom approved it for ${approved.summary.capacityClusters} clusters, but this release sizes it differently, and finds too little platform worker CPU`
    );
  });

  test.each([
    ["this release approved it", LESS_CPU, CURRENT_DEFAULTS_VERSION, ""],
    ["the fleet outgrew it", "", 17, "--clusters 900"],
    ["the settings changed", "", 17, "--applications-per-cluster 200"]
  ])("does not blame an upgrade if %s", async (_, approvedWith, version, flags) => {
    const failure = await check(await approve(approvedWith, version), flags);
    expect(failure).toContain("too small");
    expect(failure).not.toContain("earlier release");
  });
});
