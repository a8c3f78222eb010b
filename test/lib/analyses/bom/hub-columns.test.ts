import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {groupBom, sumBomLines} from "../../../../src/lib/analyses/bom/groups.js";
import {listHubColumns} from "../../../../src/lib/analyses/bom/hub-columns.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {GLOBAL_REGION} from "../../../../src/lib/inputs/scenario/parse.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {referenceCases} from "../../../answers/cases.js";
import {openPlan} from "../../../answers/user.js";
import {onprem} from "../../../support/priced.js";

/** Plans 60 clusters in each region. */
function listColumns(names: readonly string[], settings: ScenarioInput = {}) {
  const regions = names.map((name) => ({name, share: 1 / names.length}));
  return listHubColumns(plan({clusters: 60 * names.length, regions, ...settings}, onprem));
}

describe("the tier table's hub columns", () => {
  test("leave a single default region unnamed", () => {
    expect(listColumns(["region-1"])).toEqual([{name: "", note: "60 clusters", regions: ["region-1", GLOBAL_REGION]}]);
  });

  test.each([
    [["a", "b"], "Also manages b"],
    [["a", "b", "c"], "Also manages 2 regions"]
  ])("are one for the only hub of %j", (names, note) => {
    expect(listColumns(names, {hubs: ["a"]})).toMatchObject([{name: "a", note}]);
  });

  test("are one for each of three hubs, with the global tier at the home", () => {
    expect(listColumns(["a", "b", "c"], {layout: "regional"})).toEqual([
      {name: "a", note: "60 clusters", regions: ["a", GLOBAL_REGION]},
      {name: "b", note: "60 clusters", regions: ["b"]},
      {name: "c", note: "60 clusters", regions: ["c"]}
    ]);
  });

  test("count a region under the hub that manages it", () => {
    expect(listColumns(["a", "b", "c"], {hubs: ["a", "b"], managedFrom: ["c:b"]})).toEqual([
      {name: "a", note: "60 clusters", regions: ["a", GLOBAL_REGION]},
      {name: "b", note: "120 clusters", regions: ["b", "c"]}
    ]);
  });

  test("merge all but the home from four hubs on", () => {
    expect(listColumns(["a", "b", "c", "d"], {layout: "regional"})).toEqual([
      {name: "a", note: "60 clusters", regions: ["a", GLOBAL_REGION]},
      {name: "3 other hubs", note: "180 clusters", regions: ["b", "c", "d"]}
    ]);
  });
});

describe("the tier table's rows", () => {
  test.each(Object.entries(referenceCases))("count each machine of the %s in exactly one cell", (_, draw) => {
    const {input, today} = draw();
    const {ordered} = openPlan(input, today).bom();
    const bom = buildBom(ordered);
    const rows = groupBom(bom, "tier").filter(({tier}) => tier);
    const columns = listHubColumns(ordered);

    for (const {name, lines, vms} of rows) {
      const cells = columns.map(({regions}) => sumBomLines(lines.filter(({region}) => regions.includes(region))));
      expect(
        sum(cells, (cell) => cell.vms),
        name
      ).toBe(vms);
    }
    expect(sum(rows, ({vms}) => vms)).toBe(sumBomLines(bom.lines).vms);
  });
});
