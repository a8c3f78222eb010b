/** Lists the workload cluster model's inputs and outputs, so that tests can check references to them. */

import {workloadClusterFieldKeys} from "../../../../src/lib/analyses/workload/fields.js";
import {reference} from "../../../support/library.js";

/** Returns the ID of every field and calculated value, such as "field:nodes" or "figure:dns.replicas". */
export function listWorkloadValueIds(): string[] {
  const figures = reference.workloadFigures.map(({id}) => `figure:${id}`);
  return [...workloadClusterFieldKeys.map((key) => `field:${key}`), ...figures];
}
