// Builds the Kustomize patches that change a provider's cluster template.

import {group} from "d3-array";
import {toClusterctlTemplateYaml} from "../template-renderer.js";

/**
 * A Kustomize patch for a cluster template. `kind`, `name` (a regular expression), `version` and `labelSelector` select
 * the objects to patch.
 */
export interface ClusterTemplatePatch {
  readonly kind?: string;
  readonly name?: string | undefined;
  readonly version?: string | undefined;
  readonly labelSelector?: string;
  /** The fields to merge into the objects. */
  readonly fields?: {readonly metadata?: object; readonly [field: string]: unknown};
  /** The JSON patch operations to apply instead of merging fields. */
  readonly operations?: readonly object[];
}

/** Matches the names that providers' cluster templates give to a worker-only machine template, such as "prod-md-0". */
export const WORKER_TEMPLATE_NAME_PATTERN = ".*-(md-0|worker)";

/** Builds a Kustomize patch. Kustomize selects objects by `target`, and ignores the kind and name in the patch. */
export function toKustomizePatch({fields = {}, operations, ...target}: ClusterTemplatePatch): {
  target: object;
  patch: string;
} {
  const {metadata, ...rest} = fields;
  const merged = {
    kind: target.kind ?? "SelectedByTarget",
    metadata: {name: "selected-by-target", ...metadata},
    ...rest
  };
  return {target, patch: toClusterctlTemplateYaml([operations ?? merged])};
}

export const toObjectDeletionPatch = (target: ClusterTemplatePatch): ClusterTemplatePatch => ({
  ...target,
  fields: {$patch: "delete"}
});

/** Returns a change that merges fields into the machine specification of the matching machine templates. */
export const buildMachineTemplatePatch = (kind: string, spec: object, name?: string): ClusterTemplatePatch => ({
  kind,
  name,
  fields: {spec: {template: {spec}}}
});

const isPlainObject = (value: unknown): value is Record<string, unknown> => value?.constructor === Object;

function deepMerge(base: unknown, override: unknown): unknown {
  if (!isPlainObject(base) || !isPlainObject(override)) return override;
  const merged = Object.entries(override).map(([key, value]) => [key, deepMerge(base[key], value)]);
  return {...base, ...Object.fromEntries(merged)};
}

/** Combines the merge patches that have the same target. */
export function mergePatchesByTarget(changes: readonly ClusterTemplatePatch[]): ClusterTemplatePatch[] {
  const groups = group(changes, ({kind, name, version}) => `${kind} ${name} ${version}`);
  return [...groups.values()].map((same) => same.reduce<unknown>(deepMerge, {}) as ClusterTemplatePatch);
}
