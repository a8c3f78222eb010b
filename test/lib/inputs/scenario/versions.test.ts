import {describe, expect, test} from "vitest";
import {compareVersions} from "../../../../src/lib/inputs/catalog/versions.js";
import {
  getProviderMetadata,
  type InfrastructureProviderId,
  providers
} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import {capiVersions, type ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {completeScenario, findLatestCompatibleProviderVersion} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";

describe("Cluster API and provider versions", () => {
  test("are listed oldest first", () => {
    for (const versions of [capiVersions, ...providers.map((id) => getProviderMetadata(id).versions)])
      expect(versions).toEqual(versions.toSorted(compareVersions));
  });

  // Source: go.mod of CAPX v1.10.3, CAPA v2.13.0 and CAPZ v1.26.0. If the Cluster API version in go.mod receives few
  // fixes, the default is the newest version instead.
  test("default to a Cluster API version that suits the provider unless one is set", () => {
    const versions = (input: ScenarioInput) => completeScenario(input, catalog).capiVersion;
    const defaults = (["nutanix", "aws", "azure", "in-memory"] as const).map((provider) =>
      versions({provider, platform: "argo-cd"})
    );
    expect(defaults).toEqual(["v1.15", "v1.15", "v1.15", "v1.15"]);
    expect(versions({provider: "azure", providerVersion: "v1.21"})).toBe("v1.10");
    expect(versions({provider: "azure", capiVersion: "v1.14"})).toBe("v1.14");
    expect(parseScenarioQuery("?provider=aws&capiVersion=v1.14", catalog).input.capiVersion).toBe("v1.14");
    expect(formatScenarioQuery({provider: "aws"}, catalog)).toBe(
      formatScenarioQuery({provider: "aws", capiVersion: "v1.15"}, catalog)
    );
    expect(versions(parseScenarioQuery("?provider=aws&v=20", catalog).input)).toBe("v1.13");
    for (const link of ["?provider=aws&v=5", "?provider=gcp&providerVersion=v1.12&v=5"])
      expect(versions(parseScenarioQuery(link, catalog).input), link).toBe("v1.14"); // Version 5 links keep their default.
  });

  test("select the newest provider release built for the chosen Cluster API version", () => {
    const newest = (provider: InfrastructureProviderId, capi: string) =>
      findLatestCompatibleProviderVersion(provider, capi);
    expect([newest("azure", "v1.12"), newest("azure", "v1.14"), newest("nutanix", "v1.11")]).toEqual([
      "v1.23",
      "v1.26",
      "v1.8"
    ]);
    expect(newest("nutanix", "v1.3")).toBe("v1.4"); // This is the oldest known release, built with v1.6.
  });

  test("define each reconciler's default concurrency under the flag name that the version uses", () => {
    for (const {id, manager, flag} of catalog.reconcilers) {
      const rows = catalog.capiDefaults.filter(
        (row) => row.component === manager && row.what === "concurrency" && row.reconciler === id
      );
      expect([id, [...new Set(rows.map((row) => row.flag))]]).toEqual([id, [flag]]);
    }
  });
});
