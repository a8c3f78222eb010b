// Checks a scenario's overrides against the catalog, for unknown IDs and impossible values.

import {formatQuantity, formatUpToTenDecimals} from "../../../common/text/format.js";
import {quoteForMessage} from "../../../common/text/parse.js";
import {suggestClosestName} from "../../../common/text/suggest.js";
import type {Catalog} from "../../catalog/tables.js";
import type {NameToNumberMap} from "../field-kinds.js";
import type {ScenarioInput} from "../fields.js";
import type {OverrideBounds, OverrideProblem} from "./bounds.js";
import {findNodeCapacityProblem} from "./node-capacity.js";
import {indexAcceptedParameters, indexOverridableParameters} from "./parameters.js";
import {isRemovedOverride, isWithdrawnOverride} from "./withdrawn.js";

/** Pairs of parameters in which the first must be less than the second. */
const orderedPairs = [
  ["rule/node-vcpu-floor", "rule/node-vcpu-cap"],
  ["rule/node-memory-floor", "rule/node-memory-cap"],
  ["rule/small-fleet-clusters", "rule/usual-fleet-clusters"],
  ["rule/density-low", "rule/density-high"],
  ["rule/election-floor", "rule/election-ceiling"]
] as const;

/** Returns the first invalid override of a scenario, or `undefined` if all are valid. */
export function findOverrideProblem(input: ScenarioInput, catalog: Catalog): OverrideProblem | undefined {
  const {overrides = {}} = input;
  for (const [id, value] of Object.entries(overrides)) {
    if (isRemovedOverride(id)) continue;
    const parameter = indexAcceptedParameters(catalog).get(id);
    if (!parameter) return {field: "overrides", id, message: describeUnknownId(id, catalog)};
    if (isWithdrawnOverride(id)) continue;

    const {min, max, integer} = parameter;
    const isInRange = value >= min && value <= max && (!integer || Number.isInteger(value));
    const requirement = isInRange ? findModelConflict(id, overrides, catalog) : describeOverrideBounds(parameter);
    if (requirement) return {field: "overrides", id, message: `${id} ${requirement}, got ${value}`};
  }
  return findNodeCapacityProblem(input, catalog);
}

/** Describes the allowed values as a phrase that follows a name, such as "must be a number from 1 to 100%". */
export function describeOverrideBounds({min, max, integer, unit}: OverrideBounds & {readonly unit: string}): string {
  return `must be a ${integer ? "whole " : ""}number from ${formatUpToTenDecimals(min)} to ${formatQuantity(max, unit, formatUpToTenDecimals)}`;
}

function findModelConflict(id: string, overrides: NameToNumberMap, catalog: Catalog): string | undefined {
  if (id === "rule/control-plane-nodes" && Number(overrides[id]) % 2 === 0) return "must be odd, for etcd's quorum";

  const getValue = (key: string) =>
    Number(overrides[key] ?? indexOverridableParameters(catalog).get(key)?.defaultValue);
  for (const [lower, upper] of orderedPairs) {
    if (!(getValue(lower) >= getValue(upper))) continue;
    if (id === lower) return `must be less than ${upper} (${getValue(upper)})`;
    if (id === upper) return `must be greater than ${lower} (${getValue(lower)})`;
  }
  return undefined;
}

function describeUnknownId(id: string, catalog: Catalog): string {
  const ids = [...indexOverridableParameters(catalog).keys()];
  const name = id.slice(id.indexOf("/") + 1);
  const suggestion = ids.find((other) => other.endsWith(`/${name}`)) ?? suggestClosestName(id, ids);
  const hint = suggestion
    ? `The closest ID is ${suggestion}`
    : "Explanations show each parameter's ID, such as limit/prism-vms";
  return `${quoteForMessage(id, 100)} is not a known limit or model parameter. ${hint}`;
}
