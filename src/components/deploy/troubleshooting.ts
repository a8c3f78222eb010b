// Lists common symptoms and known issues, with their fixes.

import type {OperationsTables} from "../../lib/inputs/catalog/tables.js";
import {renderTable} from "../table.js";

export function renderTroubleshootingTable({troubleshooting}: OperationsTables): HTMLElement {
  const rows = troubleshooting.map(({symptom, cause, fix}) => ({Symptom: symptom, Cause: cause, Fix: fix}));
  const ids = troubleshooting.map(({id}) => `trouble-${id}`);
  return renderTable("Symptoms, causes and fixes", rows, {hideCaption: true, initialRows: 20, ids});
}

export function renderKnownIssueTable({knownFixes}: OperationsTables): HTMLElement {
  const rows = knownFixes.map(({problem, component, since, fix}) => ({
    Issue: problem,
    Component: component,
    "Fixed in": since ?? "",
    Action: fix
  }));
  return renderTable("Known issues by version", rows, {initialRows: 6, ids: knownFixes.map(({id}) => `fix-${id}`)});
}
