// Validates Cluster API and provider objects against their upstream CRDs.

import {crdProblem} from "../crds/crd-problem.js";
import {hasDefinition} from "../crds/upstream-crds.js";

/** Returns the object's validation error, or undefined if it is valid or no CRD is available. */
export function clusterObjectProblem(object: {readonly apiVersion: string; readonly kind: string}): string | undefined {
  const problem = hasDefinition(object.kind) ? crdProblem(object) : undefined;
  if (problem !== "unknown") return problem;
  warnOnceAboutMissingGo();
  return undefined;
}

let hasWarned = false;

function warnOnceAboutMissingGo(): void {
  if (!hasWarned)
    console.info("Go is missing: objects of Cluster API were not held against their projects' definitions");
  hasWarned = true;
}
