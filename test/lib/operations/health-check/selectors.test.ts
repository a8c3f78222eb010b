import {expect, test} from "vitest";
import {managerNamespace} from "../../../../src/lib/operations/config/context.js";
import {tables} from "../../../config-context.js";
import {operations, verify} from "../../../library.js";

const {queries} = verify();
const all = [...operations.alerts, ...operations.queries, ...queries.map(({query}) => ({expr: query}))];

/** The patterns that a label has to match in any alert or query. */
function patternsOf(label: string): RegExp[] {
  const found = all.flatMap(({expr}) => [...expr.matchAll(new RegExp(`\\b${label}=~"([^"]+)"`, "g"))]);
  return [...new Set(found.map(([, pattern]) => pattern))].map((pattern) => new RegExp(`^(?:${pattern})$`));
}

test("alerts and queries find the managers of every provider and shard by their namespaces", () => {
  const namespaces = [...tables.managers.map(({namespace}) => namespace), managerNamespace(3)];
  const patterns = patternsOf("(?:exported_)?namespace").filter((pattern) => pattern.test("capi-system"));
  expect(patterns.length).toBeGreaterThan(0);
  for (const pattern of patterns) {
    expect([pattern, namespaces.filter((name) => !pattern.test(name))]).toEqual([pattern, []]);
    expect(["kube-system", "monitoring"].filter((name) => pattern.test(name))).toEqual([]);
  }
});

/** Reconciles are compared with a model of Cluster API's own managers, so that those of providers do not count. */
const OF_CAPI = String.raw`^(?:cluster|topology\/.*|machine.*|kubeadm.*)$`;

test("queries find the controllers of every provider, which are named after their kinds", () => {
  const kinds = tables.infrastructure.flatMap(({clusterKind, machineKind}) => [clusterKind, machineKind]);
  const names = kinds.map((kind) => kind.replace(/Template$/, "").toLowerCase());
  const patterns = [...patternsOf("controller"), ...patternsOf("name")].filter(
    (one) => one.test("kubeadmconfig") && one.source !== OF_CAPI
  );
  expect(patterns.length).toBeGreaterThan(0);
  for (const pattern of patterns) expect(names.filter((name) => !pattern.test(name))).toEqual([]);
});
