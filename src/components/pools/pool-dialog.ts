// Opens the node pools of one BOM tier for editing, from the architecture diagram.

import {getBomTierName} from "../../lib/analyses/bom/bom.js";
import type {BomTierId} from "../../lib/inputs/tiers/registry.js";
import {createButton, el} from "../dom.js";
import {getScenarioStore} from "../page-scenario.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";
import {createPoolTable, type PoolTableState} from "./pool-table.js";

let dialog: HTMLDialogElement | undefined;

export async function openPoolDialog(tier: BomTierId): Promise<void> {
  const store = await getScenarioStore();
  const table = createPoolTable((row) => row.tier === tier);
  const close = createButton("Done", () => dialog?.close());
  const head = el(
    "div",
    "section-head",
    el("h2", {id: "pool-dialog-title"}, getBomTierName(tier)),
    el("span", "actions", close)
  );
  dialog?.remove();
  dialog = el("dialog", {class: "pool-dialog", "aria-labelledby": "pool-dialog-title"}, head, table.element);
  let outlook: PoolTableState["outlook"];
  let simulation: PoolTableState["simulation"];

  async function update(): Promise<void> {
    const input = store.value;
    const live = await loadPricesAndComputePlan(store.catalog, input);
    if (input !== store.value) return;
    table.show({live, outlook, simulation});
    ask("pools", input).then((value) => {
      outlook = {...live, value};
      if (input === store.value) table.show({live, outlook, simulation});
    });
    ask("poolP90", input).then((value) => {
      simulation = {...live, value};
      if (input === store.value) table.show({live, outlook, simulation});
    });
  }

  dialog.addEventListener("close", store.on("change", update));
  await update();
  document.querySelector("main")?.append(dialog);
  dialog.showModal();
}
