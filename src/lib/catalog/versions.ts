import type {CapiDefault} from "./reference-schemas.js";
import type {CapiComponent, CapiSetting} from "./vocabulary.js";

/** Below 0, 0 or above 0 as the first version lies before, at or after the second; v1.9 lies before v1.13. */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [numbersOf(a), numbersOf(b)];
  const difference = left.map((number, index) => number - (right[index] ?? 0)).find((step) => step !== 0);
  return difference ?? 0;
}

export const minorOf = (version: string) => version.split(".").slice(0, 2).join(".");

export const isMinor = (version: string) => version === minorOf(version);

/** Whether a version is at another or after it; a minor such as v1.7 stands for its newest patch. */
export function hasReached(version: string, from: string): boolean {
  return compareVersions(isMinor(version) ? minorOf(from) : from, version) <= 0;
}

function numbersOf(version: string): [number, number, number] {
  const match = /^v(\d+)\.(\d+)(?:\.(\d+))?$/.exec(version);
  if (!match) throw new Error(`${version}: must be a version such as v1.13 or v1.13.0`);
  const [, major, minor, patch = "0"] = match;
  return [Number(major), Number(minor), Number(patch)];
}

interface Defaults {
  readonly capiDefaults: readonly CapiDefault[];
}

/**
 * The default of a manager at a version of its product, null where nothing limits on the client's side, undefined
 * where the version has no such setting. Core, control plane and bootstrap go by the version of Cluster API. A minor
 * such as v1.7 stands for its newest patch.
 */
export function defaultOf(
  catalog: Defaults,
  component: CapiComponent,
  what: CapiSetting,
  version: string,
  reconciler = ""
): number | null | undefined {
  return defaultRow(catalog, component, what, version, reconciler)?.value;
}

export function defaultRow(
  {capiDefaults}: Defaults,
  component: CapiComponent,
  what: CapiSetting,
  version: string,
  reconciler = ""
): CapiDefault | undefined {
  return capiDefaults.find(
    (row) =>
      row.component === component && row.what === what && row.reconciler === reconciler && appliesAt(row, version)
  );
}

export function appliesAt({since, until}: Pick<CapiDefault, "since" | "until">, version: string): boolean {
  return hasReached(version, since) && (until === null || !isAfter(version, until));
}

/** A minor stands for its newest patch, so that it lies after a patch of its own. */
function isAfter(version: string, until: string): boolean {
  if (isMinor(until)) return compareVersions(minorOf(version), until) > 0;
  return isMinor(version) ? compareVersions(version, minorOf(until)) >= 0 : compareVersions(version, until) > 0;
}
