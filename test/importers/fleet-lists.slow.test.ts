// Imports ordinary fleet lists without any flag. Their answers are model-labelled.

import {readFileSync} from "node:fs";
import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {FLEET_LISTS, importFleet, tryFlags} from "../support/fleet-lists.js";

describe("a known list", () => {
  const answers = csvParse(readFileSync(`${FLEET_LISTS}/known/expected.csv`, "utf8"));
  // Nothing in these lists shows what their numbers count, so each takes the answer to one question.
  const choices: Readonly<Record<string, string>> = {
    "hotel-group.csv": "Prod Nodes=machinesInRow,Non-Prod Nodes=machinesInRow",
    "miner.csv": "Production=clusters,Test=clusters,Development=clusters"
  };

  test.each([...answers])("$file has $clusters clusters", async ({file = "", clusters, machines, regions}) => {
    const path = `${FLEET_LISTS}/known/${file}`;
    const choice = choices[file];
    if (choice) expect((await importFleet(path)).said).toContain(`(--columns "${choice}")`);

    const {input, fleet, said} = await importFleet(path, ...(choice ? ["--columns", choice] : []));
    expect(fleet, said).toMatchObject({clusters: Number(clusters), ...(machines && {machines: Number(machines)})});
    if (regions) expect(input?.regions?.length ?? 1).toBe(Number(regions));
  });
});

interface Answer {
  readonly file: string;
  readonly clear: boolean;
  readonly clusters: number;
  readonly machines: number | null;
  readonly workers: number | null;
  readonly regions: Readonly<Record<string, number>> | null;
}

// The authors spell regions in their own way, so only the sizes are compared.
const listSizes = (regions: Answer["regions"]) =>
  Object.values(regions ?? {})
    .filter(Boolean)
    .sort();

describe.each(["cold-1", "cold-2", "cold-3"])("a list of %s", (folder) => {
  const answers: Answer[] = JSON.parse(readFileSync(`${FLEET_LISTS}/${folder}/answers.json`, "utf8"));

  test.each(answers.filter(({clear}) => clear))(
    "$file is read",
    async ({file, clusters, machines, workers, regions}) => {
      const {fleet, said} = await importFleet(`${FLEET_LISTS}/${folder}/${file}`);
      expect(fleet, said).toMatchObject({clusters, ...(machines && {machines}), ...(workers && {workers})});
      if (listSizes(regions).length > 1) expect(listSizes(fleet?.regions ?? null)).toEqual(listSizes(regions));
    }
  );

  test.each(answers.filter(({clear}) => !clear))(
    "$file is counted, or refused with a cause",
    async ({file, clusters}) => {
      const {fleet, said} = await importFleet(`${FLEET_LISTS}/${folder}/${file}`);
      if (fleet) expect(fleet.clusters).toBe(clusters);
      else expect(said).toMatch(/has \d+ open rows?|has no row of headings/);
    }
  );
});

/** The lists whose proposal is wrong, as it was in 0.12.0. Their account shows what was counted. */
const misses = [
  "tanzu-cluster-list.txt",
  "klastry_kolej.csv",
  "14-tanzu-cluster-list.txt",
  "19-chargeback_k8s_2025.csv"
];
/** The lists whose region column is not recognized, or that are divided in another way that their authors call fair. */
const otherRegions = ["5G_CaaS_footprint.tsv", "18-클러스터_현황.txt", "23-portal-db-dump.txt"];

describe.each([
  ["cold-4", 18],
  ["cold-5", 18]
])("the lists of %s", (folder, unaided) => {
  const all: Answer[] = JSON.parse(readFileSync(`${FLEET_LISTS}/${folder}/answers.json`, "utf8"));

  test("get their totals or are open, and never get others silently", async () => {
    let right = 0;
    for (const {file, clusters, machines, workers, regions} of all.filter(
      ({file, clear}) => clear && !misses.includes(file)
    )) {
      const {fleet, said} = await importFleet(`${FLEET_LISTS}/${folder}/${file}`);
      if (fleet) expect(fleet, said).toMatchObject({clusters, ...(machines && {machines}), ...(workers && {workers})});
      if (fleet && listSizes(regions).length > 1 && !otherRegions.includes(file))
        expect(listSizes(fleet.regions), said).toEqual(listSizes(regions));
      right += Number(fleet !== undefined);
    }
    expect(right).toBe(unaided);
  }, 60_000);
});

test.each([
  ["cold-4/Klusteröversikt.xlsx", "--columns", "Kontrollplansnoder=controlPlaneMachines,Arbetsnoder=workers"],
  ["cold-4/Get-VM_k8s.csv", "--cells", "K8sRole:loadbalancer=skip"],
  ["cold-4/Clusterliste_Werke.csv", "--cells", "Status=in Betrieb"],
  ["cold-4/klastry_kolej.csv", "--cells", "Uwagi:zlikwidowany 11.2024=skip"],
  ["cold-5/15-Get-K8sClusters.csv", "--columns", "LinuxNodeCount=workers,WindowsNodeCount=workers"],
  [
    "cold-5/17-容器集群清单.csv",
    "--cells",
    "运行状态:已下线=skip,Master节点数:托管=0",
    "--columns",
    "Node节点数=workers"
  ],
  ["cold-5/36-IP Plan K8s rev7.xlsx", "--cells", "Role:VIP (virtual IP)=skip"]
])("%s gets its totals with %s %s", async (path, ...flags) => {
  const [folder, name] = path.split("/");
  const answers: Answer[] = JSON.parse(readFileSync(`${FLEET_LISTS}/${folder}/answers.json`, "utf8"));
  const {clusters, machines} = answers.find(({file}) => file === name) ?? {};
  const {fleet, said} = await importFleet(`${FLEET_LISTS}/${path}`, ...flags);
  expect(fleet, said).toMatchObject({clusters, machines});
});

test.each([
  ["cold-4/Global_K8s_Register.xlsx", "30/307"],
  ["cold-5/32-Global K8s Estate.xlsx", "30/339"]
])("%s gets its totals with a printed choice of sheets", async (path, totals) => {
  expect(await tryFlags(`${FLEET_LISTS}/${path}`)).toContain(totals);
});
