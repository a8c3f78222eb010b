// Says what an approval from release 1.0.0 or earlier must be once it is opened.

import type {Approval} from "../../src/lib/inputs/scenario/approval.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";

/** Returns a file's approval unchanged, except that each of its orders has the file's currency. */
export function expectedApproval({approved, currency: rates = {}}: ScenarioInput): unknown {
  const [code, rate] = Object.entries(rates)[0] ?? ["USD", 1];
  const add = (order: Partial<Approval>): object => ({
    ...order,
    currency: {code, rate},
    ...(order.undelivered && {undelivered: order.undelivered.map(add)}),
    ...(order.earlier && {earlier: order.earlier.map(add)})
  });
  return approved && add(approved);
}
