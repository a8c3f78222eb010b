// Reads and writes the record of where management clusters run. An entry such as "Frankfurt:2:Zurich:Brno@production"
// names a hub, its number of management clusters, the other regions that it manages and any environment.

import {quoteForMessage} from "../../common/text/parse.js";
import type {Check} from "./record-shape.js";

export interface KeptHub {
  readonly hub: string;
  readonly count: number;
  readonly regions: readonly string[];
  /** It is "" unless environments or customers have their own management clusters. */
  readonly environment: string;
}

export function parseKeptHub(entry: string): KeptHub {
  const [placed = "", environment = ""] = entry.split(/@(.*)/);
  const [hub = "", count, ...regions] = placed.split(":");
  return {hub, count: Number(count), regions, environment};
}

export const formatKeptHub = ({hub, count, regions, environment}: KeptHub): string =>
  [hub, count, ...regions].join(":") + (environment && `@${environment}`);

const ENTRY = /^[^:@,\p{Cc}]+:[1-9]\d{0,2}(:[^:@,\p{Cc}]+)*(@[^,\p{Cc}]+)?$/u;

export const isKeptHub: Check = (value, path) =>
  typeof value === "string" && ENTRY.test(value)
    ? ""
    : `must have hub:count:region entries${path && ` in ${path}`}, such as Frankfurt:1:Zurich:Brno, got ${quoteForMessage(value ?? null)}`;

export function validateKeptHubs(entries: readonly string[]): {value: string[]} | {problem: string} {
  const problem = entries.map((entry) => isKeptHub(entry, "")).find(Boolean);
  return problem ? {problem} : {value: [...entries]};
}

/** Returns the entries with their regions renamed. `rename` returns `undefined` for a region that is removed. */
export const renameKeptHubs = (entries: readonly string[], rename: (name: string) => string | undefined): string[] =>
  entries.map(parseKeptHub).flatMap((kept) => {
    const hub = rename(kept.hub);
    return hub ? formatKeptHub({...kept, hub, regions: kept.regions.flatMap((name) => rename(name) ?? [])}) : [];
  });

interface KeptSettings {
  readonly keptPlacement: readonly string[];
  readonly lockHardware: boolean;
  readonly approved: {readonly placement?: readonly string[]} | null;
}

/** Lists the hubs that an environment keeps. An approval is newer than the setting, unless a lock wrote that. */
export function listKeptHubs({keptPlacement, lockHardware, approved}: KeptSettings, environment = ""): KeptHub[] {
  const entries = lockHardware && keptPlacement.length ? keptPlacement : (approved?.placement ?? keptPlacement);
  return entries.map(parseKeptHub).filter((kept) => kept.environment === environment);
}
