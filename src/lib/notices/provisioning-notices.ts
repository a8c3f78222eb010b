// Reports when a provider's provisioning concurrency or API rate limit is unknown or unusually restrictive.

import {toNumberFromOneSample} from "../common/engine/value.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getProviderMetadata} from "../inputs/catalog/vocabulary.js";
import type {Notice} from "../model/base/bill.js";
import {getMachineProvisioningSpeed} from "../model/demand/provisioning.js";
import type {TraceablePlan} from "../model/plan/values.js";
import {createNotice} from "./notice.js";

interface ProvisioningCheckInput {
  readonly plan: Pick<TraceablePlan, "scenario" | "quotas">;
  readonly catalog: Catalog;
}

/**
 * Returns a message about how many machines the provider is assumed to create at once. Returns `undefined` if the user
 * set that number, the provider creates no machines, or the number is known and needs no caveat.
 */
export function buildProvisioningConcurrencyNotice({plan, catalog}: ProvisioningCheckInput): Notice | undefined {
  const {scenario} = plan;
  const {provider, prismConcurrency} = scenario;
  const {name, isInGuide, machinesOn} = getProviderMetadata(provider);
  if (prismConcurrency !== "auto" || machinesOn === "nothing") return undefined;

  // The shared default comes from the NKP scaling guide, so it is a known value for the guide's provider.
  const isKnown = isInGuide || catalog.rolloutConstants.some(({id}) => id === `created-at-once-${provider}`);
  const noticeId = `provisioning-concurrency/${isKnown ? provider : "unknown"}`;
  if (!catalog.noticeTexts.some(({id}) => id === noticeId)) return undefined;

  return createNotice(catalog, noticeId, {
    provider: provider !== "other" && name,
    machines: toNumberFromOneSample(getMachineProvisioningSpeed({scenario, catalog}).atOnce),
    lacksApiLimit: !plan.quotas.some(({id}) => id === `${provider}/api-calls`)
  });
}
