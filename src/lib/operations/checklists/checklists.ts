import type {planParts, StepRow} from "../../catalog/operations-schemas.js";
import type {Catalog, Operations} from "../../catalog/tables.js";
import {rowById} from "../../model/catalog-lookup.js";
import type {Plan} from "../../plan/plan.js";
import {usesThanos} from "../../sizing/fleet/size-fleet.js";
import {renderMessageParts} from "../../text/message-template.js";
import {tryParseJson} from "../../text/parse.js";
import {excludeForwardedSeries} from "../../text/promql.js";
import {planValues} from "./values.js";

export type StepGroup = ReturnType<typeof stepLists>[number]["groups"][number];

/** All that there is to do for a plan: the action plan of its tier, the checklist of a test, and S000's phases by clusters. */
export function stepLists(plan: Plan, tables: Operations, catalog: Catalog) {
  const valueFor = planValues(plan, tables, catalog);
  const queryFor = (id: StepRow["query"]) => {
    const row = tables.queries.find((query) => query.id === id);
    return row && excludeForwardedSeries(row.expr, plan.scenario);
  };
  const stepsIn = (phase: string) =>
    tables.steps
      .filter((step) => step.phase === phase && appliesTo(plan, step))
      .map(({id, title, text, command, query}) => ({
        id,
        title,
        command: command || queryFor(query),
        text: renderMessageParts(text, (name) => valueFor(name).filling).map((piece) => ({
          text: piece.text,
          path: piece.name && valueFor(piece.name).path
        }))
      }));
  return [plan.tier.id, "test", "scale"].map((id) => ({
    title: rowById(tables.stepLists, id, "operations/lists.csv").title,
    groups: tables.phases
      .filter(({list}) => list === id)
      .map(({id: phase, title, when}) => ({title, when, steps: stepsIn(phase)}))
      .filter(({steps}) => steps.length)
  }));
}

const hasPart: Readonly<Record<(typeof planParts)[number], (plan: Plan) => boolean>> = {
  "own-control-plane": ({scenario}) => !scenario.managedControlPlane,
  "several-regions": ({scenario}) => scenario.regions.length > 1,
  thanos: usesThanos
};

function appliesTo(plan: Plan, {provider, needs}: Pick<StepRow, "provider" | "needs">): boolean {
  return (provider === "any" || provider === plan.scenario.provider) && needs.every((part) => hasPart[part](plan));
}

/** Under what name the ticks of a scenario are kept: by its name and tier, since each tier has steps of its own. */
export function ticksKey({scenario, tier}: Pick<Plan, "scenario" | "tier">): string {
  return `ticks.1.${tier.id}.${encodeURIComponent(scenario.name)}`;
}

/** The ids that are ticked, from a text that was kept; none where the text is not a list of ids. */
export function ticksOf(text: string | null): ReadonlySet<string> {
  const ids = tryParseJson(text ?? "");
  return new Set(Array.isArray(ids) ? ids.filter((id) => typeof id === "string") : []);
}

export function ticksText(ticks: ReadonlySet<string>): string {
  return JSON.stringify([...ticks].sort());
}
