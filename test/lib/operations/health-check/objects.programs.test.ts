import {execFileSync} from "node:child_process";
import {chmodSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {expect, test} from "vitest";
import {fleetOf} from "../../../../lab/capi-tables.js";
import {measuredAgainst} from "../../../../src/lib/operations/health-check/compare.js";
import {resultsOf} from "../../../../src/lib/operations/health-check/measurements.js";
import {
  answersOfList,
  countObjects,
  readObjectLists,
  storedByKind
} from "../../../../src/lib/operations/health-check/objects.js";
import {readPrometheus} from "../../../../src/lib/operations/health-check/prometheus.js";
import {asInputs} from "../../../../src/lib/operations/health-check/verdict.js";
import {plan} from "../../../../src/lib/plan/plan.js";
import {catalog, reference, verify} from "../../../library.js";
import {folderOfTest} from "../../../temporary.js";
import {vector} from "./answers.js";
import {items, list} from "./listed-objects.js";

/** Types of the model as etcd's keys name them. */
const plural = (type: string) => `${type.toLowerCase()}s`;

test("storedByKind(load) has the objects of every kind that a real Cluster API stored, and their bytes", () => {
  for (const run of reference.capiRuns.filter(({state, clusters}) => state === "rest" && clusters > 0)) {
    const [load] = plan(fleetOf(run), catalog).demand.managementClusters;
    if (!load) throw new Error("no management cluster");
    const kinds = storedByKind(load, "in-memory", catalog);
    for (const {type, count, megabytes} of kinds.filter(({customResource}) => customResource)) {
      const measured = reference.capiObjects.find(
        (row) => row.run === run.id && row.type.split(".")[0] === plural(type)
      );
      const ofClass = {DevMachineTemplate: 2, KubeadmConfigTemplate: 1}[type] ?? 0; // belong to the class of clusters
      expect([run.id, type, measured?.count]).toEqual([run.id, type, count + ofClass]);
      const error = (megabytes * 1e6) / (count * (measured?.meanBytes ?? 0)) - 1;
      // The sizes were fitted to the snapshots alone; templates of the class are smaller, and half of those of one cluster.
      const most = run.section === "Snapshots" ? 0.05 : ofClass ? 0.3 : 0.25;
      expect([run.id, type, Math.abs(error) < most]).toEqual([run.id, type, true]);
    }
  }
});

const {queries} = verify();
const fleet = plan({clusters: 2, machines: 10}, catalog);
const readList = (text: string) => countObjects(readObjectLists(text));

test("readObjectLists(text) counts and weighs the objects of each kind, largest first", () => {
  const {kinds, controlPlaneMachines} = readList(list(items));
  expect(kinds.map(({kind, count}) => `${count} ${kind}`)).toEqual([
    "24 KubeadmConfig",
    "24 AWSMachine",
    "24 Machine",
    "6 MachineDeployment",
    "3 AWSCluster",
    "3 Cluster"
  ]);
  expect(kinds[0]?.bytes).toBe(24 * JSON.stringify(items.at(-1)).length);
  expect(controlPlaneMachines).toBe(9);
});

test("readObjectLists(text) reads what jq .items leaves of a list", () => {
  expect(readList(JSON.stringify(items)).kinds).toEqual(readList(list(items)).kinds);
});

test("countObjects(lists) adds up namespaces and management clusters, and counts an object once", () => {
  const machine = (name: string, uid?: string) => ({
    apiVersion: "cluster.x-k8s.io/v1beta2",
    kind: "Machine",
    metadata: {name, namespace: "fleet", ...(uid && {uid})}
  });
  const counted = (...lists: readonly (readonly object[])[]) => {
    const {kinds, ...all} = countObjects(readObjectLists(lists.map((objects) => list(objects)).join("\n")));
    return [all.lists, kinds[0]?.count, all.repeated];
  };
  expect(counted([machine("a"), machine("b")], [machine("c")])).toEqual([2, 3, 0]);
  expect(counted([machine("a"), machine("b")], [machine("b")])).toEqual([2, 2, 1]);
  // the same name in two management clusters
  expect(counted([machine("a", "1")], [machine("a", "2")], [machine("a", "2")])).toEqual([3, 2, 1]);
  // as `kubectl get machine a --output json` and `jq .items[]` write them
  expect(readList(["a", "b"].map((name) => JSON.stringify(machine(name))).join("\n")).kinds[0]?.count).toBe(2);
});

/** What the API server answers to the script, in the order of its keys; two machines a page. */
const pages: Record<string, string> = {
  "clusters?limit=500&continue=": page("Cluster", [served("Cluster", "c")]),
  "machines?limit=500&continue=": page("Machine", [served("Machine", "m1", true), served("Machine", "m2")], "next"),
  "machines?limit=500&continue=next": page("Machine", [served("Machine", "m3")])
};

function served(kind: string, name: string, isControlPlane = false) {
  const labels = {"cluster.x-k8s.io/cluster-name": "c", ...(isControlPlane && {"cluster.x-k8s.io/control-plane": ""})};
  const ownerReferences = [{apiVersion: "cluster.x-k8s.io/v1beta2", kind: "Cluster", name: "c", uid: "uid-of-owner"}];
  const managedFields = [{manager: "capi", fieldsV1: {"f:labels": {"f:cluster.x-k8s.io/control-plane": {}}}}];
  const metadata = {
    labels,
    managedFields,
    name,
    namespace: "fleet",
    ownerReferences,
    resourceVersion: "7",
    uid: `uid-${name}`
  };
  return {apiVersion: "cluster.x-k8s.io/v1beta2", kind, metadata, spec: {text: `"a" {b}, <c>`}};
}

function page(kind: string, objects: readonly object[], next?: string): string {
  const metadata = {...(next && {continue: next, remainingItemCount: 1}), resourceVersion: "9"};
  return `${JSON.stringify({apiVersion: "cluster.x-k8s.io/v1beta2", items: objects, kind: `${kind}List`, metadata})}\n`;
}

/** Runs the script with a kubectl that has these pages. */
function runScript(answers: Record<string, string>): string {
  const folder = folderOfTest();
  for (const [request, answer] of Object.entries(answers)) writeFileSync(join(folder, request), answer);
  writeFileSync(
    join(folder, "kubectl"),
    `#!/bin/sh
if [ "$1" = api-resources ]; then
  echo "clusters   cl   cluster.x-k8s.io/v1beta2   true   Cluster"
  echo "machines        cluster.x-k8s.io/v1beta2   true   Machine"
else cat "${folder}/\${3##*/}"; fi\n`
  );
  chmodSync(join(folder, "kubectl"), 0o755);
  const env = {...process.env, PATH: `${folder}:${process.env.PATH}`};
  execFileSync("bash", ["-c", verify().objectsScript], {cwd: folder, env, stdio: "ignore"});
  return readFileSync(join(folder, "headroom-objects.txt"), "utf8");
}

test("the script that lists objects writes what kubectl's own list has, in a line for each", () => {
  const objects = [
    served("Cluster", "c"),
    served("Machine", "m1", true),
    served("Machine", "m2"),
    served("Machine", "m3")
  ];
  const written = runScript(pages);
  expect(written.split("\n").slice(0, 2)).toEqual([
    `cluster.x-k8s.io/v1beta2 Cluster uid-c ${JSON.stringify(objects[0]).length} 0`,
    `cluster.x-k8s.io/v1beta2 Machine uid-m1 ${JSON.stringify(objects[1]).length} 1`
  ]);
  expect(readList(written)).toEqual(readList(list(objects)));
  expect(readList(written).controlPlaneMachines).toBe(1);
  expect(readList(written + written)).toMatchObject({lists: 2, repeated: 4});
});

test("readObjectLists(text of the script) refuses a list that is not whole", () => {
  const written = runScript(pages);
  const {"machines?limit=500&continue=next": _, ...cut} = pages;
  expect(() => readList(runScript(cut))).toThrowError(
    'line 4 is invalid: "not listed: machines.cluster.x-k8s.io/v1beta2". Create the list with headroom-objects.sh'
  );
  expect(() => readList(written.slice(0, written.indexOf("objects")))).toThrowError("truncated after 4 objects");
  expect(() => readList(written.replace(/.*m2.*\n/, ""))).toThrowError('line 4 is invalid: "objects 4"');
  expect(() => readList("objects 0\n")).toThrowError("the list is empty");
});

test("answersOfList(list) answers the queries that count objects", () => {
  const byQuery = answersOfList(readList(list(items)));
  const values = [...byQuery].map(([id, answer]) => [id, "samples" in answer && answer.samples[0]?.value]);
  expect(Object.fromEntries(values)).toEqual({
    clusters: 3,
    machines: 24,
    "machine-deployments": 6,
    "control-plane-machines": 9,
    "capi-resources": 84,
    "largest-type": 24,
    provider: 24
  });
  const machinesAlone = answersOfList(readList(list(items.slice(3, 27))));
  expect([...machinesAlone.keys()]).toEqual(["machines", "control-plane-machines", "largest-type"]);
});

test("measuredAgainst(plan, answers, against, list) puts both beside the plan, and the scenario can be filled in from them", () => {
  const answers = readPrometheus(JSON.stringify({clusters: vector(["7"]), "etcd-size": vector(["9e6"])}), queries);
  const measured = measuredAgainst(fleet, answers, {...verify(), catalog}, readList(list(items)));
  expect(measured?.values.flatMap(({query, value}) => (value === null ? [] : [`${query.id} ${value}`]))).toContain(
    "etcd-size 9"
  );
  const input = asInputs(measured?.values ?? [], fleet, {clusters: 2});
  expect(input).toMatchObject({clusters: 3, machines: 24, machineDeployments: 2, provider: "aws"});
  expect(resultsOf({}, fleet, {...verify(), catalog}).measured).toBeUndefined();
});

test("measuredAgainst(plan, [], against, list) compares kind by kind, as far as the plan has them", () => {
  const kinds = measuredAgainst(fleet, [], {...verify(), catalog}, readList(list(items))).kinds;
  expect(kinds.map(({kind, count, planned}) => [kind, count, planned?.count ?? null])).toEqual([
    ["KubeadmConfig", 24, 10],
    ["AWSMachine", 24, null],
    ["Machine", 24, 10],
    ["MachineDeployment", 6, 2],
    ["AWSCluster", 3, null],
    ["Cluster", 3, 2]
  ]);
});
