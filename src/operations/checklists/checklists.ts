// Builds the operational checklists for a plan, and serializes the steps that the user has checked off.

import {renderMessageParts} from "../../lib/common/text/message-template.js";
import {tryParseJson} from "../../lib/common/text/parse.js";
import {excludeForwardedSeries} from "../../lib/common/text/promql.js";
import {getRowById} from "../../lib/inputs/catalog/lookup.js";
import type {ChecklistStepRow, checklistStepConditionIds} from "../../lib/inputs/catalog/operations-schemas.js";
import type {Catalog, OperationsTables} from "../../lib/inputs/catalog/tables.js";
import {usesThanos} from "../../lib/model/fleet/size-fleet.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {createChecklistPlaceholderResolver, hasFleetController} from "./values.js";

/** One task in a checklist. */
interface ChecklistStep {
  id: string;
  title: string;
  /** The shell command or PromQL query for the task, or `undefined` if it has neither. */
  command: string | undefined;
  /**
   * The step's instructions, in segments. A segment that shows a planned number has that number's `path` in the plan,
   * such as `scenario.clusters`, so that it can link to the formula.
   */
  text: {text: string; path: string | undefined}[];
}

/** The steps of one phase of a checklist. */
export interface ChecklistPhase {
  title: string;
  when: string;
  steps: ChecklistStep[];
}

interface Checklist {
  title: string;
  groups: ChecklistPhase[];
}

/**
 * Returns three checklists for a plan: the tasks for a fleet of its size, the tests to run, and the steps for scaling
 * up. Source: "Cluster API Scaling: Known Solutions, Fixes & Best Practices".
 */
export function buildScalingChecklists(bomPlan: BomPlan, tables: OperationsTables, catalog: Catalog): Checklist[] {
  const plan = bomPlan.ordered;
  const resolveValue = createChecklistPlaceholderResolver(plan, tables, catalog);
  const findQuery = (id: ChecklistStepRow["query"]) => {
    const row = tables.queries.find((query) => query.id === id);
    return row && excludeForwardedSeries(row.expr, plan.scenario);
  };

  const listSteps = (phase: string) =>
    tables.steps
      .filter((step) => step.phase === phase && appliesTo(plan, step))
      .map(({id, title, text, command, query}) => ({
        id,
        title,
        command: command || findQuery(query),
        text: renderMessageParts(text, (name) => resolveValue(name).value).map((piece) => ({
          text: piece.text,
          path: piece.name && resolveValue(piece.name).path
        }))
      }));

  return [bomPlan.today.tier.id, "test", "scale"].map((id) => ({
    title: getRowById(tables.stepLists, id, "operations/lists.csv").title,
    groups: tables.phases
      .filter(({list}) => list === id)
      .map(({id: phase, title, when}) => ({title, when, steps: listSteps(phase)}))
      .filter(({steps}) => steps.length)
  }));
}

const featureTests: Readonly<Record<(typeof checklistStepConditionIds)[number], (plan: Plan) => boolean>> = {
  "own-control-plane": ({scenario}) => !scenario.managedControlPlane,
  "several-regions": ({scenario}) => scenario.regions.length > 1,
  thanos: usesThanos,
  shards: ({management}) => management.shards > 1,
  "fleet-controller": hasFleetController,
  hierarchy: ({management}) => management.layout === "hierarchical"
};

function appliesTo(plan: Plan, {provider, needs}: Pick<ChecklistStepRow, "provider" | "needs">): boolean {
  return (
    (provider === "any" || provider === plan.scenario.provider) && needs.every((feature) => featureTests[feature](plan))
  );
}

/**
 * Returns the browser storage key for a scenario's completed checklist steps. The key includes the scale tier (the
 * fleet's size class, such as Large), because each scale tier has different steps.
 */
export function getChecklistStorageKey({scenario, tier}: Pick<Plan, "scenario" | "tier">): string {
  return `ticks.1.${tier.id}.${encodeURIComponent(scenario.name)}`;
}

/**
 * Parses the saved ids of the checklist steps that the user has completed. Returns an empty set if the text is not a
 * JSON array.
 */
export function parseCompletedStepIds(text: string | null): ReadonlySet<string> {
  const ids = tryParseJson(text ?? "");
  return new Set(Array.isArray(ids) ? ids.filter((id) => typeof id === "string") : []);
}

export function serializeCompletedStepIds(checkedIds: ReadonlySet<string>): string {
  return JSON.stringify([...checkedIds].sort());
}
