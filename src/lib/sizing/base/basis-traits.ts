// Describes how the sizing bases (calculated, the guide, or the larger of the two) differ for limits and notices.

import type {Scenario} from "../../scenario/fields.js";

/** The properties of a sizing basis. cluster/basis.ts defines how each basis builds its BOM lines. */
interface Traits {
  /** Whether the guide's scale tiers size the plan, in which case the guide's targets and notices apply. */
  readonly usesScaleTiers: boolean;
  /** Whether nodes grow with their load. If so, limits use the largest available node instead of the planned node. */
  readonly nodesGrow: boolean;
  /** Whether the plan models the platform. If not, the guide's cluster cap replaces the platform's limits. */
  readonly hasPlatform: boolean;
}

const traits: Readonly<Record<Scenario["basis"], Traits>> = {
  guide: {usesScaleTiers: true, nodesGrow: false, hasPlatform: false},
  demand: {usesScaleTiers: false, nodesGrow: true, hasPlatform: true},
  larger: {usesScaleTiers: true, nodesGrow: false, hasPlatform: true}
};

export const getSizingBasisTraits = ({basis}: Pick<Scenario, "basis">): Traits => traits[basis];
