import {describe, expect, test} from "vitest";
import {providers} from "../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../support/library.js";

const findMessage = (input: ScenarioInput) =>
  listNotices(plan({clusters: 25, ...input}, catalog)).find(({code}) => code === "provisioning-concurrency")?.message;

describe("the plan() message about how many machines a provider can create at once", () => {
  test.each(["aws", "azure", "gcp", "oci", "openstack", "vsphere", "other"] as const)(
    "says that the number is unknown on %s, unless the user sets it",
    (provider) => {
      expect(findMessage({provider})).toContain("concurrency is unknown");
      expect(findMessage({provider, prismConcurrency: 30})).toBeUndefined();
    }
  );

  test.each(["nutanix", "metal3", "hetzner"] as const)("is omitted on %s, where the number is known", (provider) => {
    expect(findMessage({provider})).toBeUndefined();
  });

  test("mentions the storage lock on Proxmox", () => {
    expect(findMessage({provider: "proxmox"})).toContain("storage lock");
  });
});

describe("infrastructure providers' API rate limits", () => {
  test.each(providers.filter((id) => id !== "in-memory" && id !== "other"))(
    "are listed in the catalog for provider %s",
    (provider) => {
      expect(catalog.providerLimits.some(({id}) => id.startsWith(`${provider}/api`))).toBe(true);
    }
  );

  test("are reported as unchecked for AKS", () => {
    const {uncheckedQuotas} = plan({provider: "azure", controlPlaneMachines: 0, workersIn: "managed-pools"}, catalog);
    expect(uncheckedQuotas.map(({id}) => id)).toContain("azure/aks-api-calls");
  });
});
