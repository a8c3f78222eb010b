/** The Overview's list of risks and assumptions. Each entry leads with its first sentence. */

import {noticeCodesCoveredByActions} from "../../lib/plan/notices.js";
import type {OverviewDetails} from "../../lib/queries/overview.js";
import {convertDollarAmountsInText} from "../../lib/text/currency.js";
import {splitSentences} from "../../lib/text/format.js";
import {button, type Child, deferred, el} from "../dom.js";
import type {Background} from "../live-plan.js";
import {changeButton, editField} from "../scenario.js";
import {collapseAfter} from "../table.js";

/** The list shows at least this many entries, and every warning, before its "Show all" button. */
const LEAST_SHOWN = 5;

/** The heading and its lead already say these. */
const saidByHeadline: readonly string[] = ["raised-by-limit", "guide-above-demand"];

export function riskList({plan, currency, value}: Background<OverviewDetails>): HTMLElement {
  const {platform, resilience, managed} = value;
  const entry = (message: string, level = "info", code?: string, action?: Child) => {
    const [title = "", ...details] = splitSentences(convertDollarAmountsInText(message, currency));
    return el(
      "li",
      {class: `level-${level}`, "data-code": code},
      title,
      el("small", "", details.join(" "), " ", action)
    );
  };

  const notices = plan.notices.filter(
    ({code}) => !noticeCodesCoveredByActions.includes(code) && !saidByHeadline.includes(code)
  );
  const entriesOf = (level: string) =>
    notices.flatMap((notice) => (notice.level === level ? entry(notice.message, level, notice.code) : []));
  const warnings = entriesOf("warning");

  const choosePlatform = button("Choose a platform", () => editField("platform"), "text-link");
  const useManaged =
    managed && changeButton(`Use ${managed.name}`, managed.input, `The management cluster runs on ${managed.name}.`);
  useManaged?.classList.add("text-link");

  const items = [
    ...warnings,
    entry(resilience),
    ...(platform ? [entry(platform, "info", "platform-assumed", choosePlatform)] : []),
    ...(managed
      ? [
          entry(
            `The management cluster could run on ${managed.name}. Cost change: ${managed.price}.`,
            "info",
            "managed-offer",
            useManaged
          )
        ]
      : []),
    ...entriesOf("info")
  ];
  return deferred(
    el("div", "", el("ul", "risks", items), collapseAfter(items, Math.max(LEAST_SHOWN, warnings.length + 1)))
  );
}
