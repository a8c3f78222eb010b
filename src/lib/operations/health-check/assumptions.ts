// Reports which inputs of a running cluster's plan were assumed, so that nobody mistakes them for measurements.

import {factsOf} from "../../catalog/vocabulary.js";
import {formatMessage} from "../../model/messages.js";
import type {Scenario, ScenarioInput} from "../../scenario/fields.js";
import {CORE, type OwnCluster} from "./cluster.js";
import type {VerifyTexts} from "./tables.js";

/**
 * Returns one sentence for each scenario input that was assumed because the measurements did not provide it.
 *
 * @param known the inputs that were measured or that the user set
 * @param scenario the complete scenario that is planned
 */
export function describeAssumptions(
  known: ScenarioInput,
  scenario: Scenario,
  texts: VerifyTexts,
  snapshot?: OwnCluster
): string[] {
  const pools = snapshot?.pools.count ?? 0;
  const deployments = snapshot?.objects.get(`machinedeployments.${CORE}`) ?? 0;
  const sentences: string[] = [];

  if (!known.provider)
    sentences.push(formatMessage(texts, "assumed/provider", {provider: factsOf(scenario.provider).name}));
  if (known.clusters && !known.machines && !known.classes?.length)
    sentences.push(formatMessage(texts, "assumed/machines", {machines: scenario.machines, pools}));
  if (pools && deployments) {
    const asPools = scenario.workersIn !== "machine-deployments";
    sentences.push(formatMessage(texts, "assumed/worker-groups", {pools, deployments, asPools}));
  }
  return sentences;
}
