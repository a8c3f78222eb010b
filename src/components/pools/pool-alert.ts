// Warns on every page if a pool or the servers that the user chose are too small, and offers to enlarge them.

import {formatCount} from "../../lib/common/text/format.js";
import {describeUndersizedPools} from "../../lib/notices/pool-notices.js";
import {choosesServers, describeUndersizedServers} from "../../lib/notices/server-notices.js";
import {el} from "../dom.js";
import {patchChildren} from "../patch.js";
import {createServerLink} from "../server-controls.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import type {ScenarioStore} from "../state/store.js";

export function createPoolAlert(store: ScenarioStore): HTMLElement {
  const element = el("div", {class: "pool-alert", role: "status"});

  async function update(): Promise<void> {
    const input = store.value;
    const hasChoices = Boolean(
      input.pools?.length || input.vmSizes?.length || input.instanceFamilies?.length || choosesServers(input)
    );
    // The page's own cell reports a plan that cannot be loaded.
    const live = hasChoices && (await loadPricesAndComputePlan(store.catalog, input).catch(() => undefined));
    const notices = live ? describeUndersizedPools(live.plan, live.catalog) : [];
    const servers = live ? describeUndersizedServers(live.plan, live.catalog) : [];
    const fix =
      live &&
      notices.length > 0 &&
      (await import("./pool-view.js")).createFixButton({live, plan: live.plan, isExisting: false});
    if (input !== store.value) return;

    const [first, ...others] = notices;
    const more =
      others.length > 0 &&
      ` ${formatCount(others.length, "other pools")} ${others.length > 1 ? "are" : "is"} also too small.`;
    patchChildren(element, [
      ...(first ? [el("p", "", el("span", "", first.message, more), fix)] : []),
      ...servers.slice(0, 1).map(({message}) => el("p", "", el("span", "", message), createServerLink()))
    ]);
  }

  store.on("settle", update);
  update();
  return element;
}
