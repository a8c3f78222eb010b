import {describe, expect, test} from "vitest";
import {capiVersions} from "../../../src/lib/inputs/catalog/names.js";
import {getProviderMetadata, providersWithOwnController} from "../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../src/lib/inputs/scenario/scenario.js";
import {buildVersionNotices} from "../../../src/lib/notices/version-notices.js";
import {catalog} from "../../support/library.js";

const listNotices = (input: ScenarioInput) =>
  buildVersionNotices(completeScenario(input, catalog), catalog).map(({code, message}) => `${code}: ${message}`);

describe("plan() messages about component versions", () => {
  test("list CAPX's prerequisites and the Cluster API release that ends its compatibility", () => {
    expect(listNotices({provider: "nutanix", providerVersion: "v1.10"})).toMatchInlineSnapshot(`
    [
      "provider-needs: CAPX v1.10 requires Prism Central 7.5 and Prism Element 7.5 or later.",
      "contract-ends: Upgrade CAPX v1.10 to a newer release before you install Cluster API v1.16 (expected in April 2027). Cluster API v1.16 drops the v1beta1 contract, which CAPX v1.10 implements.",
    ]
  `);
    // The vSphere provider implements v1beta2.
    expect(listNotices({provider: "vsphere", capiVersion: "v1.13"})).toEqual([]);
    expect(listNotices({provider: "in-memory"})).toEqual([]);
  });

  test("warn about an untested combination of provider and Cluster API versions", () => {
    expect(listNotices({provider: "metal3", capiVersion: "v1.14"})).toMatchInlineSnapshot(`
    [
      "untested-versions: CAPM3 v1.13 is not tested with Cluster API v1.14. It was built against v1.13. Use v1.13, or test the combination before you rely on it.",
    ]
  `);
  });

  test.each<[ScenarioInput, number]>([
    [{capiVersion: "v1.13"}, 1],
    [{capiVersion: "v1.14", platform: "nkp-starter"}, 1],
    [{capiVersion: "v1.14", platform: "nkp", provider: "in-memory"}, 1],
    [{capiVersion: "v1.12"}, 0],
    [{capiVersion: "v1.10"}, 0],
    [{capiVersion: "v1.13", platform: "flux"}, 0]
  ])("warn only about a newer Cluster API than NKP ships: %j", (input, count) => {
    expect(listNotices(input).filter((text) => text.includes("NKP ships v1.12"))).toHaveLength(count);
  });

  test("warn by default only if the provider was built for an unmaintained Cluster API release", () => {
    const untested = providersWithOwnController.filter((provider) =>
      listNotices({provider, platform: "argo-cd"}).some((text) => text.startsWith("untested"))
    );
    const maintained: readonly (string | undefined)[] = capiVersions.slice(-2);
    expect(untested).toEqual(
      providersWithOwnController.filter((id) => !maintained.includes(getProviderMetadata(id).builtWith.at(-1)))
    );
    expect(listNotices({provider: "openstack"})[0]).toBe(
      "untested-versions: Test CAPO v0.14 with Cluster API v1.15 before you rely on it. The provider was built against v1.12, which receives few or no fixes. The plan uses v1.15 because both versions support the v1beta1 contract."
    );
  });
});
