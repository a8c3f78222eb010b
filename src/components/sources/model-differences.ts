// Lists where the model departs from its source documents, and a published sizing that it does not use.

import type {Catalog, ReferenceTables} from "../../lib/inputs/catalog/tables.js";
import {el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import {renderSourceDocumentLinks} from "./source-list.js";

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
