// Tells the user on standard error about inputs that a plan does not follow, for outputs that have no warnings.

import type {Plan} from "../lib/model/plan/plan.js";
import {listIgnoredInputWarnings} from "../lib/notices/plan-notices.js";
import type {CliEnvironment} from "./environment.js";

/** Prints one line per ignored input. `prefix` identifies the scenario if a command has several. */
export function printIgnoredInputs(planned: Plan, {log}: Pick<CliEnvironment, "log">, prefix = ""): void {
  for (const {message} of listIgnoredInputWarnings(planned)) log(`${prefix}${message}`);
}
