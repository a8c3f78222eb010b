// Renders the Overview's list of risks.

import {sort} from "d3-array";
import type {Risk} from "../../lib/analyses/decision/design-risks.js";
import {isCoveredElsewhere, isWarning} from "../../lib/analyses/decision/risk-kinds.js";
import type {OverviewPageDetails} from "../../lib/analyses/queries/overview-details.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {splitSentences} from "../../lib/common/text/format.js";
import {createButton, dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {openFieldEditor} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {collapseWithShowAllButton} from "../table.js";

/**
 * The minimum number of risk list entries shown before the "Show all" button. Warnings are always shown, even beyond
 * this number.
 */
const MIN_VISIBLE_ENTRIES = 3;

/** Renders the plan's ranked risks. Each entry's first sentence is its title. */
export function renderPlanWarningsAndNotes({
  currency,
  value: {risks, platform, resilience}
}: BackgroundCalculationResult<OverviewPageDetails>): HTMLElement {
  const actions: Readonly<Record<string, ElementChild>> = {
    failover: el("a", {href: "./pages/layouts.html#failures"}, "Failure scenarios"),
    "platform-assumed": createButton("Choose a platform", () => openFieldEditor("platform"), "text-link")
  };
  const renderEntry = (risk: Risk) => {
    const [title = "", ...details] = splitSentences(convertDollarAmountsInText(risk.text, currency));
    return el(
      "li",
      {class: `level-${isWarning(risk) ? "warning" : "info"}`, "data-code": risk.id},
      title,
      el("small", "", details.join(" "), " ", actions[risk.id])
    );
  };

  // A plan that has failover capacity says so, and a default platform is the user's to confirm.
  const notes: Risk[] = [
    ...(platform ? [{id: "platform-assumed", kind: "note", text: platform} as const] : []),
    ...(risks.some(({id}) => id === "failover")
      ? []
      : [{id: "failover", kind: "note", text: splitSentences(resilience)[0] ?? ""} as const])
  ];
  const listed = risks.filter((risk) => !isCoveredElsewhere(risk));
  const entries = [
    ...listed.filter(({kind}) => kind !== "note"),
    ...notes,
    ...listed.filter(({kind}) => kind === "note")
  ];

  const warnings = entries.filter(isWarning);
  const [top, ...others] = entries.filter((risk) => !isWarning(risk));
  const shown = [...new Set([...warnings, top, ...notes, ...others])].slice(
    0,
    Math.max(MIN_VISIBLE_ENTRIES, warnings.length + 1)
  );
  const items = entries.map(renderEntry);
  const byPriority = sort(items, (item) => !shown.includes(entries[items.indexOf(item)]));
  return dimElementWhenStale(
    el("div", "", el("ul", "rows risks", items), collapseWithShowAllButton(byPriority, shown.length))
  );
}
