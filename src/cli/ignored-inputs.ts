// Tells the user on standard error about inputs that a plan does not follow, for outputs that have no warnings.

import type {Plan} from "../lib/model/plan/plan.js";
import {listIgnoredInputWarnings, listNotices} from "../lib/notices/plan-notices.js";
import {choosesServers} from "../lib/notices/server-notices.js";
import type {CliEnvironment} from "./environment.js";

/** Prints one line per ignored input. `prefix` identifies the scenario if a command has several. */
export function printIgnoredInputs(planned: Plan, {log}: Pick<CliEnvironment, "log">, prefix = ""): void {
  // The site hides server settings that have no effect, so the plan has only a note about them.
  const notes = choosesServers(planned.scenario)
    ? listNotices(planned).filter(({code}) => code === "server-settings")
    : [];
  for (const {message} of [...listIgnoredInputWarnings(planned), ...notes]) log(`${prefix}${message}`);
}
