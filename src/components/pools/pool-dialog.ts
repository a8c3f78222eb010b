// Opens the node pools of one BOM tier for editing, from the tier table.

import {getBomTierName} from "../../lib/analyses/bom/bom.js";
import type {BomTierId} from "../../lib/inputs/tiers/registry.js";
import {createDialog, showDialog} from "../dialog.js";
import {createButton} from "../dom.js";
import {getScenarioStore} from "../page-scenario.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";
import {createPoolTable, type PoolTableState} from "./pool-table.js";

export async function openPoolDialog(tier: BomTierId): Promise<void> {
  const store = await getScenarioStore();
  const table = createPoolTable((row) => row.tier === tier);
  const done = createButton("Done", () => dialog.close());
  const dialog = createDialog(getBomTierName(tier), table.element, {className: "pool-dialog", actions: done});
  let outlook: PoolTableState["outlook"];
  let simulation: PoolTableState["simulation"];

  async function update(): Promise<void> {
    const input = store.value;
    const live = await loadPricesAndComputePlan(store.catalog, input);
    if (input !== store.value) return;
    table.show({live, baseline: live, outlook, simulation});
    ask("pools", input).then((value) => {
      outlook = {...live, value};
      if (input === store.value) table.show({live, baseline: live, outlook, simulation});
    });
    ask("poolP90", input).then((value) => {
      simulation = {...live, value};
      if (input === store.value) table.show({live, baseline: live, outlook, simulation});
    });
  }

  dialog.addEventListener("close", store.on("change", update));
  await update();
  showDialog(dialog);
}
