// Renders the collapsed sections of the BOM page. They describe today's plan, and are rebuilt once the scenario has
// stopped changing.

import * as Plot from "@observablehq/plot";
import {sum} from "d3-array";
import {pickColumns} from "../../lib/common/text/columns.js";
import {formatList, formatToAboutThreeDigits} from "../../lib/common/text/format.js";
import {getBomRoleDisplayName} from "../../lib/inputs/catalog/vocabulary.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {groupIdenticalBomLines} from "../../lib/model/plan/roll-up.js";
import {buildDetailedBomColumns} from "../../lib/outputs/detailed-bom.js";
import {computeBarChartLayout, createWrappingYAxis, renderChart} from "../chart.js";
import {dimElementWhenStale, el} from "../dom.js";
import {buildTableRow, renderExplainableNumber, renderExplainablePointEstimate, renderTable} from "../table.js";

const categoryNames = {
  "control-plane": "Control plane",
  "cluster-api": "Cluster API",
  monitoring: "Metrics",
  platform: "Platform",
  node: "Per-node overhead"
} as const;

const UNUSED = "Spare (includes N+1 and headroom)";

export function renderComponentResourceUsage(plan: Plan): HTMLElement {
  return dimElementWhenStale(el("div", "pair", el("div", "", vcpuChart(plan)), el("div", "", componentTable(plan))));
}

function vcpuChart({platform, provisioned}: Plan): HTMLElement {
  const parts = platform?.parts ?? [];
  const used = Object.entries(categoryNames).map(([id, name]) => ({
    name,
    vcpu: sum(parts, (part) => (part.group === id ? part.vcpu.plan : 0))
  }));
  const available = sum(provisioned?.lines ?? [], (line) =>
    line.managementCluster ? line.count.plan * line.vcpu.plan : 0
  );
  const categories = [...used, {name: UNUSED, vcpu: Math.max(0, available - sum(used, ({vcpu}) => vcpu))}];

  const names = categories.map(({name}) => name);
  const fill = ({name}: {readonly name: string}) => (name === UNUSED ? "var(--line)" : "var(--accent)");
  const options = (width: number): Plot.PlotOptions => ({
    ...computeBarChartLayout(width, names),
    x: {label: null, grid: true},
    marks: [
      createWrappingYAxis(width),
      Plot.barX(categories, {x: "vcpu", y: "name", fill, stroke: "var(--edge)"}),
      Plot.text(categories, {
        x: "vcpu",
        y: "name",
        text: ({vcpu}) => formatToAboutThreeDigits(vcpu),
        dx: 4,
        textAnchor: "start"
      })
    ]
  });
  const description = `${formatList(categories.map(({name, vcpu}) => `${name} ${formatToAboutThreeDigits(vcpu)} vCPU`))}.`;
  return renderChart("Management cluster vCPU by category", options, description);
}

function componentTable({platform}: Plan): HTMLElement {
  const rows = (platform?.parts ?? []).map(({id, name, group, vcpu, memoryGiB}) => ({
    Component: name,
    Category: categoryNames[group],
    vCPU: renderExplainablePointEstimate(vcpu, `platform.parts.${id}.vcpu`, formatToAboutThreeDigits),
    "RAM (GiB)": renderExplainablePointEstimate(
      memoryGiB.plan ? memoryGiB : undefined,
      `platform.parts.${id}.memoryGiB`,
      formatToAboutThreeDigits
    )
  }));
  return renderTable("Estimated vCPU and RAM per component, totaled across all management clusters", rows, {
    initialRows: 6
  });
}

export function renderMinimumRequirementsTable(plan: Plan): HTMLElement {
  const columns = pickColumns(
    buildDetailedBomColumns(plan),
    "component region nodes vcpu_per_unit memory_gib_per_unit vcpu_total memory_gib_total buy disk_of_each"
  );
  const rows = groupIdenticalBomLines(plan)
    .filter(({line}) => !line.objectTB)
    .map((row) => ({...buildTableRow(columns, row), Component: getBomRoleDisplayName(row.line.role)}));
  const total = {
    Component: "Total",
    [columns.vcpu_total?.title ?? ""]: renderExplainablePointEstimate(plan.totals.vcpu, "totals.vcpu"),
    [columns.memory_gib_total?.title ?? ""]: renderExplainablePointEstimate(plan.totals.memoryGiB, "totals.memoryGiB")
  };
  return dimElementWhenStale(
    renderTable("Today's requirements per component, before they are rounded up to the VM sizes in the BOM", rows, {
      total
    })
  );
}

/** Renders each region's fleet. If the BOM is sized for growth, it lists today's counts too. */
export function renderFleetByRegionTable({today, ordered}: BomPlan): HTMLElement {
  const isResized = (["clusters", "machines"] as const).some((key) => today.scenario[key] !== ordered.scenario[key]);
  const rows = ordered.management.regions.map((region, index) => {
    const figure = (key: "managementClusters" | "workloadClusters" | "machines") =>
      renderExplainableNumber(region[key], `management.regions.${index}.${key}`);
    const now = today.management.regions.find(({name}) => name === region.name);
    const counts = isResized
      ? {
          "Clusters today": now?.workloadClusters ?? 0,
          "Clusters sized for": figure("workloadClusters"),
          "Machines today": now?.machines ?? 0,
          "Machines sized for": figure("machines")
        }
      : {"Workload clusters": figure("workloadClusters"), Machines: figure("machines")};
    return {
      Region: region.name,
      "Management clusters": figure("managementClusters"),
      ...counts,
      "Managed from": region.managedFrom
    };
  });
  return dimElementWhenStale(renderTable("Fleet by region", rows, {hideCaption: true}));
}
