// Warns about growth targets that time or an edit has overtaken.

import {formatMonthAndYear} from "../../../common/text/dates.js";
import {formatList, formatNumber} from "../../../common/text/format.js";
import type {ScenarioInput} from "../fields.js";
import {isDatedTarget} from "./profile-growth.js";
import {nameProfile} from "./profiles.js";
import {findFinalSize, toRows} from "./rows.js";

/** Names the targets that are below their row's size, and those whose month is over. Returns "" if there are none. */
export function describeOvertakenTargets(input: ScenarioInput, today: string): string {
  const rows = toRows(input);
  const shrinking = rows.flatMap((row) => {
    const size = findFinalSize(row) ?? row.clusters;
    return size < row.clusters ? `${nameProfile(row)} from ${formatNumber(row.clusters)} to ${formatNumber(size)}` : [];
  });

  const {to, targetDate = "none"} = input;
  const dated = [
    ...(typeof to === "number" && targetDate !== "none" ? [{name: "the fleet", month: targetDate.slice(0, 7)}] : []),
    ...rows.flatMap((row) => (isDatedTarget(row.growth) ? {name: nameProfile(row), month: row.growth.by} : []))
  ];
  const passed = dated.flatMap(({name, month}) =>
    month < today.slice(0, 7) ? `${name} (${formatMonthAndYear(`${month}-01`)})` : []
  );

  return [
    shrinking.length > 0 && `The growth targets shrink ${formatList(shrinking)}.`,
    passed.length > 0 && `The target date has passed for ${formatList(passed)}, so that change is planned at once.`
  ]
    .filter(Boolean)
    .join(" ");
}
