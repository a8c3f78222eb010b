// Renders the top of the decision memo: its title, summary and key figures.

import {formatMachineCount, sumBomLines} from "../../lib/analyses/bom/groups.js";
import {sumApprovedUpfront} from "../../lib/analyses/compare/decision.js";
import {describeTcoParts} from "../../lib/analyses/growth/tco-caption.js";
import {convertDollarAmountsInText, formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatLongDate} from "../../lib/common/text/dates.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import {formatApprovalDate} from "../../lib/inputs/scenario/approval.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {describeMonthlyCharges} from "../../lib/notices/headline.js";
import {P90_NOTE} from "../../lib/notices/key-figures.js";
import {describeWorkloadLicenses, nameIncludedLicenses} from "../../lib/notices/workload-licenses.js";
import {describeAlternative} from "../../lib/outputs/memo.js";
import {awaitsUpfront, needsForecastForUpfront} from "../bom-table.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {renderGuideLink} from "../guide/link.js";
import {renderLicenseNote} from "../license-note.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {SheetState} from "../sheet/watch.js";
import {renderSizedFor} from "../sized-for.js";
import {
  type BackgroundCalculationResult,
  buildBomInCurrency,
  dimUntilServerIsChosen,
  type PlanRenderContext
} from "../state/live-plan.js";
import {getTodayIsoDate} from "../state/today.js";
import {renderExplainableNumber} from "../table.js";
import type {DecisionMemoState} from "./follow-memo.js";

export function renderMemoDocumentTitle({plan, catalog}: PlanRenderContext): HTMLElement {
  const title = formatMessage(catalog, "memo-title", {name: plan.scenario.name});
  return el(
    "p",
    "document-title",
    el("b", "", title),
    el("span", "", `Cluster API management plane · ${formatLongDate(getTodayIsoDate())}`)
  );
}

/** Renders the memo's summary: any warnings first, then the selected option and what it buys over the cheapest. */
export function renderMemoSummary(
  {memo, forecast, isPreview}: DecisionMemoState,
  sheet: SheetState | undefined
): HTMLElement {
  const {currency, input} = forecast;
  const warnings = memo.warnings.map((text) => el("p", "finding", convertDollarAmountsInText(text, currency)));
  const alternative = sheet?.isComplete && sheet.input === input && describeAlternative(sheet);

  return dimElementWhenStale(
    el(
      "div",
      "",
      warnings,
      el("p", memo.obstacle ? "finding" : "", memo.summary, " ", renderSizedFor(forecast)),
      el("p", "memo-alternative", alternative),
      memo.guideGap && el("p", "", memo.guideGap, " ", renderGuideLink())
    ),
    isCurrentScenario(input) && !isPreview
  );
}

/** Renders the memo's key hardware and cost numbers. Those from the growth forecast are dimmed while it is outdated. */
export function renderMemoKeyFigures(
  live: PlanRenderContext,
  state?: DecisionMemoState,
  budget?: BackgroundCalculationResult<number | undefined>
): HTMLElement {
  const {currency, input, plan} = live;
  const forecast = state?.forecast;
  const money = forecast?.value.money;
  const isForecastCurrent = forecast?.input === input;
  const {lines, adjustment} = buildBomInCurrency(live, currency, forecast);
  const total = sumBomLines(lines);
  const formatAmount = (amount: number) => formatCurrencyAmount(amount, currency);
  const formatUsd = (usd: number | undefined) => (usd === undefined ? "…" : formatUsdInCurrency(usd, currency));

  const required = keyFigure(
    "Compute",
    [renderExplainableNumber(total.vcpu, "bought.totals.vcpu.plan"), " vCPU"],
    `${formatMachineCount(lines)}, ${formatNumber(total.memoryGiB)} GiB RAM`
  );

  const upfront = awaitsUpfront(live, forecast)
    ? keyFigure("Upfront (CapEx)", "…", "")
    : keyFigure(
        "Upfront (CapEx)",
        adjustment || !total.upfront
          ? formatAmount(total.upfront)
          : renderExplainableNumber(total.upfront, "cost.upfront.plan", formatAmount),
        adjustment?.paid?.remainder ?? (total.upfront ? "Paid before go-live" : "No purchase or prepayment")
      );
  const approval = renderApprovedAmount(live);
  const showsUpfront = !approval || (total.upfront > 0 && !awaitsUpfront(live, forecast));
  const included = nameIncludedLicenses(plan);
  const licenses = Math.round((state?.memo.workloadLicensesUsd ?? 0) * currency.rate);
  const monthlyNote = describeMonthlyCharges(plan);
  const figures = el(
    "dl",
    "key-figures",
    required,
    approval,
    showsUpfront && (needsForecastForUpfront(live) ? dimElementWhenStale(upfront, isForecastCurrent) : upfront),
    keyFigure(
      "Monthly (OpEx)",
      renderExplainableNumber(total.monthly, "cost.eachMonth.plan", formatAmount),
      [monthlyNote, describeWorkloadLicenses(plan, currency)].filter(Boolean).join(". ")
    ),
    Math.round(total.amortized) !== Math.round(total.monthly) &&
      keyFigure(
        "Amortized monthly",
        renderExplainableNumber(total.amortized, "cost.month.plan", formatAmount),
        "Includes depreciation and prepayments"
      ),
    dimElementWhenStale(
      keyFigure(
        money ? formatTcoLabel(money.months) : "TCO",
        formatUsd(money?.tco),
        money && [
          `${describeTcoParts(money, currency)}. `,
          included && `Includes ${included}. `,
          renderLicenseNote(plan)
        ]
      ),
      isForecastCurrent
    ),
    money &&
      licenses > 0 &&
      dimElementWhenStale(
        keyFigure(
          "Grand total",
          formatAmount(Math.round(money.tco * currency.rate) + licenses),
          `The TCO and ${formatAmount(licenses)} in workload cluster licenses`
        ),
        isForecastCurrent
      ),
    dimElementWhenStale(keyFigure("P90 budget", formatUsd(budget?.value), P90_NOTE), budget?.input === input)
  );
  return dimUntilServerIsChosen(figures, live);
}

/** Renders the approved upfront cost or, if the order had none, the approved TCO. */
function renderApprovedAmount({plan: {scenario}, currency}: PlanRenderContext): HTMLElement | undefined {
  const {approved} = scenario;
  if (!approved?.tco) return undefined;

  const upfront = sumApprovedUpfront(scenario);
  return keyFigure(
    upfront ? "Approved upfront" : `Approved ${formatTcoLabel(approved.clusters.length - 1)}`,
    formatUsdInCurrency(upfront || approved.tco, currency),
    `On ${formatApprovalDate(approved)}`
  );
}

function keyFigure(name: string, value: ElementChild, note: ElementChild): HTMLElement {
  return el("div", "", el("dt", "", name), el("dd", "", el("b", "", value), el("small", "", note)));
}
