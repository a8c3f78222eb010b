import {describe, expect, test} from "vitest";
import {hostedFlavours} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {completeScenario, pickNonDefaultFields} from "../../../../src/lib/inputs/scenario/scenario.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {commandOutput} from "../../../support/cli-files.js";
import {catalog} from "../../../support/library.js";

const controlPlaneMachines = (input: ScenarioInput) => completeScenario(input, catalog).controlPlaneMachines;
const fromLink = (link: string) => controlPlaneMachines(parseScenarioQuery(link, catalog).input);
const fromFile = (text: string) => controlPlaneMachines(parseScenarioFile(text, catalog).input);

describe("the number of control plane machines per cluster", () => {
  test.each(hostedFlavours)(
    "defaults to 0 with %s, and the BOM includes hosted control planes instead",
    (hostedControlPlanes) => {
      const {scenario, bill} = plan({clusters: 500, provider: "openstack", hostedControlPlanes}, catalog);
      expect(scenario.controlPlaneMachines).toBe(0);
      expect(bill.map(({role}) => role)).toContain("hosted-control-planes");
    }
  );

  test.each([0, 1, 3, 5])("keeps the user's value of %i in share links and files", (count) => {
    const input = {hostedControlPlanes: "kamaji", controlPlaneMachines: count} as const;
    expect(fromLink(formatScenarioQuery(input, catalog))).toBe(count);
    expect(fromFile(formatScenarioFile(pickNonDefaultFields(input, catalog)))).toBe(count);
  });

  test("defaults to 3 even with hosted control planes in share links and files of version 7 or earlier", () => {
    expect(fromLink("?basis=demand&hostedControlPlanes=kamaji&v=7")).toBe(3);
    expect(fromLink("?basis=demand&hostedControlPlanes=kamaji")).toBe(3);
    expect(fromFile('{"schema": "headroom.scenario/2", "version": 7, "hostedControlPlanes": "kamaji"}')).toBe(3);
  });

  test("defaults to 0 if the user enables hosted control planes in an older share link or plan", async () => {
    const {input} = parseScenarioQuery("?basis=demand&clusters=500&v=7", catalog);
    expect(controlPlaneMachines({...input, hostedControlPlanes: "kamaji"})).toBe(0);

    const files = {"plan.json": await commandOutput("plan")};
    const hosted = JSON.parse(await commandOutput("plan --scenario plan.json --hosted-control-planes kamaji", files));
    expect(hosted.scenario.controlPlaneMachines).toBe(0);
  });
});
