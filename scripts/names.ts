// `npm run names` generates a module with the IDs in data/ from which scenario fields and types are derived.

import {readdirSync, writeFileSync} from "node:fs";
import {fileURLToPath} from "node:url";
import {sort} from "d3-array";
import {csvParse} from "d3-dsv";
import {parse} from "yaml";
import {z} from "zod";
import {readDataFile} from "../src/data/read-data.js";
import {providerMetadataYamlSchema} from "../src/lib/inputs/catalog/provider-schema.js";
import {type DataFileReader, readProviderFile} from "../src/lib/inputs/catalog/read-table.js";

/** The generated module is written to this path, relative to the repository root. */
export const NAMES_MODULE_PATH = "src/lib/inputs/catalog/names.ts";

/** Lists the directory names in data/providers, which are the provider IDs. */
export function listProviderDirectories(): string[] {
  const entries = readdirSync(new URL("../data/providers", import.meta.url), {withFileTypes: true});
  return entries.filter((entry) => entry.isDirectory()).map(({name}) => name);
}

/** Generates the source of the module that lists the IDs in data/. Throws if a provider file is missing or invalid. */
export function generateNamesModule(read: DataFileReader, folders: readonly string[]): string {
  const column = (file: string, name: string) => [...new Set(csvParse(read(file)).map((row) => row[name]))];
  const providers = sort(
    folders.map((id) => [id, readProviderFacts(id, read)] as const),
    ([, {rank}]) => rank,
    ([id]) => id
  );
  const messageFiles = readdirSync(new URL("../data", import.meta.url), {recursive: true})
    .map(String)
    .filter((file) => file.endsWith(".csv") && read(file).startsWith("id,text\n"));
  const messageIds = new Set(messageFiles.flatMap((file) => column(file, "id")));
  const platforms = csvParse(read("platform/platforms.csv"));
  const lists = {
    capiVersions: column("capi/versions.csv", "version"),
    platformLabelsById: Object.fromEntries(platforms.map(({id, label}) => [id, label])),
    capiVersionsByPlatform: Object.fromEntries(
      platforms.flatMap(({id, capiVersion}) => (capiVersion ? [[id, capiVersion]] : []))
    ),
    componentIds: column("platform/components.csv", "id"),
    addOnOperatorIds: column("demand/tenants.csv", "id"),
    hostedControlPlaneProductIds: column("demand/hosted-control-planes.csv", "flavour")
  };

  return [
    "// Written from data/ by `npm run names`.",
    ...Object.entries(lists).map(([name, list]) => `export const ${name} = ${JSON.stringify(list)} as const;`),
    "export const generatedProviderMetadata = {",
    ...providers.map(([id, {rank: _, ...facts}]) => `  "${id}": ${JSON.stringify(facts)},`),
    "} as const;",
    "export type MessageId =",
    `${sort(messageIds)
      .map((id) => `  | "${id}"`)
      .join("\n")};\n`
  ].join("\n");
}

function readProviderFacts(id: string, read: DataFileReader) {
  const open = (name: string) => readProviderFile(id, name, read, true) ?? "";
  const {data, error} = providerMetadataYamlSchema.safeParse(parse(open("provider.yaml")));
  if (!data) throw new Error(`providers/${id}/provider.yaml: ${z.prettifyError(error)}`);

  const rows = (name: string) => (data.manager ? csvParse(open(name)) : []);
  return {
    ...data,
    versions: rows("versions.csv").map(({version}) => version),
    builtWith: rows("versions.csv").map(({builtWith}) => builtWith),
    contracts: rows("contracts.csv").map(({since, capi}) => ({since, capi}))
  };
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  writeFileSync(NAMES_MODULE_PATH, generateNamesModule(readDataFile, listProviderDirectories()));
