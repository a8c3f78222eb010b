import {describe, expect, test} from "vitest";
import {hostedFlavours} from "../../../src/lib/catalog/vocabulary.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../../src/lib/scenario/file.js";
import {formatLink, parseLink} from "../../../src/lib/scenario/link.js";
import {completeScenario, pickNonDefaultFields} from "../../../src/lib/scenario/scenario.js";
import {commandOutput} from "../../cli-files.js";
import {catalog} from "../../library.js";

const controlPlaneMachines = (input: ScenarioInput) => completeScenario(input, catalog).controlPlaneMachines;
const fromLink = (link: string) => controlPlaneMachines(parseLink(link, catalog).input);
const fromFile = (text: string) => controlPlaneMachines(parseScenarioFile(text, catalog).input);

describe("control plane machines", () => {
  test.each(hostedFlavours)(
    "default to 0 with %s, which adds hosted control planes to the BOM",
    (hostedControlPlanes) => {
      const {scenario, bill} = plan({clusters: 500, provider: "openstack", hostedControlPlanes}, catalog);
      expect(scenario.controlPlaneMachines).toBe(0);
      expect(bill.map(({role}) => role)).toContain("hosted-control-planes");
    }
  );

  test.each([0, 1, 3, 5])("keep the user's value of %i in links and files", (count) => {
    const input = {hostedControlPlanes: "kamaji", controlPlaneMachines: count} as const;
    expect(fromLink(formatLink(input, catalog))).toBe(count);
    expect(fromFile(formatScenarioFile(pickNonDefaultFields(input, catalog)))).toBe(count);
  });

  test("stay at 3 in links and files of defaults version 7 and earlier", () => {
    expect(fromLink("?basis=demand&hostedControlPlanes=kamaji&v=7")).toBe(3);
    expect(fromLink("?basis=demand&hostedControlPlanes=kamaji")).toBe(3);
    expect(fromFile('{"schema": "headroom.scenario/2", "version": 7, "hostedControlPlanes": "kamaji"}')).toBe(3);
  });

  test("default to 0 if hosted control planes are enabled on an older link or plan", async () => {
    const {input} = parseLink("?basis=demand&clusters=500&v=7", catalog);
    expect(controlPlaneMachines({...input, hostedControlPlanes: "kamaji"})).toBe(0);

    const files = {"plan.json": await commandOutput("plan")};
    const hosted = JSON.parse(await commandOutput("plan --scenario plan.json --hosted-control-planes kamaji", files));
    expect(hosted.scenario.controlPlaneMachines).toBe(0);
  });
});
