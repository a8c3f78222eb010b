import {sort} from "d3-array";
import {formatMessage} from "../../model/messages.js";
import {withErrorPrefix} from "../../text/parse.js";
import {readCluster} from "./cluster.js";
import type {VerifyTexts} from "./tables.js";

export interface TextFile {
  readonly name: string;
  readonly text: string;
}

export type Look = ReturnType<typeof readLooks>[number];

/**
 * Reads the looks at a cluster that a file has: one, or the weeks of the CronJob one after the other.
 *
 * @throws Error with one line of what is wrong with the file and what to do instead
 */
export function readLooks({name, text}: TextFile) {
  const parts = text.split(/(?<=^end \d+\s+)(?=headroom-cluster )/m);
  const called = (index: number) => (parts.length > 1 ? `snapshot ${index + 1} of ${parts.length}:` : "");
  return parts.map((part, index) => ({...withErrorPrefix(called(index), () => readCluster(part)), file: name}));
}

/** Without fingerprints, clusters that have no provider of infrastructure in common are taken for two. */
function isOtherCluster(a: Look, b: Look): boolean {
  if (a.fingerprint && b.fingerprint) return a.fingerprint !== b.fingerprint;
  const [own = [], others = []] = [a, b].map(({managers}) =>
    managers.flatMap(({provider}) => (provider.startsWith("infrastructure-") ? provider : []))
  );
  return own.length > 0 && others.length > 0 && !own.some((provider) => others.includes(provider));
}

/**
 * The looks at the cluster of the last one that is given, the oldest first, and each once. `notes` say what was left out,
 * and `mixed` that there are looks at another cluster.
 */
export function seriesOf(given: readonly Look[], texts: VerifyTexts) {
  const last = given.at(-1);
  const other = last && given.find((look) => isOtherCluster(look, last));
  const own = given.filter((look) => last && !isOtherCluster(look, last));
  const dated = sort(own, ({taken}) => taken).filter(({taken}) => taken);
  const looks = dated.length ? dated.filter(({taken}, index) => taken !== dated[index + 1]?.taken) : own.slice(-1);
  const notes = own.flatMap((look) => {
    const same = look.taken && looks.find(({taken}) => taken === look.taken)?.file;
    if (looks.includes(look)) return [];
    return formatMessage(texts, `looks/${same ? "twice" : "undated"}`, {
      file: look.file,
      same: same !== look.file && same
    });
  });
  const mixed = other
    ? formatMessage(texts, "looks/mixed", {one: other.file, other: other.file !== last.file && last.file})
    : "";
  return {looks, notes: [...new Set(notes)], mixed};
}
