import {expect, test} from "vitest";
import {compareVersions} from "../../../src/lib/catalog/versions.js";
import {getProviderFacts, type Provider, providers} from "../../../src/lib/catalog/vocabulary.js";
import {capiVersions, type ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {formatLink, parseLink} from "../../../src/lib/scenario/link.js";
import {completeScenario, findLatestCompatibleProviderVersion} from "../../../src/lib/scenario/scenario.js";
import {catalog} from "../../library.js";

test("the versions that can be chosen stand oldest first", () => {
  for (const versions of [capiVersions, ...providers.map((id) => getProviderFacts(id).versions)])
    expect(versions).toEqual(versions.toSorted(compareVersions));
});

// go.mod of CAPX v1.10.3, CAPA v2.13.0 and CAPZ v1.26.0
test("a provider comes with the Cluster API that it was built with, or with the newest where that one gets few fixes", () => {
  const versions = (input: ScenarioInput) => completeScenario(input, catalog).capiVersion;
  const some = (["nutanix", "aws", "azure", "in-memory"] as const).map((provider) => versions({provider}));
  expect(some).toEqual(["v1.13", "v1.13", "v1.13", "v1.14"]);
  expect(versions({provider: "azure", providerVersion: "v1.21"})).toBe("v1.10");
  expect(versions({provider: "azure", capiVersion: "v1.14"})).toBe("v1.14");
  expect(parseLink("?provider=aws&capiVersion=v1.14", catalog).input.capiVersion).toBe("v1.14");
  expect(formatLink({provider: "aws"}, catalog)).toBe(formatLink({provider: "aws", capiVersion: "v1.13"}, catalog));
  for (const link of ["?provider=aws&v=5", "?provider=gcp&providerVersion=v1.12&v=5"])
    expect(versions(parseLink(link, catalog).input), link).toBe("v1.14"); // as they had it
});

test("a Cluster API that is chosen comes with the newest provider that was built with it", () => {
  const newest = (provider: Provider, capi: string) => findLatestCompatibleProviderVersion(provider, capi);
  expect([newest("azure", "v1.12"), newest("azure", "v1.14"), newest("nutanix", "v1.11")]).toEqual([
    "v1.23",
    "v1.26",
    "v1.8"
  ]);
  expect(newest("nutanix", "v1.3")).toBe("v1.4"); // the oldest known, built with v1.6
});

test("every reconciler has its default concurrency, with the flag that its row names", () => {
  for (const {id, manager, flag} of catalog.reconcilers) {
    const rows = catalog.capiDefaults.filter(
      (row) => row.component === manager && row.what === "concurrency" && row.reconciler === id
    );
    expect([id, [...new Set(rows.map((row) => row.flag))]]).toEqual([id, [flag]]);
  }
});
