// Presents the provider and its managed Kubernetes settings as a single "Runs on" choice.

import {findChoiceByIdOrLabel} from "../../common/text/parse.js";
import {getProviderMetadata, providers} from "../catalog/vocabulary.js";
import type {Scenario, ScenarioInput} from "./fields.js";

/** An infrastructure option for a fleet: a provider, or a cloud with managed Kubernetes, such as "Azure with AKS". */
export interface InfrastructureOption {
  readonly id: string;
  readonly name: string;
  readonly input: ScenarioInput;
}

/** The scenario settings for fully managed Kubernetes, such as EKS: managed node pools and managed control planes. */
const allManaged = {workersIn: "managed-pools", controlPlaneMachines: 0, managedControlPlane: true} as const;

export const infrastructureOptions: readonly InfrastructureOption[] = providers.flatMap((provider) => {
  const {name, managedService: service} = getProviderMetadata(provider);
  const selfManaged = {id: provider, name, input: {provider}};
  if (!service) return [selfManaged];
  return [selfManaged, {id: service.toLowerCase(), name: `${name} with ${service}`, input: {provider, ...allManaged}}];
});

/**
 * Returns the most specific infrastructure option that matches a scenario, such as "Azure with AKS" instead of "Azure".
 * If the scenario has cluster profiles, its `controlPlaneMachines` is ignored, because each profile has its own.
 */
export function getInfrastructureOption(scenario: Scenario): InfrastructureOption {
  const settings: Readonly<Record<string, unknown>> = {
    ...scenario,
    ...(scenario.classes.length && {controlPlaneMachines: 0})
  };
  const found = infrastructureOptions.findLast(({input}) =>
    Object.entries(input).every(([key, value]) => settings[key] === value)
  );
  if (!found) throw new Error(`no option matches the provider ${scenario.provider}`);
  return found;
}

/** Returns whether a fleet of cluster profiles would have no control plane machines without them. */
export const hasNoControlPlaneMachines = ({classes = [], workersIn, managedControlPlane}: ScenarioInput): boolean =>
  classes.length > 0 &&
  ((workersIn === allManaged.workersIn && managedControlPlane === true) ||
    classes.every(({controlPlaneMachines}) => !controlPlaneMachines));

/** Finds an infrastructure option by ID or name, such as "aks" or "Azure with AKS", or returns `undefined`. */
export const findInfrastructureOptionByName = (text: string): InfrastructureOption | undefined =>
  infrastructureOptions.find(({id, name}) => findChoiceByIdOrLabel(text, [id, name]));
