import type {RuleRow} from "./schemas.js";
import {capiComponents} from "./vocabulary.js";

/** Whose flags and fields the flag catalogue lists. */
export const configComponents = [
  ...capiComponents,
  "etcd",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
  "kubelet",
  "kubeadm",
  "flowcontrol",
  "deployment",
  "prometheus",
  "kube-state-metrics",
  "thanos-sidecar",
  "thanos-query",
  "thanos-store",
  "thanos-compact",
  "cluster",
  "aws-ccm",
  "scale-test"
] as const;

/** Components of which the catalogue lists every flag, so that what it lacks does not exist. */
export const completeComponents = [...capiComponents, "etcd"] as const;

export type ConfigComponent = (typeof configComponents)[number];

type WithRules = {readonly tables: {readonly configRules: readonly RuleRow[]}};

export function configRule(context: WithRules, id: string): number {
  return configRuleRow(context, id).value;
}

export function configRuleRow({tables}: WithRules, id: string) {
  const row = tables.configRules.find((rule) => rule.id === id);
  if (!row) throw new Error(`flags/rules.csv: no row ${id}`);
  return row;
}

/** @throws Error that names a script or manifest that data/ does not have */
export function fileIn<T>(files: Readonly<Record<string, T>>, path: string): T {
  const file = files[path];
  if (file === undefined) throw new Error(`${path}: not found in data/scripts or data/manifests`);
  return file;
}

/** How a rule ends: in a comparison with its bound. */
export const BOUND = /(>=|<=|==|>|<) ([0-9.]+)$/;

/** Undefined for rules such as absent(up). */
export function alertBoundOf(expr: string): number | undefined {
  const bound = BOUND.exec(expr)?.[2];
  return bound === undefined ? undefined : Number(bound);
}
