// Renders the key cost figures. Upfront, monthly and amortized cost update immediately, while the TCO and the P90
// budget come from workers. The P90 budget is shown under "Model uncertainty".

import type {BomCostColumnKey} from "../../lib/analyses/bom/bom.js";
import {sumBomLines} from "../../lib/analyses/bom/groups.js";
import {describeTcoParts} from "../../lib/analyses/growth/tco-caption.js";
import {formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatList, upperFirst} from "../../lib/common/text/format.js";
import {getHostingPriceBookId} from "../../lib/inputs/scenario/region-providers.js";
import {formatTcoLabel, getHostingTermMonths, sumOneTimeCosts} from "../../lib/model/cost/cost.js";
import {getPurchasedServerCount} from "../../lib/model/plan/hardware.js";
import {describeMonthlyCharges} from "../../lib/notices/headline.js";
import {describeHosts, P90_NOTE} from "../../lib/notices/key-figures.js";
import {awaitsUpfront, needsForecastForUpfront} from "../bom-table.js";
import {renderMoneyDeltaFromBaseline} from "../delta.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderKeyFigure} from "../key-figure.js";
import {renderLicenseNote} from "../license-note.js";
import {type BackgroundCalculationResult, dimUntilServerIsChosen, type PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber} from "../table.js";
import {buildCurrentAndBaselineCostBoms, type CostPagePlansAndForecasts} from "./view.js";

export function renderCostKeyFigures(view: CostPagePlansAndForecasts): HTMLElement {
  const {live, forecast} = view;
  const {currency} = live;
  const {bom, before} = buildCurrentAndBaselineCostBoms(view);
  const total = sumBomLines(bom.lines);
  const totalBefore = sumBomLines(before.lines);
  const isCurrent = forecast?.input === live.input;

  const formatAmount = (amount: number) => formatCurrencyAmount(amount, currency);
  const amount = (key: BomCostColumnKey, path: string | undefined) => [
    path && total[key] ? renderExplainableNumber(total[key], path, formatAmount) : formatAmount(total[key]),
    renderMoneyDeltaFromBaseline(total[key], totalBefore[key], currency)
  ];

  // No single plan explains an upfront payment that includes servers for growth.
  const added = bom.adjustment;
  const upfront = awaitsUpfront(live, forecast)
    ? renderKeyFigure("Upfront (CapEx)", "…", "")
    : renderKeyFigure(
        "Upfront (CapEx)",
        amount("upfront", added ? undefined : "cost.upfront.plan"),
        added?.paid?.remainder ?? describeUpfront(live, added?.name)
      );

  return el(
    "dl",
    "key-figures cost-figures",
    dimUntilServerIsChosen(needsForecastForUpfront(live) ? dimElementWhenStale(upfront, isCurrent) : upfront, live),
    dimUntilServerIsChosen(
      renderKeyFigure("Monthly (OpEx)", amount("monthly", "cost.eachMonth.plan"), describeMonthlyCharges(live.plan)),
      live
    ),
    total.amortized !== total.monthly &&
      dimUntilServerIsChosen(
        renderKeyFigure(
          "Amortized monthly",
          amount("amortized", "cost.month.plan"),
          describeAmortized(live, total.amortized - total.monthly)
        ),
        live
      ),
    dimElementWhenStale(tcoFigure(view), isCurrent)
  );
}

function describeUpfront({plan: {cost, provisioned, scenario}}: PlanRenderContext, added: string | undefined): string {
  const servers = getPurchasedServerCount(provisioned)?.plan;
  const oneTime = cost ? sumOneTimeCosts(cost) : 0;
  const isCloud = getHostingPriceBookId(scenario) !== "onprem";
  const items = [
    servers ? formatCount(servers, "new servers") : "",
    added?.toLowerCase() ?? "",
    isCloud && cost && cost.upfront.plan > oneTime ? "prepaid commitments" : "",
    oneTime ? "one-time costs" : ""
  ];
  return upperFirst(formatList(items.filter(Boolean))) || (isCloud ? "No prepayment" : describeHosts(scenario));
}

function describeAmortized(
  {plan: {scenario}, catalog: {prices}, currency}: PlanRenderContext,
  amortizedExtra: number
): string {
  if (!prices) return "";
  const costName = getHostingPriceBookId(scenario) === "onprem" ? "hardware depreciation" : "prepayments";
  const term = formatCount(getHostingTermMonths(scenario, prices), "months");
  return `OpEx plus ${formatCurrencyAmount(amortizedExtra, currency)}/month in ${costName} (over ${term})`;
}

function tcoFigure({live, baseline, forecast, baselineForecast}: CostPagePlansAndForecasts): HTMLElement {
  const {currency} = live;
  const money = forecast?.value?.money;
  if (!money) return renderKeyFigure("TCO", "…");

  const hasBaseline = baselineForecast?.input === baseline.input && baseline.input !== live.input;
  const before = hasBaseline && baselineForecast.value?.money;
  const change =
    before &&
    before.months === money.months &&
    renderMoneyDeltaFromBaseline(money.tco * currency.rate, before.tco * currency.rate, currency);
  const value = renderExplainableNumber(money.tco, "summary.tcoUsd", (usd) => formatUsdInCurrency(usd, currency));

  const growth = money.toClusters ? `To ${formatCount(money.toClusters, "clusters")}` : "No growth";
  const licenses = renderLicenseNote(live.plan, "no");
  return renderKeyFigure(
    formatTcoLabel(money.months),
    [value, change],
    [growth, licenses && [", ", licenses]],
    describeTcoParts(money, currency)
  );
}

export function renderP90Budget(
  {input, currency}: PlanRenderContext,
  budget: BackgroundCalculationResult<number | undefined> | undefined
): HTMLElement {
  const usd = budget?.value;
  const figure = renderKeyFigure("P90 budget", usd === undefined ? "…" : formatUsdInCurrency(usd, currency), P90_NOTE);
  return el("dl", "key-figures p90-budget", dimElementWhenStale(figure, budget?.input === input));
}
