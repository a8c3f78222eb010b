// Renders the acceptance test for etcd disks on the IOPS and network page.

import {buildDiskAcceptanceTest} from "../../operations/health-check/disk-acceptance.js";
import type {HealthCheckDefinitions} from "../../operations/health-check/tables.js";
import {el} from "../dom.js";
import {renderCopyableCode} from "../files.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderTable} from "../table.js";

/** Renders the fio command and its pass criteria. Returns "" if the cloud provider manages etcd. */
export function renderDiskAcceptanceTest(
  {plan}: PlanRenderContext,
  {fioOptions}: HealthCheckDefinitions
): HTMLElement | string {
  if (plan.scenario.managedControlPlane) return "";

  const {command, criteria} = buildDiskAcceptanceTest(plan, fioOptions);
  const rows = criteria.map(({name, job, field, threshold}) => ({
    Requirement: name,
    "fio job": job,
    "JSON field": el("code", "", field),
    "Passes if": threshold
  }));
  return el(
    "div",
    "",
    el("h2", "", "Acceptance test for etcd disks"),
    el(
      "p",
      "",
      "Never run this test on a disk that etcd is using. Run it on every etcd node before etcd is installed, and then ",
      el("a", {href: "./verification.html#disk"}, "check the results"),
      "."
    ),
    renderCopyableCode(command, "Disk test"),
    renderTable("Pass criteria", rows, {hideCaption: true})
  );
}
