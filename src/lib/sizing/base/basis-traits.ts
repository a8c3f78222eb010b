import type {Scenario} from "../../scenario/fields.js";

/** What follows from a basis besides the lines of the bill, which basis.ts chooses. */
interface Traits {
  /** Whether the guide's tiers size the plan, and so its targets and notices count. */
  readonly byTier: boolean;
  /** Whether nodes grow with what they carry, up to the largest there are, or limits are shares of them as they stand. */
  readonly nodesGrow: boolean;
  /** Whether it is known what runs on the nodes; where not, the guide's cap of clusters takes the place of its limits. */
  readonly hasPlatform: boolean;
}

const traits: Readonly<Record<Scenario["basis"], Traits>> = {
  guide: {byTier: true, nodesGrow: false, hasPlatform: false},
  demand: {byTier: false, nodesGrow: true, hasPlatform: true},
  larger: {byTier: true, nodesGrow: false, hasPlatform: true}
};

export const traitsOf = ({basis}: Pick<Scenario, "basis">): Traits => traits[basis];
