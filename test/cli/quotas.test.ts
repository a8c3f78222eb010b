import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {checkPlan} from "../../src/cli/fail-on.js";
import {runCliCommand} from "../../src/cli/run.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {cliFiles} from "../support/cli-files.js";
import {catalog} from "../support/library.js";

// The fleet has 9 control plane machines with 4 vCPU and 9 workers with 8. Its management cluster runs elsewhere.
const azureFleet = {provider: "azure", priceBook: "onprem", clusters: 3, machines: 18, sizedFor: "today"} as const;

describe("quota checks", () => {
  const unknown = (id: string) =>
    `${id}: The plan requires 108 vCPU${id.includes("family") ? " for your VM family" : ""}, and your quota is unknown. Enter it with --quota ${id}=N`;
  test.each<[ScenarioInput, failures: string[], message: RegExp]>([
    [
      azureFleet,
      ["azure/vcpu: Ask Azure for an increase to 108 vCPU", unknown("azure/family-vcpu")],
      /^Checked \d+ quotas\.$/
    ],
    [
      {...azureFleet, quota: {"azure/vcpu": 107, "azure/family-vcpu": 108}},
      ["azure/vcpu: Ask Azure for an increase to 108 vCPU (currently 107)"],
      /^Checked \d+ quotas\.$/
    ],
    [{...azureFleet, quota: {"azure/vcpu": 108, "azure/family-vcpu": 108}}, [], /^Checked \d+ quotas\.$/],
    [{...azureFleet, ownNodes: {workloadClusters: 3}}, ["azure/vcpu", "azure/family-vcpu"].map(unknown), /^Checked/],
    [{provider: "metal3"}, [], /^No metal3 quotas were checked\.$/]
  ])("--fail-on quota reports exceeded and unknown quotas for %j", (input, failures, message) => {
    const messages: string[] = [];
    const call = {
      command: {failOn: {quota: true}},
      files: {log: (line: string) => messages.push(line)},
      today: "2026-11-22"
    } as const;
    const reasons = checkPlan(() => forecastGrowth(input, catalog, call.today), call).map(({reason}) => reason);
    expect(reasons).toEqual(failures);
    expect(messages.join()).toMatch(message);
  });

  test.each(["--quota azure/cores:350", "--quota aws/vcpu:350", "--quota-usage azure/vnets:0"])(
    "rejects %s on Azure and lists the valid quota names",
    async (flags) => {
      const command = parseArguments(`plan --provider azure ${flags}`.split(" "));
      const expectedError = `${flags.split(" ")[0]} must name a quota that Headroom tracks for azure (azure/vcpu, `;
      await expect(runCliCommand(command, catalog, cliFiles())).rejects.toThrow(expectedError);
    }
  );
});
