import {mkdtempSync, readFileSync, rmSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {afterAll, beforeAll, expect, inject, test} from "vitest";
import {measureCapi} from "../../scripts/laboratory/capi-load.js";
import {capiFigureRow, capiObjectsRow, capiRunRow} from "../../scripts/laboratory/schemas.js";
import {readTable} from "../../src/lib/catalog/read-table.js";

const folder = mkdtempSync(join(tmpdir(), "headroom-cluster-"));
const said: string[] = [];
const [clusters, workers] = [3, 1];
const machines = clusters * (3 + workers);

beforeAll(async () => {
  if (inject("leftOut")) return;
  const options = {clusters: [clusters], workers: [workers], minutes: 0.1, settleSeconds: 0, out: folder};
  await measureCapi(options, (line) => said.push(line));
});
afterAll(() => rmSync(folder, {recursive: true}));

const table = <T extends Parameters<typeof readTable>[2]>(name: string, row: T) =>
  readTable(name, readFileSync(join(folder, `${name}.csv`), "utf8"), row);

test.skipIf(inject("leftOut"))(
  "the laboratory measures a fleet of three clusters, in rows that the tables take",
  () => {
    const runs = table("capi-runs", capiRunRow);
    expect(runs.map(({id}) => id)).toEqual([
      "rest-empty",
      "create-3x4",
      "rest-3x4",
      "restart-core-3x4",
      "restart-kcp-3x4"
    ]);
    const figures = new Map(table("capi-figures", capiFigureRow).map(({id, value}) => [id, value]));
    // Counted by hand on the real thing: ten custom resources for a cluster, three for a machine, six for the class.
    expect(figures.get("rest-3x4/store/custom-resources")).toBe(10 * clusters + 3 * machines + 6);
    for (const part of ["etcd", "api-server", "core", "kcp", "cabpk"])
      expect(figures.get(`rest-3x4/${part}/memory`)).toBeGreaterThan(20);
    expect(figures.get("create-3x4/etcd/writes")).toBeGreaterThan(10 * machines);
    expect(figures.get("restart-core-3x4/core/requests")).toBeGreaterThan(machines);
  }
);

test.skipIf(inject("leftOut"))("the laboratory counts what is stored by kind", () => {
  const fleet = table("capi-objects", capiObjectsRow).filter(({run}) => run === "rest-3x4");
  const objects = new Map(fleet.map((row) => [row.type, row]));
  expect(objects.get("machines.cluster.x-k8s.io")?.count).toBe(machines);
  expect(objects.get("clusters.cluster.x-k8s.io")?.count).toBe(clusters);
  expect(objects.get("machines.cluster.x-k8s.io")?.managedFieldsShare).toBeGreaterThan(0.2);
});

test.skipIf(inject("leftOut"))("the laboratory says what it does, and how much time is left", () => {
  expect(said.join("\n")).toMatch(/12 of 12 machines are available after .* left\./);
});
