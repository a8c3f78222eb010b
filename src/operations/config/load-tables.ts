// Loads and validates the tables, scripts and manifests from which deployment configuration is generated.

import {LineCounter, parseAllDocuments} from "yaml";
import type {LoadedDataTables, LoadedFile} from "../../lib/inputs/catalog/load.js";
import {loadDataTables} from "../../lib/inputs/catalog/load.js";
import {
  type DataFileReader,
  type DataTableRow,
  findBrokenReferences,
  throwIfValidationErrors
} from "../../lib/inputs/catalog/read-table.js";
import {compareVersions} from "../../lib/inputs/catalog/versions.js";
import type {ComponentFlagRow} from "./table-schemas.js";
import type {BundledKubernetesManifest, DeploymentConfigTables} from "./tables.js";
import {deploymentConfigTableDefinitions} from "./tables.js";

/**
 * Reads and validates the tables, scripts and manifests from which configuration is generated.
 *
 * @throws Error that names the file, row and column of each problem
 */
export function loadConfigTables(
  read: DataFileReader,
  list: (folder: string) => string[],
  {catalog, reference}: Omit<LoadedDataTables, "operations">
): DeploymentConfigTables {
  const readFolder = <T>(folder: string, parse: (text: string, file: string) => T) =>
    Object.fromEntries(list(folder).map((path) => [path, parse(read(`${folder}/${path}`), `${folder}/${path}`)]));
  const files = {scripts: readFolder("scripts", String), manifests: readFolder("manifests", readManifest)};

  const loadedFiles: LoadedFile[] = [];
  const tables = {...loadDataTables(deploymentConfigTableDefinitions, read, loadedFiles), ...files};
  const targetsByColumn = {source: catalog.sources, correction: reference.corrections};
  const findFile = (row: DataTableRow) => loadedFiles.find(({rows}) => rows.includes(row))?.file;

  throwIfValidationErrors([
    ...loadedFiles.flatMap(({file, rows}) => findBrokenReferences(file, rows, targetsByColumn)),
    ...tables.flags.flatMap((flag) =>
      findFlagProblems(flag, tables, catalog.capiDefaults).map(
        (problem) => `${findFile(flag)} row ${flag.id}, ${problem}`
      )
    )
  ]);
  return tables;
}

/** Parses a manifest template. Throws on any YAML error, such as a duplicate key, which would drop the first value. */
function readManifest(text: string, file: string): BundledKubernetesManifest {
  const lines = new LineCounter();
  const documents = parseAllDocuments(text, {lineCounter: lines, prettyErrors: false});
  const errors = documents.flatMap((document) => document.errors);
  throwIfValidationErrors(errors.map(({pos, message}) => `${file} line ${lines.linePos(pos[0]).line}: ${message}`));

  const [comment = ""] = /^(#.*\n)*/.exec(text) ?? [];
  const about = comment.replaceAll(/^# ?/gm, "").trim().replaceAll("\n", " ");
  return {about, documents: documents.map((document) => document.toJS())};
}

/** Reports a flag whose version range is reversed or overlaps another row, or whose default is defined twice. */
function findFlagProblems(
  flag: ComponentFlagRow,
  {flags}: DeploymentConfigTables,
  defaults: readonly {component: string; flag: string}[]
) {
  const {component, name, since, removed} = flag;
  const isDefaultDuplicated =
    defaults.some((row) => row.component === component && row.flag === name) && flag.default !== "";
  const isRangeReversed = removed !== null && compareVersions(since, removed) >= 0;
  const overlaps = flags.some(
    (other) =>
      other.id !== flag.id &&
      other.component === component &&
      other.name === name &&
      compareVersions(since, other.since) <= 0 &&
      (removed === null || compareVersions(other.since, removed) < 0)
  );

  return [
    ...(isDefaultDuplicated ? ["column default: already defined in flag-defaults.csv"] : []),
    ...(isRangeReversed ? [`column removed: ${removed} must be later than ${since}`] : []),
    ...(overlaps ? [`column since: overlaps another row for ${name}`] : [])
  ];
}
