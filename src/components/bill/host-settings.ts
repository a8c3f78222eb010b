// Renders the choice of on-premises hardware, and the two settings that decide how many servers the VMs need.

import {evaluateAsNumbers, toLikelyNumber} from "../../lib/common/engine/value.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {findCostParameterRow} from "../../lib/model/base/cost-parameters.js";
import {getVmDiskCopies} from "../../lib/model/cost/servers.js";
import {createCostOrQuotaOverrideInput} from "../amount-input.js";
import {el} from "../dom.js";
import {renderOnPremisesHardwareInputs} from "../server-controls.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/** Returns "" for a cloud plan. An empty box means the default, which is its placeholder. */
export function renderHostSettings({plan: {scenario}, catalog, input}: PlanRenderContext): HTMLElement | string {
  const {prices: book} = catalog;
  if (scenario.priceBook !== "onprem" || !book) return "";

  const renderSetting = (id: string, label: string, unit: string, value: number) =>
    el(
      "label",
      "",
      label,
      createCostOrQuotaOverrideInput(input, "prices", id, label, {unit, placeholder: formatNumber(value)}),
      el("small", "", unit)
    );
  const [, overcommit] = findCostParameterRow("onprem/overcommit", book);
  const copies = evaluateAsNumbers(() => toLikelyNumber(getVmDiskCopies({scenario, catalog, book})));
  return el(
    "div",
    "row host-settings",
    renderOnPremisesHardwareInputs(scenario),
    !scenario.bareMetal && [
      renderSetting("onprem/overcommit", "CPU overcommit", "vCPU per core", overcommit.likely),
      renderSetting("onprem/replication-factor", "Storage replication factor", "copies", copies)
    ]
  );
}
