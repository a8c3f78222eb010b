// Describes a scenario's overrides for reports, exports and printouts.

import {formatQuantity, formatUpToTenDecimals} from "../../../common/text/format.js";
import type {Catalog} from "../../catalog/tables.js";
import type {ScenarioInput} from "../fields.js";
import {indexAcceptedParameters} from "./parameters.js";
import {describeOverrideReplacement, isWithdrawnOverride} from "./withdrawn.js";

export interface OverrideDescription {
  readonly id: string;
  readonly label: string;
  /** The value and the default, such as "25,000 machines (your value; default 12,500)". */
  readonly value: string;
}

/** Returns the label and the formatted value of each override. */
export function describeOverrides(
  {overrides = {}}: Pick<ScenarioInput, "overrides">,
  catalog: Catalog
): OverrideDescription[] {
  return Object.entries(overrides).map(([id, value]) => {
    const {label = id, unit = "", defaultValue} = indexAcceptedParameters(catalog).get(id) ?? {};
    const builtIn = defaultValue === undefined ? "" : `; default ${formatUpToTenDecimals(defaultValue)}`;
    const status = isWithdrawnOverride(id) ? `ignored; ${describeOverrideReplacement(id)}` : `your value${builtIn}`;
    return {id, label, value: `${formatQuantity(value, unit, formatUpToTenDecimals)} (${status})`};
  });
}

/** Returns whether a parameter belongs to the Workload cluster page, so that no management plane result depends on it. */
export const isWorkloadClusterParameter = (id: string): boolean =>
  /^(?:workload|threshold)\/|^etcd-class\/.+\/concurrentIops$/.test(id);

/** Describes an override that makes no difference to the plan, as a phrase that follows its name. */
export function describeIneffectiveOverride(id: string): string {
  return isWorkloadClusterParameter(id)
    ? "applies only to the Workload cluster page"
    : "has no effect on this plan's BOM, cost, limits or forecast";
}
