import {expect, test} from "vitest";
import type {Provider} from "../../../../src/lib/catalog/vocabulary.js";
import {checkText} from "../../../../src/lib/operations/config/check/check.js";
import type {ConfigFile} from "../../../../src/lib/operations/config/config-file.js";
import type {ConfigVersions} from "../../../../src/lib/operations/config/context.js";
import {componentVersion, flagOf, isDeprecated, isKnown} from "../../../../src/lib/operations/config/flags.js";
import {providers, type ScenarioInput} from "../../../../src/lib/scenario/fields.js";
import {allVersions, contextFor, flagFiles, tables} from "../../../config-context.js";

const fleets: readonly ScenarioInput[] = [
  {clusters: 5, machines: 50},
  {clusters: 140, machines: 3_100, rttMs: 80},
  {clusters: 400, machines: 9_000, layout: "sharded"},
  {clusters: 15_000, machines: 300_000, syncPeriodMin: 30, prismConcurrency: 40}
];

/** A patch names no Deployment: its kustomization does, and here its component as the key above it. */
const withName = (path: string, text: string) => {
  const component = /(\w+)-arguments\.yaml$/.exec(path)?.[1];
  return component ? `${component}:\n${text}` : text;
};

interface Output {
  readonly files: readonly ConfigFile[];
  readonly versions: ConfigVersions;
}

/** The files of each fleet at every version of a provider, written once for the tests below. */
const outputOf = (provider: Provider): Output[] =>
  allVersions(provider).flatMap((of) =>
    fleets.map((fleet) => {
      const context = contextFor({...fleet, provider}, of);
      return {files: flagFiles(context), versions: context.versions};
    })
  );

for (const provider of providers)
  test(`flagFiles(${provider}) at every version: the catalogue lists each flag, none is deprecated, and the texts hold no other`, () => {
    const checked = new Set<string>();
    for (const {files, versions} of outputOf(provider))
      for (const file of files) {
        for (const {component, name} of file.values) {
          const version = componentVersion(component, versions) ?? "";
          const flag = flagOf(tables, component, name, version);
          if (!flag || isDeprecated(flag, version)) expect.fail(`${file.path}: ${component} ${version} ${name}`);
        }
        const id = `${JSON.stringify(versions)} ${file.text}`;
        if (file.language !== "markdown" && !checked.has(id)) expectFlagsOf(file, versions);
        checked.add(id);
      }
    expect(checked.size).toBeGreaterThan(100);
  });

/** Each flag in the text is a value of the file, and checkText() finds none wrong. */
function expectFlagsOf({path, language, text, values}: ConfigFile, versions: ConfigVersions): void {
  const given = new Set(values.map(({name, value}) => `${name}=${value}`));
  const tuned = language === "yaml" ? /(--[\w-]+=[^\s"'}]+)/g : /^ {2}(--[\w-]+=[^\s"'\\]+)(?: \\)?$/gm;
  if (path !== "etcd/start-member.sh")
    for (const [, flag = ""] of text.matchAll(tuned)) expect(given, `${path} ${flag}`).toContain(flag);
  else
    for (const [, name = ""] of text.matchAll(/^ {2}(--[\w-]+)=/gm))
      expect(isKnown(tables, "etcd", name, versions.etcd), `${path} ${name}`).toBe(true);
  if (path.endsWith("-arguments.yaml") || path.endsWith("patch-controllers.sh"))
    expect(checkText(withName(path, text), versions, tables).findings, path).toEqual([]);
}

test("flagFiles(every version) leaves defaults out of the texts of flags", () => {
  for (const versions of allVersions("nutanix"))
    for (const {language, text, values} of flagFiles(contextFor({clusters: 400, machines: 9_000}, versions)))
      for (const {name, value, isDefault} of values)
        if (name.startsWith("--") && language !== "markdown")
          expect(withoutDefaults(text).includes(`${name}=${value}`) && isDefault).toBe(false);
});

/** Behind two dashes patch-controllers.sh names what it only takes back where another plan has set it. */
const withoutDefaults = (text: string) => text.replace(/ -- --.*$/gm, "");
