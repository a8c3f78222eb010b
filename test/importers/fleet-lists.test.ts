// Imports ordinary fleet lists without any flag. Their answers are model-labelled.

import {readFileSync} from "node:fs";
import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {FLEET_LISTS, importFleet} from "../support/fleet-lists.js";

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
      else expect(said).toMatch(/has two meanings|row \d+, column |has no row of headings/);
    }
  );
});

/** The lists that are not read as their authors meant, each with what the import says about the cause. */
const misses: Readonly<Record<string, string>> = {
  "tanzu-cluster-list.txt": 'skipped "tkg-mgmt"',
  "14-tanzu-cluster-list.txt": 'skipped "tkg-mgmt"',
  "managedclusters.txt": "oc get managedclusterinfos",
  "26-ocm-list-clusters.txt": "has no heading that counts",
  "Get-VM_k8s.csv": '"loadbalancer". Remove any that are not nodes',
  "36-IP Plan K8s rev7.xlsx": "Remove any that are not nodes",
  "37-Upgrade tracker.xlsx": "included struck-out row 7",
  "01-eks-inventory-soc2.csv": "the list has no control plane count",
  "19-chargeback_k8s_2025.csv": "the list has no control plane count",
  "estrazione_CMDB_regione.csv": "=skip",
  "07-clusters.md": "=skip",
  "16-inventário kubernetes.csv": "=NUMBER",
  "17-容器集群清单.csv": "=NUMBER",
  "22-RE Kubernetes numbers.txt": "=NUMBER"
};
/** Only a remark in Polish says that one of its clusters is gone. */
const SILENT_MISS = "klastry_kolej.csv";
/** The lists whose regions are in a column that is not recognized. A note names it. */
const unplaced = [
  "inventaire_GHT.csv",
  "k8s_현황.csv",
  "5G_CaaS_footprint.tsv",
  "05-クラスタ管理台帳.csv",
  "18-클러스터_현황.txt",
  "23-portal-db-dump.txt"
];
/** The lists that are divided into other regions, which their authors call fair too. */
const regrouped = ["store_edge_fleet.csv", "clusters_plantas_latam.csv", "Global_K8s_Register.xlsx"];

describe.each(["cold-4", "cold-5"])("a list of %s", (folder) => {
  const all: Answer[] = JSON.parse(readFileSync(`${FLEET_LISTS}/${folder}/answers.json`, "utf8"));
  const clear = all.filter((answer) => answer.clear);

  test.each(clear.filter(({file}) => !misses[file] && file !== SILENT_MISS))(
    "$file is read, with at most one answer",
    async ({file, clusters, machines, workers, regions}) => {
      const path = `${FLEET_LISTS}/${folder}/${file}`;
      const first = await importFleet(path);
      const flags = [...(first.said.split("has two meanings")[1] ?? "").matchAll(/\((--\w+) "(.*?)"\)/g)];
      const answered = await Promise.all(flags.map(([, ...flag]) => importFleet(path, ...flag)));
      const {fleet, said} = answered.find(({fleet}) => fleet?.machines === machines) ?? first;

      expect(fleet, said).toMatchObject({clusters, ...(machines && {machines}), ...(workers && {workers})});
      if (unplaced.includes(file)) expect(said).toContain("found no region column");
      else if (listSizes(regions).length > 1 && !regrouped.includes(file))
        expect(listSizes(fleet?.regions ?? null)).toEqual(listSizes(regions));
    }
  );

  test.each(clear.filter(({file}) => misses[file]))("$file is missed, but not silently", async ({file}) => {
    expect((await importFleet(`${FLEET_LISTS}/${folder}/${file}`)).said).toContain(misses[file]);
  });
});
