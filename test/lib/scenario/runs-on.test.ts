import {expect, test} from "vitest";
import {parseArguments} from "../../../src/lib/cli/arguments.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {formatLink, parseLink} from "../../../src/lib/scenario/link.js";
import {getInfrastructureOption, infrastructureOptions} from "../../../src/lib/scenario/runs-on.js";
import {completeScenario} from "../../../src/lib/scenario/scenario.js";
import {catalog} from "../../library.js";

const nameOf = (input: ScenarioInput) => getInfrastructureOption(completeScenario(input, catalog)).name;

test("every choice is known again from its link, and its plan warns of nothing about pools", () => {
  expect(infrastructureOptions.map(({name}) => name).filter((name) => name.includes(" with "))).toEqual([
    "AWS with EKS",
    "Google Cloud with GKE",
    "Azure with AKS",
    "Oracle Cloud with OKE"
  ]);
  for (const {name, input} of infrastructureOptions) {
    expect(nameOf(parseLink(formatLink(input, catalog), catalog).input)).toBe(name);
    expect(
      plan(input, catalog).notices.filter(({level, code}) => level === "warning" && code.includes("pools"))
    ).toEqual([]);
  }
});

test("runsOn(scenario) is the provider alone where a part of the managed service is missing", () => {
  expect(nameOf({provider: "azure", managedControlPlane: true})).toBe("Azure");
  expect(nameOf({provider: "azure", workersIn: "managed-pools", controlPlaneMachines: 0})).toBe("Azure");
});

test("--provider takes a managed service by its name, and a flag of its own wins wherever it stands", () => {
  const aks = {provider: "azure", workersIn: "managed-pools", controlPlaneMachines: 0, managedControlPlane: true};
  for (const name of ["aks", "AKS", "Azure with AKS"])
    expect(parseArguments(["plan", "--provider", name])).toMatchObject({input: aks});
  const [provider, own] = [
    ["--provider", "aks"],
    ["--managed-control-plane", "false"]
  ];
  for (const flags of [
    [...provider, ...own],
    [...own, ...provider]
  ])
    expect(parseArguments(["plan", ...flags])).toMatchObject({input: {...aks, managedControlPlane: false}});
});
