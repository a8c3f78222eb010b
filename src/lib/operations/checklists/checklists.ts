// Builds the operational checklists for a plan, and serializes the steps that the user has checked off.

import type {planParts, StepRow} from "../../catalog/operations-schemas.js";
import type {Catalog, Operations} from "../../catalog/tables.js";
import {rowById} from "../../model/catalog-lookup.js";
import type {Plan} from "../../plan/plan.js";
import {usesThanos} from "../../sizing/fleet/size-fleet.js";
import {renderMessageParts} from "../../text/message-template.js";
import {tryParseJson} from "../../text/parse.js";
import {excludeForwardedSeries} from "../../text/promql.js";
import {planValues} from "./values.js";

/** One task in a checklist. */
interface ChecklistStep {
  id: string;
  title: string;
  /** The shell command or PromQL query for the task, or `undefined` if it has neither. */
  command: string | undefined;
  /** The instructions, split into segments. A segment that shows a number from the plan has its explanation path. */
  text: {text: string; path: string | undefined}[];
}

/** The steps of one phase of a checklist. */
export interface StepGroup {
  title: string;
  when: string;
  steps: ChecklistStep[];
}

interface Checklist {
  title: string;
  groups: StepGroup[];
}

/** Returns a plan's three checklists: the action plan for its scale tier, testing, and scaling in phases (S000). */
export function stepLists(plan: Plan, tables: Operations, catalog: Catalog): Checklist[] {
  const resolveValue = planValues(plan, tables, catalog);
  const findQuery = (id: StepRow["query"]) => {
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
        text: renderMessageParts(text, (name) => resolveValue(name).filling).map((piece) => ({
          text: piece.text,
          path: piece.name && resolveValue(piece.name).path
        }))
      }));

  return [plan.tier.id, "test", "scale"].map((id) => ({
    title: rowById(tables.stepLists, id, "operations/lists.csv").title,
    groups: tables.phases
      .filter(({list}) => list === id)
      .map(({id: phase, title, when}) => ({title, when, steps: listSteps(phase)}))
      .filter(({steps}) => steps.length)
  }));
}

const featureTests: Readonly<Record<(typeof planParts)[number], (plan: Plan) => boolean>> = {
  "own-control-plane": ({scenario}) => !scenario.managedControlPlane,
  "several-regions": ({scenario}) => scenario.regions.length > 1,
  thanos: usesThanos
};

function appliesTo(plan: Plan, {provider, needs}: Pick<StepRow, "provider" | "needs">): boolean {
  return (
    (provider === "any" || provider === plan.scenario.provider) && needs.every((feature) => featureTests[feature](plan))
  );
}

/**
 * Returns the storage key for a scenario's checked steps. It includes the scale tier, whose steps are specific to it.
 */
export function ticksKey({scenario, tier}: Pick<Plan, "scenario" | "tier">): string {
  return `ticks.1.${tier.id}.${encodeURIComponent(scenario.name)}`;
}

/** Parses the stored ids of checked steps. Returns an empty set if the text is not a JSON array. */
export function ticksOf(text: string | null): ReadonlySet<string> {
  const ids = tryParseJson(text ?? "");
  return new Set(Array.isArray(ids) ? ids.filter((id) => typeof id === "string") : []);
}

export function ticksText(checkedIds: ReadonlySet<string>): string {
  return JSON.stringify([...checkedIds].sort());
}
