import {describe, expect, test} from "vitest";
import {formatShardControllerNamespace} from "../../../src/operations/config/context.js";
import {tables} from "../../support/config-context.js";
import {operations, verify} from "../../support/library.js";

const {queries} = verify();
const all = [...operations.alerts, ...operations.queries, ...queries.map(({query}) => ({expr: query}))];

/** Returns the regular expressions that alerts and queries apply to a label. */
function findLabelPatterns(label: string): RegExp[] {
  const found = all.flatMap(({expr}) => [...expr.matchAll(new RegExp(`\\b${label}=~"([^"]+)"`, "g"))]);
  return [...new Set(found.map(([, pattern]) => pattern))].map((pattern) => new RegExp(`^(?:${pattern})$`));
}

describe("PromQL label selectors", () => {
  test("match the controller namespaces of every provider and shard", () => {
    const namespaces = [...tables.managers.map(({namespace}) => namespace), formatShardControllerNamespace(3)];
    const patterns = findLabelPatterns("(?:exported_)?namespace").filter((pattern) => pattern.test("capi-system"));
    expect(patterns.length).toBeGreaterThan(0);
    for (const pattern of patterns) {
      expect([pattern, namespaces.filter((name) => !pattern.test(name))]).toEqual([pattern, []]);
      expect(["kube-system", "monitoring"].filter((name) => pattern.test(name))).toEqual([]);
    }
  });

  /** This selector excludes providers on purpose, because the reconcile model covers only Cluster API's controllers. */
  const CAPI_ONLY_PATTERN = String.raw`^(?:cluster|topology\/.*|machine.*|kubeadm.*)$`;

  test("match the controller names of every provider", () => {
    const kinds = tables.infrastructure.flatMap(({clusterKind, machineKind}) => [clusterKind, machineKind]);
    const names = kinds.map((kind) => kind.replace(/Template$/, "").toLowerCase());
    const patterns = [...findLabelPatterns("controller"), ...findLabelPatterns("name")].filter(
      (pattern) => pattern.test("kubeadmconfig") && pattern.source !== CAPI_ONLY_PATTERN
    );
    expect(patterns.length).toBeGreaterThan(0);
    for (const pattern of patterns) expect(names.filter((name) => !pattern.test(name))).toEqual([]);
  });
});
