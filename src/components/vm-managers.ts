// Renders the VM limit of Prism Central or vCenter, and the switch that adds the instances to the cost.

import {sum} from "d3-array";
import {formatNumber} from "../lib/common/text/format.js";
import {canPriceVmManagers} from "../lib/inputs/scenario/vm-managers.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {createSegmentedControl, el} from "./dom.js";
import {changeScenario} from "./page-scenario.js";
import {renderExplainableNumber} from "./table.js";

const labels = {excluded: "Not priced", included: "Add to cost"} as const;

/** Renders the controls below the BOM. Returns `undefined` if the provider has no VM manager. */
export function renderVmManagerControls({scenario, vmManagers = []}: Plan): HTMLElement | undefined {
  const [first] = vmManagers;
  if (!first) return undefined;

  const limit = renderExplainableNumber(first.capacity, "vmManagers.0.capacity", formatNumber);
  const control = createSegmentedControl(
    `${first.name} cost`,
    labels,
    scenario.includeVmManagers ? "included" : "excluded",
    (choice) => changeScenario({includeVmManagers: choice === "included" || undefined})
  );
  const count = formatNumber(sum(vmManagers, ({instances}) => instances));
  return el(
    "div",
    "actions",
    el("small", "", `${count} × ${first.name} (up to `, limit, " VMs each)"),
    canPriceVmManagers(scenario) ? control : el("small", "", labels.excluded)
  );
}
