// Renders the IOPS and network page's heading and lead paragraph, and the etcd settings.

import {max} from "d3-array";
import {describeEtcdDiskTargets} from "../../lib/analyses/bom/prerequisites.js";
import {formatNumber} from "../../lib/common/text/format.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {recommendedControlPlaneSettingLabels} from "../../lib/inputs/catalog/vocabulary.js";
import {
  findNumericPerformanceTarget,
  getPlanPathOfPerformanceTarget,
  type PerformanceTarget
} from "../../lib/model/demand/targets.js";
import {describeInfeasibility} from "../../lib/notices/problems.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderSizedFor} from "../sized-for.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";

/** Renders the heading, such as "etcd needs 1,200 IOPS and a p99 fsync within 10 ms". */
export function formatStorageHeading({plan}: PlanRenderContext): string {
  const {targets, scenario, bill} = plan;
  if (scenario.managedControlPlane) return "The cloud provider manages etcd and its disks";

  const iops =
    max(bill, (line) => (line.hostsEtcd ? line.iops : undefined)) ?? findNumericPerformanceTarget(targets, "iops");
  const ms = findNumericPerformanceTarget(targets, "fsync-p99");
  return `etcd needs ${formatNumber(iops ?? 0)} IOPS and a p99 fsync within ${formatNumber(ms ?? 0)} ms`;
}

/** Renders etcd's other disk targets, after the reason why the plan is infeasible if it is. */
export function renderStorageLeadParagraph(live: PlanRenderContext): HTMLElement {
  const {plan, catalog} = live;
  const problem = describeInfeasibility(plan, catalog);
  const isNvme = plan.targets.some(({metric, value}) => metric === "disk-class" && value === "NVMe");
  const etcd =
    !plan.scenario.managedControlPlane &&
    `etcd requires ${isNvme ? "NVMe SSDs" : "SSDs"}. ${describeEtcdDiskTargets(plan)}`;
  return el("span", "", problem && [el("b", "warning", problem), " "], renderSizedFor(live), etcd);
}

export function renderEtcdSettingsTable({plan, catalog}: PlanRenderContext): HTMLElement {
  // The other tables on the page have the write targets of disks and buckets.
  const rows = plan.targets
    .filter(({metric}) => !metric.startsWith("write-"))
    .map((target) => {
      const {metric, value, unit, reason} = target;
      return {
        Setting: recommendedControlPlaneSettingLabels[metric],
        Value:
          typeof value === "string"
            ? value
            : el("span", "", renderExplainableNumber(value, getPlanPathOfPerformanceTarget(target)), ` ${unit}`),
        Sources: listSources(target, catalog),
        Rationale: metric === "quota-alarm" ? target.alternatives[0]?.printed : reason
      };
    });
  return dimElementWhenStale(renderTable("etcd settings and performance targets", rows, {hideCaption: true}));
}

/**
 * Renders each source's value for a performance target, such as etcd fsync latency. Values from third-party scaling
 * guides are omitted.
 */
function listSources({alternatives}: PerformanceTarget, {sources}: Catalog): HTMLElement {
  const published = alternatives.filter(({kind, source}) => kind !== "guide" || source === "headroom");
  const title = (source: string) => sources.find(({id}) => id === source)?.title;
  const items = published.map(({source, printed}) => el("div", "", `${printed} `, el("small", "", title(source))));
  return el("div", "", items);
}
