import {describe, expect, test} from "vitest";
import type {InfrastructureProviderId} from "../../../src/lib/inputs/catalog/vocabulary.js";
import {providers, type ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {validateFlagsAndServiceAccounts} from "../../../src/operations/config/check/check.js";
import type {ConfigFile} from "../../../src/operations/config/config-file.js";
import type {TargetComponentVersions} from "../../../src/operations/config/context.js";
import {
  findFlagDefinitionForVersion,
  getComponentVersion,
  isFlagDeprecated,
  isFlagSupportedInVersion
} from "../../../src/operations/config/flags.js";
import {allVersions, contextFor, flagFiles, tables} from "../../support/config-context.js";
import {sampleCases} from "../../support/tries.js";

const fleets: readonly ScenarioInput[] = [
  {clusters: 5, machines: 50},
  {clusters: 140, machines: 3_100, rttMs: 80},
  {clusters: 400, machines: 9_000, layout: "sharded"},
  {clusters: 15_000, machines: 300_000, syncPeriodMin: 30, prismConcurrency: 40}
];

/** Adds the component as a top-level key, because a patch relies on its kustomization to name the Deployment. */
const withName = (path: string, text: string) => {
  const component = /(\w+)-arguments\.yaml$/.exec(path)?.[1];
  return component ? `${component}:\n${text}` : text;
};

interface Output {
  readonly files: readonly ConfigFile[];
  readonly versions: TargetComponentVersions;
}

/** Generates the files of each fleet at every version of a provider. */
const generateOutputs = (provider: InfrastructureProviderId): Output[] =>
  allVersions(provider).flatMap((versions) =>
    fleets.map((fleet) => {
      const context = contextFor({...fleet, provider}, versions);
      return {files: flagFiles(context), versions: context.versions};
    })
  );

describe("generated flags at every version", () => {
  for (const provider of sampleCases(providers))
    test(`are all in the catalog and not deprecated for ${provider}`, () => {
      const checked = new Set<string>();
      for (const {files, versions} of generateOutputs(provider))
        for (const file of files) {
          for (const {component, name} of file.values) {
            const version = getComponentVersion(component, versions) ?? "";
            const flag = findFlagDefinitionForVersion(tables, component, name, version);
            if (!flag || isFlagDeprecated(flag, version)) expect.fail(`${file.path}: ${component} ${version} ${name}`);
          }
          const id = `${JSON.stringify(versions)} ${file.text}`;
          if (file.language !== "markdown" && !checked.has(id)) expectValidFlags(file, versions);
          checked.add(id);
        }
      expect(checked.size).toBeGreaterThan(100);
    });

  /** Asserts that each flag in the text is one of the file's declared values and passes the flag check. */
  function expectValidFlags({path, language, text, values}: ConfigFile, versions: TargetComponentVersions): void {
    const given = new Set(values.map(({name, value}) => `${name}=${value}`));
    const tuned = language === "yaml" ? /(--[\w-]+=[^\s"'}]+)/g : /^ {2}(--[\w-]+=[^\s"'\\]+)(?: \\)?$/gm;
    if (path !== "etcd/start-member.sh")
      for (const [, flag = ""] of text.matchAll(tuned)) expect(given, `${path} ${flag}`).toContain(flag);
    else
      for (const [, name = ""] of text.matchAll(/^ {2}(--[\w-]+)=/gm))
        expect(isFlagSupportedInVersion(tables, "etcd", name, versions.etcd), `${path} ${name}`).toBe(true);
    if (path.endsWith("-arguments.yaml") || path.endsWith("patch-controllers.sh"))
      expect(validateFlagsAndServiceAccounts(withName(path, text), versions, tables).findings, path).toEqual([]);
  }

  test("are omitted when they equal the default", () => {
    for (const versions of allVersions("nutanix"))
      for (const {language, text, values} of flagFiles(contextFor({clusters: 400, machines: 9_000}, versions)))
        for (const {name, value, isDefault} of values)
          if (name.startsWith("--") && language !== "markdown")
            expect(withoutDefaults(text).includes(`${name}=${value}`) && isDefault).toBe(false);
  });
});

/** Removes the flags after `--`, which patch-controllers.sh only resets if an earlier plan changed them. */
const withoutDefaults = (text: string) => text.replace(/ --(?: \\\n {2}--\S+)+/g, "");
