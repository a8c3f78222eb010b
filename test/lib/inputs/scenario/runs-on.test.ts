import {describe, expect, test} from "vitest";
import {parseArguments} from "../../../../src/cli/arguments.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {getInfrastructureOption, infrastructureOptions} from "../../../../src/lib/inputs/scenario/runs-on.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";

const getChoiceName = (input: ScenarioInput) => getInfrastructureOption(completeScenario(input, catalog)).name;

describe("provider and managed service choices", () => {
  test("include EKS, GKE, AKS and OKE", () => {
    expect(infrastructureOptions.map(({name}) => name).filter((name) => name.includes(" with "))).toEqual([
      "AWS with EKS",
      "Google Cloud with GKE",
      "Azure with AKS",
      "Oracle Cloud with OKE"
    ]);
  });

  test("round-trip through share links and cause no node pool warnings", () => {
    for (const {name, input} of infrastructureOptions) {
      expect(getChoiceName(parseScenarioQuery(formatScenarioQuery(input, catalog), catalog).input)).toBe(name);
      expect(
        listNotices(plan(input, catalog)).filter(({level, code}) => level === "warning" && code.includes("pools"))
      ).toEqual([]);
    }
  });

  test('show "Azure" instead of "AKS" unless both the management and workload clusters use AKS', () => {
    expect(getChoiceName({provider: "azure", managedControlPlane: true})).toBe("Azure");
    expect(getChoiceName({provider: "azure", workersIn: "managed-pools", controlPlaneMachines: 0})).toBe("Azure");
  });

  test("let --provider name a managed service, with explicit flags taking precedence", () => {
    const aks = {provider: "azure", workersIn: "managed-pools", controlPlaneMachines: 0, managedControlPlane: true};
    for (const name of ["aks", "AKS", "Azure with AKS"])
      expect(parseArguments(["plan", "--provider", name])).toMatchObject({input: aks});
    const provider = ["--provider", "aks"];
    const override = ["--managed-control-plane", "false"];
    for (const flags of [
      [...provider, ...override],
      [...override, ...provider]
    ])
      expect(parseArguments(["plan", ...flags])).toMatchObject({input: {...aks, managedControlPlane: false}});
  });
});
