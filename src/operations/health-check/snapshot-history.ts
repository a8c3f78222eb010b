// Reads snapshot files, and arranges their snapshots into the history of one management cluster.

import {sort} from "d3-array";
import {withErrorPrefix} from "../../lib/common/text/parse.js";
import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import {type ManagementClusterSnapshot, parseClusterSnapshot} from "./snapshot.js";
import type {HealthCheckMessages} from "./tables.js";

export interface NamedTextFile {
  readonly name: string;
  readonly text: string;
}

/** A management cluster snapshot with the name of the file that it came from. */
export interface SnapshotWithFileName extends ManagementClusterSnapshot {
  file: string;
}

/** The snapshots of one management cluster over time. */
interface SnapshotHistory {
  /** The snapshots, oldest first and without duplicates. */
  snapshots: SnapshotWithFileName[];
  /** Sentences about snapshots that were ignored because they are duplicates or have no date. */
  notes: string[];
  /** A warning that some snapshots are from a different cluster, or "" if none are. */
  mixed: string;
}

/**
 * Parses a file that contains one snapshot, or several that the weekly CronJob has appended.
 *
 * @throws Error with a one-line description of the problem and how to fix it
 */
export function parseSnapshotFile({name, text}: NamedTextFile): SnapshotWithFileName[] {
  const sections = text.split(/(?<=^end \d+\s+)(?=headroom-cluster )/m);
  const errorPrefix = (index: number) => (sections.length > 1 ? `snapshot ${index + 1} of ${sections.length}:` : "");
  return sections.map((section, index) => ({
    ...withErrorPrefix(errorPrefix(index), () => parseClusterSnapshot(section)),
    file: name
  }));
}

/**
 * Returns whether two snapshots are from different management clusters. If the snapshots lack cluster fingerprints,
 * they count as different only if they have no infrastructure provider in common.
 */
function isOtherCluster(a: SnapshotWithFileName, b: SnapshotWithFileName): boolean {
  if (a.fingerprint && b.fingerprint) return a.fingerprint !== b.fingerprint;
  const [providersA = [], providersB = []] = [a, b].map(({controllers}) =>
    controllers.flatMap(({provider}) => (provider.startsWith("infrastructure-") ? provider : []))
  );
  return (
    providersA.length > 0 && providersB.length > 0 && !providersA.some((provider) => providersB.includes(provider))
  );
}

/**
 * Sorts the snapshots of one management cluster by date. The last entry in `snapshots` determines the cluster.
 * Duplicates, undated snapshots and those of other clusters are dropped and reported. If none is dated, the last is
 * kept.
 */
export function buildSnapshotHistory(
  snapshots: readonly SnapshotWithFileName[],
  texts: HealthCheckMessages
): SnapshotHistory {
  const last = snapshots.at(-1);
  const other = last && snapshots.find((snapshot) => isOtherCluster(snapshot, last));
  const sameCluster = snapshots.filter((snapshot) => last && !isOtherCluster(snapshot, last));
  const dated = sort(sameCluster, ({collectedAt}) => collectedAt).filter(({collectedAt}) => collectedAt);
  const history = dated.length
    ? dated.filter(({collectedAt}, index) => collectedAt !== dated[index + 1]?.collectedAt)
    : sameCluster.slice(-1);

  const notes = sameCluster.flatMap((snapshot) => {
    const duplicateFile =
      snapshot.collectedAt && history.find(({collectedAt}) => collectedAt === snapshot.collectedAt)?.file;
    if (history.includes(snapshot)) return [];
    return formatMessage(texts, `looks/${duplicateFile ? "twice" : "undated"}`, {
      file: snapshot.file,
      same: duplicateFile !== snapshot.file && duplicateFile
    });
  });
  const mixed = other
    ? formatMessage(texts, "looks/mixed", {one: other.file, other: other.file !== last.file && last.file})
    : "";

  return {snapshots: history, notes: [...new Set(notes)], mixed};
}
