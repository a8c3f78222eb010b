import {describe, expect, test} from "vitest";
import {formatToAboutThreeDigits} from "../../src/lib/common/text/format.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {concurrentJob, fioFile, fioJob} from "../operations/health-check/fio-results.js";
import {healthyResponses, vectorResponse} from "../operations/health-check/prometheus-responses.js";
import {commandLine} from "../support/cli-files.js";
import {formatSnapshot, lines} from "../support/cluster-snapshot.js";
import {pricedCatalog} from "../support/library.js";

const [cluster, machineObject] = ["Cluster", "Machine"].map((kind) => ({apiVersion: "cluster.x-k8s.io/v1beta2", kind}));
const files: Record<string, string> = {
  "good.json": fioFile(fioJob(), concurrentJob),
  "slow.json": fioFile(fioJob({iops: 90, sync: {50: 4, 99: 31}})),
  "reads.json": fioFile(fioJob({read: {total_ios: 5}})),
  "cut.json": fioFile(fioJob()).slice(0, 200),
  "answers.json": JSON.stringify(healthyResponses),
  "objects.json": JSON.stringify({
    kind: "List",
    items: [cluster, cluster, machineObject, machineObject, machineObject]
  }),
  "pods.json": '{"kind": "List", "items": [{"apiVersion": "v1", "kind": "Pod"}]}',
  "etcd-size.json": JSON.stringify(vectorResponse(["7e9"])),
  "memory.json": JSON.stringify({"api-memory": vectorResponse(["40e9"])}),
  "a.json": '{"clusters": 10}'
};

const headroom = (args: string) => commandLine(args, files);

describe("headroom verify", () => {
  test("uses the worst fio result from one or more files", async () => {
    files["nodes.json"] = `${files["slow.json"]}\n${files["good.json"]}`;
    const fleet = "verify --clusters 300 --basis guide";
    for (const fioFlags of ["--fio nodes.json", "--fio slow.json --fio good.json", "--fio=good.json --fio=slow.json"]) {
      const {output, over} = await headroom(`${fleet} ${fioFlags}`);
      expect(over).toMatch(/^targets missed: fdatasync p99 measured 31 ms/);
      expect(output).toContain("\n\nInputs: 2 fio results. The worst result is used.\n\n");
    }
    expect((await headroom(`${fleet} --fio slow.json --fio good.json`)).output).toContain("slow.json");
  });

  test("counts a Kubernetes object once if it appears in several --objects files", async () => {
    const fleet = "verify --clusters 300 --basis guide";
    const machine = (name: string) => ({...machineObject, metadata: {name, namespace: "a"}});
    files["a.list"] = JSON.stringify({kind: "List", items: [machine("1"), machine("2")]});
    files["b.list"] = JSON.stringify({kind: "List", items: [machine("2"), machine("3")]});
    const {output} = await headroom(`${fleet} --objects a.list --objects b.list --fio good.json --format json`);
    expect(JSON.parse(output)).toMatchObject({
      read: {fio: 1, prometheus: 0, objects: 2, repeatedObjects: 1},
      prometheus: {kinds: [{kind: "Machine", count: 3}]}
    });
    expect((await headroom(`${fleet} --objects a.list --objects b.list`)).output).toContain(
      "Inputs: 2 object lists. 1 object was listed more than once and counted only once."
    );
  });

  test("exits with status 4 if no Prometheus result is usable", async () => {
    const range = {status: "success", data: {resultType: "matrix", result: []}};
    for (const answer of [vectorResponse(), {status: "error", error: "timeout"}, vectorResponse(["NaN"]), range]) {
      files["nothing.json"] = JSON.stringify({"etcd-size": answer, "fsync-p99": answer});
      const {output, over, exitCode} = await headroom("verify --prometheus nothing.json");
      expect([over, exitCode]).toEqual(["nothing was checked", 4]);
      expect(output).toMatch(/^The plan has no targets or hard limits for the measured metrics/);
    }
  });

  test("takes the fleet size from Prometheus unless a flag sets it", async () => {
    const provider = vectorResponse(["1700", {resource: "awsmachines"}]);
    files["fleet.json"] = JSON.stringify({
      clusters: vectorResponse(["85"]),
      machines: vectorResponse(["1700"]),
      provider
    });
    const verifyFleet = async (flags: string) => {
      const {output} = await headroom(`verify --prometheus fleet.json --format json${flags}`);
      const {demand, limits} = JSON.parse(output).prometheus;
      return [demand[0].modelled.likely, limits.map(({id}: {id: string}) => id)];
    };
    expect(await verifyFleet("")).toEqual([85, []]);
    expect(await verifyFleet(" --clusters 300 --vm-manager-scope management-cluster")).toEqual([300, ["prism-vms"]]);
  });

  test("checks the etcd database size against the measured quota in preference to the planned one", async () => {
    const size = vectorResponse(["2200000000"]);
    files["planned.json"] = JSON.stringify({"etcd-size": size});
    files["real.json"] = JSON.stringify({"etcd-size": size, "etcd-quota": vectorResponse([String(2 * 2 ** 30)])});
    expect((await headroom("verify --clusters 1500 --basis guide --prometheus planned.json")).over).toBe("");
    const {over, output} = await headroom("verify --clusters 1500 --basis guide --prometheus real.json");
    // 75% of 2 GiB is 1,610.6 MB.
    expect(over).toBe("targets missed: the etcd database is 2,200 MB; the limit is 1,611 MB (75% of your 2 GiB quota)");
    expect(output).toContain("75% of your 2 GiB quota");
  });

  test("compares measured memory with the node size from the selected price book", async () => {
    const fleet = "--clusters 900 --machines 14000 --provider vsphere";
    for (const priceBook of ["onprem", "aws"] as const) {
      const {over} = await headroom(`verify ${fleet} --price-book ${priceBook} --prometheus memory.json`);
      const priced = plan(
        {clusters: 900, machines: 14_000, provider: "vsphere", priceBook},
        await pricedCatalog(priceBook)
      );
      const machine = priced.provisioned?.lines.find(({lineId}) => lineId === "mc1-control-plane")?.memoryGiB.plan ?? 0;
      expect(machine).toBeGreaterThan(0);
      expect(over).toContain(
        `the limit is ${formatToAboutThreeDigits(Math.round(0.6 * machine))} GiB at the planned node size`
      );
    }
  });

  test("--cluster checks the database size only against the smallest quota of any etcd member", async () => {
    const raised = "etcd --quota-backend-bytes=8589934592";
    const members = lines.flatMap((line) => (line.startsWith("etcd") ? [raised, "etcd", raised] : line));
    files["cluster.txt"] = formatSnapshot(members).replace("1.5e+09", "1.8e+09");
    const {output, over} = await headroom("verify --cluster cluster.txt");
    expect(over).toBe("targets missed: the etcd database is 1,800 MB; the limit is 1,611 MB (75% of your 2 GiB quota)");
    expect(output).toMatch(/^Address the etcd quota first: the database is 84% full/);
    expect(output).toContain("Inputs: cluster snapshot.");
    expect(output).not.toMatch(/6,442|<= 6 GiB|Above recommended levels|not measured|not queried/);
  });

  test("--cluster reports that the etcd quota is unknown if it was not collected", async () => {
    files["managed.txt"] = formatSnapshot(lines.map((line) => (line.startsWith("etcd") ? "unread etcd" : line)));
    const {output} = await headroom("verify --cluster managed.txt");
    expect(output.replace(/\s+/g, " ")).toContain("your actual quota is unknown");
  });

  test("--print fio prints the command and warns against running it on live etcd", async () => {
    const {output, said: messages} = await headroom("verify --print fio");
    expect(messages).toEqual([expect.stringMatching(/^Do not run this test on a live etcd node.*--print promql$/)]);
    expect(output).toMatch(/^fio /);
  });
});
