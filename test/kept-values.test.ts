// Checks that a control that sets several settings can be set back.

import {expect, test} from "vitest";
import {ScenarioStore} from "../src/components/state/store.js";
import {getInfrastructureOption} from "../src/lib/inputs/scenario/runs-on.js";
import {completeScenario} from "../src/lib/inputs/scenario/scenario.js";
import {catalog} from "./support/library.js";

test("a value that both choices have survives a look at the other one", () => {
  const start = {provider: "aws", managedControlPlane: true} as const;
  const store = new ScenarioStore(catalog, start);
  const choose = (value: string, changes: object) =>
    store.set(changes, "", {
      control: "Infrastructure provider",
      value,
      read: (input) => getInfrastructureOption(completeScenario(input, catalog)).id
    });

  choose("eks", {...start, workersIn: "managed-pools", controlPlaneMachines: 0});
  choose("aws", {
    provider: "aws",
    managedControlPlane: undefined,
    workersIn: undefined,
    controlPlaneMachines: undefined
  });
  expect(store.value).toEqual(start);
});
