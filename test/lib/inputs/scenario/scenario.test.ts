import {describe, expect, test} from "vitest";
import {compareVersions} from "../../../../src/lib/inputs/catalog/versions.js";
import {getProviderMetadata} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import {capiVersions, providers} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseClusterProfiles} from "../../../../src/lib/inputs/scenario/parse.js";
import {
  findLatestCompatibleProviderVersion,
  listCompatibleProviderVersions,
  omitFieldsWithNoEffect
} from "../../../../src/lib/inputs/scenario/scenario.js";
import {tables} from "../../../support/config-context.js";

describe("removing unused scenario fields", () => {
  test("drops the fleet size fields only if cluster profiles replace them", () => {
    const classes = parseClusterProfiles("edge:36:1:0:0");
    expect(
      omitFieldsWithNoEffect({
        classes,
        clusters: 60,
        machines: 90,
        controlPlaneMachines: 1,
        machineDeployments: 2,
        rttMs: 5
      })
    ).toEqual({classes, rttMs: 5});
    expect(omitFieldsWithNoEffect({classes: [], clusters: 60, machines: 90})).toEqual({
      classes: [],
      clusters: 60,
      machines: 90
    });
    expect(omitFieldsWithNoEffect({})).toEqual({});
  });
});

describe("provider version compatibility", () => {
  test("matches each provider's contracts.csv", () => {
    for (const provider of providers)
      for (const capi of capiVersions) {
        const {manager, versions: known} = getProviderMetadata(provider);
        const row = tables.providerContracts.find(({component}) => component === manager);
        const isOld = row && compareVersions(capi, row.capi) < 0;
        const fitting = isOld ? known.slice(0, known.indexOf(row.since)) : known;
        expect([provider, capi, listCompatibleProviderVersions(provider, capi)]).toEqual([provider, capi, fitting]);
      }
  });

  test("selects the newest provider version that supports Cluster API v1.10", () => {
    const newest = (["nutanix", "aws", "azure", "in-memory"] as const).map((provider) =>
      findLatestCompatibleProviderVersion(provider, "v1.10")
    );
    expect(newest).toEqual(["v1.8", "v2.9", "v1.21", undefined]);
  });
});
