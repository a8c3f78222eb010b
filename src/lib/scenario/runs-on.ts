import {factsOf, providers} from "../catalog/vocabulary.js";
import {optionNamed} from "../text/parse.js";
import type {Scenario, ScenarioInput} from "./fields.js";

/** What a fleet runs on, as one choice: a provider, or a cloud with its managed Kubernetes, such as "Azure with AKS". */
export interface RunsOn {
  readonly id: string;
  readonly name: string;
  readonly input: ScenarioInput;
}

/** The cloud runs the pools of workers and every control plane, that of the management cluster too. */
const allManaged = {workersIn: "managed-pools", controlPlaneMachines: 0, managedControlPlane: true} as const;

export const runsOnChoices: readonly RunsOn[] = providers.flatMap((provider) => {
  const {name, managedService: service} = factsOf(provider);
  const plain = {id: provider, name, input: {provider}};
  if (!service) return [plain];
  return [plain, {id: service.toLowerCase(), name: `${name} with ${service}`, input: {provider, ...allManaged}}];
});

/** The choice that a scenario has all of. Classes of clusters name their control-plane machines themselves. */
export function runsOn(scenario: Scenario): RunsOn {
  const had: Readonly<Record<string, unknown>> = {
    ...scenario,
    ...(scenario.classes.length && {controlPlaneMachines: 0})
  };
  const found = runsOnChoices.findLast(({input}) => Object.entries(input).every(([key, value]) => had[key] === value));
  if (!found) throw new Error(`no option matches the provider ${scenario.provider}`);
  return found;
}

/** The choice that somebody means by "aks" or "Azure with AKS". */
export const runsOnNamed = (text: string) => runsOnChoices.find(({id, name}) => optionNamed(text, [id, name]));
