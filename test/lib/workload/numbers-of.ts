import {workloadFieldKeys} from "../../../src/lib/workload/fields.js";
import {reference} from "../../library.js";

/** The names of all fields and figures of the workload cluster: "field:nodes", "figure:dns.replicas". */
export function numbersOf(): string[] {
  const figures = reference.workloadFigures.map(({id}) => `figure:${id}`);
  return [...workloadFieldKeys.map((key) => `field:${key}`), ...figures];
}
