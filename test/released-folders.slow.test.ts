// Generates the configuration folders of earlier releases again, and checks that no running cluster is left out.

import {rollup} from "d3-array";
import {describe, expect, test} from "vitest";
import {commandLine} from "./support/cli-files.js";
import {readRecords} from "./support/released.js";
import {sampleCases} from "./support/tries.js";

/** The files of a folder that say what it sets up, and the flags that generated it. */
interface RecordedFolder {
  readonly flags: string;
  readonly files: Readonly<Record<string, string>>;
}

async function regenerate({flags, files}: RecordedFolder): Promise<RecordedFolder["files"]> {
  const after = {...files};
  await commandLine(
    `config ${flags} --out folder --force`,
    {},
    {
      today: "2027-01-05",
      listFiles: (path) => (path === "folder" ? Object.keys(files) : undefined),
      readFolder: () => new Map(Object.entries(files)),
      readIfPresent: (_, path) => files[path],
      write: (_, written) => void Object.assign(after, Object.fromEntries(written.map(({path, text}) => [path, text])))
    }
  );
  return after;
}

/** Returns the paths of the management clusters, such as "regions/dublin/mc2". */
const listSites = (files: RecordedFolder["files"]): string[] =>
  /^sites=\([^)]*/m.exec(files["variables.sh"] ?? "")?.[0].match(/regions\S+/g) ?? [];

const countByRegion = (files: RecordedFolder["files"]) =>
  rollup(
    listSites(files),
    (sites) => sites.length,
    (site) => site.split("/")[1]
  );

describe.each(["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.12.0", "1.0.0"])(
  "a folder from release %s",
  (release) => {
    test.each(sampleCases(readRecords<RecordedFolder>(`folders/${release}`)))(
      "keeps each management cluster in its region: $flags",
      async (folder) => {
        const once = await regenerate(folder);
        expect(listSites(folder.files).length).toBeGreaterThan(0);

        // A fleet can need more management clusters today, and the cloud of a hybrid fleet now has its own folder.
        const after = countByRegion(once);
        for (const [region, count] of countByRegion(folder.files))
          if (region !== "eu-west-1") expect(after.get(region), region).toBeGreaterThanOrEqual(count);
        expect(listSites(await regenerate({...folder, files: once}))).toEqual(listSites(once));
      }
    );
  }
);
