import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseProfileGrowth} from "../../../../src/lib/inputs/scenario/fleet/profile-growth.js";
import {listTableRows, sumRows} from "../../../../src/lib/inputs/scenario/fleet/table.js";
import {editFleet} from "../../../../src/lib/inputs/scenario/fleet/table-changes.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {findTargetDate, retarget} from "../../../../src/lib/model/fleet/growth-target.js";
import {formatFleetCsv} from "../../../../src/lib/outputs/tables/fleet.js";
import {forecast, parseFleet, parseScenario} from "../../../../src/library.js";
import {catalog} from "../../../support/library.js";

const today = "2027-01-04";
const row = (name: string, clusters: number) => ({
  name,
  clusters,
  controlPlaneMachines: 1,
  workers: 2,
  machineDeployments: 1
});
const retailer: ScenarioInput = {
  classes: [row("Stores", 400), row("Depots", 10)],
  profileGrowth: ["Stores:620 by 2028-12", "Depots:none"]
};
const complete = (input: ScenarioInput) => completeScenario(input, catalog);

describe("a row's target with a date", () => {
  test.each(["620 by 2028-12", "To 620 by Dec 2028", "to 620 by December 2028", "620 by 2028-12-31", "620 by 12/2028"])(
    "is read from %s",
    (text) => {
      expect(parseProfileGrowth(text)).toEqual({target: 620, by: "2028-12"});
    }
  );

  test.each(["620 by 2028", "620 by soon", "20% by 2028-12"])("is refused as %s, with an example", (text) => {
    expect(() => parseScenario({...retailer, profileGrowth: [`Stores:${text}`]})).toThrow(
      /^profileGrowth .*620 by 2028-12/
    );
  });

  test("is reached in that month, and stays", () => {
    // February 2027 to December 2028 is 22 months, so the stores grow by 10 a month.
    const clusters = forecast(retailer, {today}).map((month) => month.clusters);
    expect([0, 1, 21, 22, 23, 35].map((month) => clusters[month])).toEqual([410, 420, 620, 630, 630, 630]);
  });

  test("is entered and shown in the table", () => {
    const undated = complete({...retailer, profileGrowth: ["Stores:620", "Depots:none"]});
    const changes = editFleet(undated, {index: 0}, "growth", "+220 by Dec 2028");
    const edited = complete({...retailer, profileGrowth: changes.profileGrowth ?? []});
    expect(edited.profileGrowth).toEqual(retailer.profileGrowth);
    expect(sumRows(listTableRows(edited).slice(0, 1)).growth).toBe("To 620 by Dec 2028");
    expect(sumRows(listTableRows(edited)).growth).toBe("To 630 by Dec 2028");
  });

  test("is kept by a link and by an exported fleet", () => {
    const linked = parseScenarioQuery(formatScenarioQuery(retailer, catalog), catalog).input;
    const imported = parseFleet(formatFleetCsv(complete(retailer))).scenario;
    expect([linked.profileGrowth, imported.profileGrowth]).toEqual([retailer.profileGrowth, retailer.profileGrowth]);
  });

  test("keeps its date if the fleet gets another target", () => {
    expect(retarget(retailer, 710, catalog, today).profileGrowth).toEqual(["Stores:700 by 2028-12", "Depots:none"]);
  });
});

test("a target without a date has the fleet's, or else the end of the forecast", () => {
  const undated = {...retailer, profileGrowth: ["Stores:620"]};
  expect(findTargetDate(complete(undated), today)).toBe("2030-02-01");
  expect(findTargetDate(complete({...undated, to: 700, targetDate: "2029-06-01"}), today)).toBe("2029-06-01");
});
