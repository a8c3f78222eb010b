// Renders the verdicts on the user's etcd disk.

import {type DiskVerdict, judgeUserDisk, type UserDisk} from "../../lib/analyses/bom/disk-verdict.js";
import {el} from "../dom.js";
import {dimForecastWhenStale} from "./tables.js";
import type {DisplayedFleet} from "./timeframe.js";

/** Returns "" until the user has entered a latency, and if the cloud provider manages etcd. */
export function renderDiskVerdicts(fleet: DisplayedFleet, disk: UserDisk | undefined): HTMLElement | string {
  if (!disk || fleet.plan.scenario.managedControlPlane) return "";

  const {plan, guide} = judgeUserDisk(disk, fleet.plan, fleet.catalog);
  const render = ({passes, text}: DiskVerdict) => el("b", passes ? "" : "warning", text);
  return dimForecastWhenStale(el("p", "", render(plan), guide && [" ", render(guide)]), fleet);
}
