// Decides which risks the Overview and the memo's first page show without being asked.

import {noticeCodesDuplicatingForecastActions} from "../../notices/sizing-notices.js";
import type {Risk} from "./design-risks.js";

const coveredIds: readonly string[] = ["raised-by-limit", ...noticeCodesDuplicatingForecastActions];

/** Returns whether the headline or the action plan already says what a risk does. */
export const isCoveredElsewhere = ({id}: Risk): boolean => coveredIds.includes(id);

export const isWarning = ({kind}: Risk): boolean => !["failover", "assumption", "note"].includes(kind);
