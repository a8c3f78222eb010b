// Renders the control that chooses the on-premises hardware.

import {LOCKED_REASON} from "../lib/inputs/scenario/chosen-hardware.js";
import type {Scenario, ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {usesNewOnPremServers} from "../lib/inputs/scenario/scenario.js";
import {switchToBareMetal} from "../lib/model/cost/licenses.js";
import {createSegmentedControl, el} from "./dom.js";
import {changeScenario} from "./page-scenario.js";
import {disableWhileLocked} from "./pools/locked-control.js";
import {getSiteRootUrl} from "./site-root.js";

const hardwareLabels = {existing: "Existing hosts", new: "New servers", "bare-metal": "Bare metal"} as const;

const readHardware = (input: ScenarioInput): keyof typeof hardwareLabels =>
  usesNewOnPremServers(input) ? (input.bareMetal ? "bare-metal" : "new") : "existing";

/**
 * Renders the input that selects the on-premises hardware.
 */
export function renderOnPremisesHardwareInputs(scenario: Scenario): HTMLElement {
  const {lockHardware} = scenario;
  const toBareMetal = switchToBareMetal(scenario);

  const selected = readHardware(scenario);
  const hardware = createSegmentedControl("Hardware", hardwareLabels, selected, (value) => {
    if (value === selected) return;

    // Servers that were chosen for VMs do not suit bare metal, so each kind of hardware keeps its own.
    const automatic = {bareMetal: undefined, server: undefined, serverCount: undefined, serverSize: undefined};
    const isBareMetal = value === "bare-metal";
    changeScenario(
      {...automatic, hosts: isBareMetal ? "new" : value, ...(isBareMetal && toBareMetal)},
      isBareMetal && toBareMetal.prices ? "Switched to bare metal, and removed the hypervisor license price." : "",
      {control: "hardware", value, read: readHardware}
    );
  });

  return el("div", "row", disableWhileLocked(hardware, scenario), lockHardware && el("small", "", LOCKED_REASON));
}

export const createServerLink = (): HTMLElement =>
  el("a", {href: `${getSiteRootUrl()}pages/bill.html#servers`, class: "site-only"}, "Edit servers");
