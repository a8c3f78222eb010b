// Shows how long it takes to create and to upgrade all workload clusters.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import type {CreationBottleneckId} from "../../lib/model/rollout/creation.js";
import {estimateCreationAndUpgradeTimes} from "../../lib/model/rollout/rollout.js";
import {summarizeCreationAndUpgradeTimes} from "../../lib/notices/rollout-headline.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderExplainableNumber, renderTable} from "../table.js";

const constraintNames: Readonly<Record<CreationBottleneckId, string>> = {
  clients: "Controller API rate limits",
  cpu: "Control plane CPU",
  controllers: "Controller throughput",
  provider: "Machine provisioning",
  cluster: "Creation time of a single cluster",
  "control-planes": "Hosted control plane operator"
};

export function renderProvisioningTimeSection(plan: Plan, catalog: Catalog): HTMLElement {
  const estimate = estimateCreationAndUpgradeTimes(plan, catalog);
  const rows = estimate.time.waits.map(({id, minutes}) => ({
    Constraint: constraintNames[id],
    Minutes: renderExplainableNumber(minutes, `rollout.time.waits.${id}.minutes`)
  }));
  const constraints = renderTable("Time to create all clusters (the slowest constraint determines the total)", rows);
  return dimElementWhenStale(
    el("div", "", el("p", "", summarizeCreationAndUpgradeTimes(plan, estimate, catalog)), constraints)
  );
}
