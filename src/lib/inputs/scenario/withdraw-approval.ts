// Undoes the latest approval.

import {isSameData} from "../../common/engine/memoize-by-value.js";
import type {Scenario} from "./fields.js";

/** Returns the settings that restore the previous approval, or else the hardware that the user had. */
export function withdrawApproval({
  approved,
  owned
}: Pick<Scenario, "approved" | "owned">): Pick<Scenario, "approved" | "owned"> {
  const earlier = approved?.earlier?.slice(0, -1) ?? [];
  const previous = approved?.earlier?.at(-1);
  const ownedBefore = isSameData(approved?.ownedBefore, previous?.design) ? undefined : approved?.ownedBefore;
  return {
    approved: previous ? {...previous, ...(earlier.length > 0 && {earlier})} : null,
    // What the user corrected is known to exist, so it outlasts the approval.
    owned: owned ?? ownedBefore ?? null
  };
}
