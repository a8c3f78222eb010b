// Withdraws advice that the comparison sheet overrules. The search sees only the plan on screen.

import {identifyLayout} from "../../lib/analyses/compare/sheet/removed.js";
import type {Sheet} from "../../lib/analyses/compare/sheet/sheet.js";
import {describeUnmet, findUnsurvived} from "../../lib/analyses/compare/sheet/sheet.js";
import {survivedFailureLabels} from "../../lib/analyses/designs/assessment/survival.js";
import type {OptionList} from "../../lib/analyses/designs/options/rows.js";
import {lowerFirst} from "../../lib/common/text/format.js";

/** Lists the shared requirements that the selected option does without, as sentences without a period. */
export function listSheetShortfalls(sheet: Sheet | undefined): string[] {
  const unsurvived = sheet && findUnsurvived(sheet);
  return [
    ...(unsurvived ? [`This plan is not sized for the loss of ${survivedFailureLabels[unsurvived]}`] : []),
    ...(sheet ? describeUnmet(sheet).map((text) => `This plan ${lowerFirst(text)}`) : [])
  ];
}

/** Returns a list without its recommendation, if that ignores a requirement or is a layout that the user removed. */
export function judgeOptions<List extends OptionList>(list: List, sheet: Sheet | undefined): List {
  const [shortfall] = listSheetShortfalls(sheet);
  const isRemoved = list.rows.some(
    ({isBest, isCurrent, name}) => isBest && !isCurrent && sheet?.removed?.includes(identifyLayout(name))
  );
  if (!list.advice || !(shortfall || isRemoved)) return list;

  const advice = shortfall ? {finding: shortfall, budgetFixes: [], relaxations: []} : list.advice;
  return {
    ...list,
    rows: list.rows.map((row) => ({...row, isBest: false, isRecommended: false, reason: ""})),
    advice: {...advice, recommendation: ""}
  };
}
