// Finds hardware choices that the CLI and the library reject. A link or a saved file gets a warning instead.

import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {listPoolChoices} from "../../inputs/scenario/pool-choices.js";
import {completeScenario, type FieldValidationError} from "../../inputs/scenario/scenario.js";
import {findHardwareChoiceProblems} from "../nodes/choice-problems.js";
import {plan} from "./plan.js";

/**
 * Returns the first choice that names something unknown or gives stacked etcd an even number of members.
 *
 * @param choices The part of `input` to check.
 */
export function findUnusableHardwareChoice(
  {pools = [], instanceFamilies = []}: Pick<ScenarioInput, "pools" | "instanceFamilies">,
  input: ScenarioInput,
  catalog: Catalog
): FieldValidationError | undefined {
  const [problem] = findHardwareChoiceProblems({...completeScenario(input, catalog), pools, instanceFamilies}, catalog);
  const evenChoices = listPoolChoices(pools).filter(({pool, count = 1}) => pool === "control-plane" && count % 2 === 0);
  if (problem || !evenChoices.length) return problem;

  const even = plan(input, catalog).bill.find(
    ({hostsEtcd, role, nodes}) =>
      hostsEtcd && evenChoices.some(({pool, count}) => pool === role && count === nodes.plan)
  );
  if (!even) return undefined;
  return {
    field: "pools",
    message: `must give ${even.role} an odd number of nodes because they run etcd, such as ${even.role}=3, got ${even.nodes.plan}`
  };
}
