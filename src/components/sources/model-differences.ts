// Lists where the model departs from its source documents, and the sizing of the guide that it does not use.

import {formatScaleTierName} from "../../lib/common/text/format.js";
import type {Catalog, ReferenceTables} from "../../lib/inputs/catalog/tables.js";
import {el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import {renderSourceDocumentLinks} from "./source-list.js";

/** A total stated in the NKP scaling guide, compared with the sum of the line items that it should equal. */
interface GuideTotalComparison {
  readonly id: string;
  readonly table: string;
  readonly quantity: string;
  readonly printed: string;
  readonly low: number;
  readonly high: number;
  readonly differs: boolean;
}

const resourceNames: Readonly<Record<string, string>> = {
  nodes: "Nodes",
  vcpu: "vCPU",
  memoryGiB: "RAM (GiB)",
  storageGB: "Disk (GB)"
};

const guideTableNames: Readonly<Record<string, string>> = {
  xl: "XL, per region",
  "xl-three-regions": "XL, three regions"
};

export function renderCorrectedSourceClaimsTable({corrections}: ReferenceTables, catalog: Catalog): HTMLElement {
  const rows = corrections.map(({title, stated, used, evidence, sources}) => ({
    Topic: title,
    "The source says": el("div", "", stated, renderSourceDocumentLinks(sources, catalog)),
    "The model uses": linkRelatedEntries(used),
    Evidence: linkRelatedEntries(evidence)
  }));
  const ids = corrections.map(({id}) => id);
  return renderTable("Source statements and what the model uses instead", rows, {initialRows: 8, ids});
}

function linkRelatedEntries(text: string): HTMLElement {
  // Splitting at "(see ID)" leaves the referenced ids at the odd indexes.
  const parts = text
    .split(/\(see ([a-z0-9-]+)\)/)
    .map((part, index) => (index % 2 ? ["(see the ", el("a", {href: `#${part}`}, "related entry"), ")"] : part));
  return el("span", "", parts);
}

export function renderNkpGuideTotalMismatchTable(totals: readonly GuideTotalComparison[]): HTMLElement {
  const rows = totals
    .filter(({differs}) => differs)
    .map((total) => ({
      "Scale tier": guideTableNames[total.table] ?? formatScaleTierName(total.table),
      Resource: resourceNames[total.quantity],
      "Stated total": total.printed,
      "Sum of line items (low)": renderExplainableNumber(total.low, `stated.${total.id}.low`),
      "Sum of line items (high)": renderExplainableNumber(total.high, `stated.${total.id}.high`)
    }));
  return renderTable(
    "Totals in the NKP guide that do not match its line items. The model uses the sum of the line items, and treats the guide's RAM figures as GiB.",
    rows,
    {
      initialRows: 8
    }
  );
}

/** Shows what the Cluster API scaling document recommends for the plan's largest management cluster. */
export function renderClusterApiRecommendedSizingTable({plan, catalog}: PlanRenderContext): HTMLElement {
  const {etcd, apiServer, source} = plan.publishedSizes.largest;
  const row = (name: string, value: number, path: string) => ({
    Resource: name,
    Recommended: renderExplainableNumber(value, `ladder.largest.${path}`)
  });
  const rows = [
    row("etcd members", etcd.count, "etcd.count"),
    row("vCPU per etcd member", etcd.vcpu, "etcd.vcpu"),
    row("RAM per etcd member (GiB)", etcd.memoryGiB, "etcd.memoryGiB"),
    row("API servers", apiServer.count, "apiServer.count"),
    row("vCPU per API server", apiServer.vcpu, "apiServer.vcpu"),
    row("RAM per API server (GiB)", apiServer.memoryGiB, "apiServer.memoryGiB")
  ];
  const title = catalog.sources.find(({id}) => id === source)?.title;
  return renderTable(`For reference: what “${title}” recommends for this plan's largest management cluster`, rows);
}
