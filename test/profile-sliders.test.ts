// Checks what the sliders and the growth target do to a fleet of cluster profiles.

import {describe, expect, test} from "vitest";
import {ScenarioStore} from "../src/components/state/store.js";
import {getTodayIsoDate} from "../src/components/state/today.js";
import {describeScenarioChanges} from "../src/lib/inputs/scenario/describe-changes.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {describeGrowth} from "../src/lib/inputs/scenario/forms/growth-model.js";
import {formatClusterProfiles} from "../src/lib/inputs/scenario/parse.js";
import {completeScenario} from "../src/lib/inputs/scenario/scenario.js";
import {findTarget} from "../src/lib/model/fleet/growth-target.js";
import {referenceCases} from "./answers/cases.js";
import {commandLine, commandOutput} from "./support/cli-files.js";
import {catalog} from "./support/library.js";

const telco: ScenarioInput = {...referenceCases.telco().input, start: "2027-01-01"};
const open = (changes: ScenarioInput = {}) => new ScenarioStore(catalog, {...telco, ...changes});
const readProfiles = ({value}: ScenarioStore) => formatClusterProfiles(value.classes ?? []);

/** Returns the store of the tab's next page, which shares no objects with this one. */
function reload(store: ScenarioStore): ScenarioStore {
  store.settle();
  const next = new ScenarioStore(catalog, structuredClone(store.value), structuredClone(store.baseline));
  next.resume(JSON.parse(JSON.stringify(store.history)));
  return next;
}

function readChip({value}: ScenarioStore): string {
  const scenario = completeScenario(value, catalog);
  return describeGrowth(scenario, findTarget(scenario, getTodayIsoDate()));
}

describe("the sliders", () => {
  test("restore the entered mix, its growth and its environments after a profile rounds to zero", () => {
    const store = open({environments: [{name: "edge"}, {name: "core", classes: ["core"]}]});
    for (const clusters of [500, 13, 1, 7, 940]) expect(store.trySet({clusters})).toBe("");
    expect(store.value).toEqual(store.baseline);
  });

  test("keep the scaled workers while the clusters change, and restore both", () => {
    const store = open();
    store.set({machines: 7_380});
    store.set({clusters: 470});
    expect(readProfiles(store)).toBe("edge:450:3:0:1,core:20:3:114:1");

    for (const changes of [{machines: 1_500}, {clusters: 940}, {machines: 5_100}]) store.set(changes);
    expect(store.differsFromBaseline).toBe(false);
  });

  test("find the entered mix in the baseline on the next page", () => {
    const first = open();
    first.set({clusters: 11});
    const next = new ScenarioStore(catalog, first.value, first.baseline);
    next.set({clusters: 940});
    expect(readProfiles(next)).toBe("edge:900:3:0:1,core:40:3:57:1");
  });

  test("find it in the history after both sliders have moved", () => {
    const first = open();
    for (const changes of [{clusters: 77}, {machines: 431}, {clusters: 132}]) first.set(changes);
    const rows = readProfiles(first);
    first.set({clusters: 11});

    const next = reload(first);
    next.set({headroomPercent: 30});
    next.set({clusters: 132});
    expect(readProfiles(next)).toBe(rows);
  });

  test("keep the entered machines per cluster of two numbers, until another fleet is entered", () => {
    const first = new ScenarioStore(catalog, {clusters: 420, machines: 7_500});
    for (const changes of [{machines: 10_620}, {clusters: 310, machines: 7_839}, {headroomPercent: 30}])
      first.set(changes);
    const next = reload(first);
    expect(next.machinesPerCluster).toBe(10_620 / 420);

    next.replace({clusters: 4, machines: 101}, "Opened a file.");
    expect(next.machinesPerCluster).toBe(25.25);
    next.undo();
    expect(next.machinesPerCluster).toBe(10_620 / 420);
  });

  test("start from a mix that the user edited", () => {
    const store = open();
    store.set({classes: telco.classes?.map((profile) => ({...profile, clusters: 100}))});
    store.set({clusters: 400});
    expect(readProfiles(store)).toBe("edge:200:3:0:1,core:200:3:57:1");
  });

  test("are listed as a what-if of the counts alone", () => {
    const store = open();
    store.set({clusters: 1_175});
    expect(describeScenarioChanges(store.baseline, store.value, catalog)).toEqual(["+235 clusters", "+1,275 machines"]);
    expect(readChip(store)).toBe("Grows to 1,550");
  });
});

describe("the growth target", () => {
  test("scales the profiles that grow, also while it is typed digit by digit", () => {
    const store = open();
    for (const to of [3, 30, 300, 3_000]) store.set({to});
    expect(store.value.profileGrowth).toEqual(["edge:2960", "core:none"]);
    expect(readChip(store)).toBe("Grows to 3,000");
  });

  test("leaves a profile that makes up the rest at its size, if that does not grow", () => {
    const store = open({profileGrowth: ["edge:1500"]});
    store.set({to: 3_000});
    expect(store.value.profileGrowth).toEqual(["edge:2960"]);
  });

  test.each([[["edge:1800", "core:none"]], [["edge:1800"]]])("follows the growth %j", (profileGrowth) => {
    const store = open();
    store.set({profileGrowth});
    expect([store.value.to, readChip(store)]).toEqual([1_840, "Grows to 1,840"]);
  });

  test("shows what is priced for a stored link with two targets", () => {
    expect(readChip(open({to: 3_000}))).toBe("Grows to 1,540");
  });
});

describe("the CLI", () => {
  const files = {"telco.json": referenceCases.telco().saved.text};
  const readSettings = async (flags: string) =>
    JSON.parse(await commandOutput(`plan --scenario telco.json --format scenario ${flags}`, files));

  test("scales saved profiles with --clusters and --machines", async () => {
    const {classes} = await readSettings("--clusters 470 --machines 5110");
    expect(classes).toMatchObject([
      {clusters: 450, workers: 0},
      {clusters: 20, workers: 185}
    ]);
  });

  test("scales their growth with --to", async () => {
    expect((await readSettings("--to 3000")).profileGrowth).toEqual(["edge:2960", "core:none"]);
  });

  test("sweeps them", async () => {
    const {lines} = await commandLine("sweep --scenario telco.json --clusters 470,1880 --format ndjson", files);
    expect(lines.map((row) => JSON.parse(row))).toMatchObject([
      {clusters: 470, machines: 2_550, error: null},
      {clusters: 1_880, machines: 10_200, error: null}
    ]);
  });
});
