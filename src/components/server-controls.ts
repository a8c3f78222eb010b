// Renders the controls above the BOM that choose the on-premises hardware.

import type {HardwarePurchase} from "../lib/analyses/bom/purchases.js";
import {formatUsdInCurrency} from "../lib/common/text/currency.js";
import {formatNumber} from "../lib/common/text/format.js";
import type {Scenario} from "../lib/inputs/scenario/fields.js";
import {serverModelIdBySizeSetting} from "../lib/model/cost/servers.js";
import {createSegmentedControl, type ElementChild, el} from "./dom.js";
import {changeScenario} from "./page-scenario.js";
import type {PlanRenderContext} from "./state/live-plan.js";

const hardwareLabels = {existing: "Existing hosts", new: "New servers", "bare-metal": "Bare metal"} as const;

const sizeLabels: Partial<Record<Scenario["serverSize"], string>> = {
  auto: "Auto",
  ...Object.fromEntries(Object.keys(serverModelIdBySizeSetting).map((size) => [size, size.replace("-cores", "")]))
};

/**
 * Renders the inputs that select the on-premises hardware and, for new servers, the server size. The element is empty
 * for a cloud plan.
 */
export function renderOnPremisesHardwareInputs({priceBook, hosts, bareMetal, serverSize}: Scenario): HTMLElement {
  if (priceBook !== "onprem") return el("div", "");

  const selected = hosts === "new" && bareMetal ? "bare-metal" : hosts;
  const hardware = createSegmentedControl("Hardware", hardwareLabels, selected, (choice) =>
    changeScenario(
      choice === "existing"
        ? {hosts: "existing", bareMetal: undefined, serverSize: undefined}
        : {hosts: "new", bareMetal: choice === "bare-metal" || undefined}
    )
  );
  const size = createSegmentedControl("Cores per server", sizeLabels, serverSize, (next) =>
    changeScenario({serverSize: next})
  );

  return el(
    "div",
    "row server-controls",
    el("span", "actions", el("small", "", "Hardware"), hardware),
    hosts === "new" && el("span", "actions", el("small", "", "Cores per server"), size)
  );
}

/** Renders the "Quantity × specification" cell of a region's servers. */
export function renderServerQuantityCell(
  {quantity, specification}: HardwarePurchase,
  _: PlanRenderContext
): ElementChild {
  return `${formatNumber(quantity)} × ${specification}`;
}

/** Renders the "Unit price" cell of a region's servers. */
export function renderServerUnitPriceCell({unitPrice}: HardwarePurchase, {currency}: PlanRenderContext): ElementChild {
  return formatUsdInCurrency(unitPrice, currency);
}
