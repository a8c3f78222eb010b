// Tells the user when one of their prices replaces another, and when the other one counts again.

import type {Scenario} from "../../lib/inputs/scenario/fields.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {paysChargebackRates, usesExistingHosts} from "../../lib/model/cost/chargeback-rates.js";
import {HYPERVISOR_LICENSE_PRICE_ID} from "../../lib/model/cost/licensed-cores.js";
import type {ScenarioStore} from "../state/store.js";

/** Returns whether chargeback rates take the place of a hypervisor license price that the user entered. */
export const replacesLicense = (scenario: Scenario): boolean =>
  Boolean(scenario.prices[HYPERVISOR_LICENSE_PRICE_ID]) && paysChargebackRates(scenario, undefined);

export const LICENSE_REPLACED =
  "The chargeback rates replace your hypervisor license price, because they include the license. It counts again if you remove them.";

export function followPrices(store: ScenarioStore): void {
  let before = completeScenario(store.value, store.catalog);
  store.on("commit", () => {
    const now = completeScenario(store.value, store.catalog);
    const returns = replacesLicense(before) && usesExistingHosts(now) && now.prices[HYPERVISOR_LICENSE_PRICE_ID];
    if (replacesLicense(now) !== replacesLicense(before) && (replacesLicense(now) || returns))
      store.notify(returns ? "Your hypervisor license price counts again." : LICENSE_REPLACED, store.canUndo);
    before = now;
  });
}
