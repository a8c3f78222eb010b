import {expect, test} from "vitest";
import {parseArguments} from "../../../src/lib/cli/arguments.js";
import {describeFailedChecks} from "../../../src/lib/cli/exit-codes.js";
import {runCliCommand} from "../../../src/lib/cli/run.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {cliFiles} from "../../cli-files.js";
import {catalog} from "../../library.js";

// 9 control-plane machines of 4 vCPU and 9 workers of 8; their management cluster is elsewhere
const three = {provider: "azure", priceBook: "onprem", clusters: 3, machines: 18} as const;

test.each<[ScenarioInput, over: string, said: RegExp]>([
  [
    three,
    "check failed: azure/vcpu (Ask Azure for an increase to 108 vCPU)",
    /quotas\. Not checked: azure\/family-vcpu \(requires 108 vCPU/
  ],
  [
    {...three, quota: {"azure/vcpu": 107}},
    "check failed: azure/vcpu (Ask Azure for an increase to 108 vCPU (currently 107))",
    /Not checked/
  ],
  [{...three, quota: {"azure/vcpu": 108, "azure/family-vcpu": 108}}, "", /^Checked \d+ quotas\.$/],
  [
    {...three, ownNodes: {workloadClusters: 3}},
    "",
    /Not checked: azure\/vcpu \(requires 108 vCPU; pass your quota with --quota/
  ],
  [{provider: "metal3"}, "", /^No metal3 quotas were checked\.$/]
])("--fail-on quota of %j says what is over, and what it could not check", (input, over, words) => {
  const said: string[] = [];
  const call = {command: {failOn: {quota: true}}, files: {say: (line: string) => said.push(line)}} as const;
  expect(describeFailedChecks([{plan: plan(input, catalog)}], catalog, call)).toBe(over);
  expect(said.join()).toMatch(words);
});

test.each(["--quota azure/cores:350", "--quota aws/vcpu:350", "--quota-each azure/vnets:0"])(
  "plan --provider azure %s is refused, with the names that there are",
  async (flags) => {
    const command = parseArguments(`plan --provider azure ${flags}`.split(" "));
    const refusal = `${flags.split(" ")[0]} must name a quota that Headroom tracks for azure (azure/vcpu, `;
    await expect(runCliCommand(command, catalog, cliFiles())).rejects.toThrow(refusal);
  }
);
