// Renders the Overview's next steps and its forecast chart.

import type {ActionPlanStep} from "../../lib/analyses/growth/actions.js";
import {formatActionDeadline} from "../../lib/analyses/growth/actions.js";
import type {KeyFigures, OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import {type Currency, convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {toSentenceCase} from "../../lib/common/text/sentence-case.js";
import {createCapacityChart} from "../capacity-chart.js";
import {el, type UpdatablePageSection} from "../dom.js";
import {createResultSection} from "../placeholder.js";
import {getSiteRootUrl} from "../site-root.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {getTodayIsoDate} from "../state/today.js";
import {collapseWithShowAllButton} from "../table.js";

type Forecast = BackgroundCalculationResult<OverviewPageGrowthForecast>;

interface Forecasts {
  readonly forecast: Forecast | undefined;
  readonly baselineForecast: BackgroundCalculationResult<KeyFigures> | undefined;
}

/** The steps that are listed above "Show all". */
const FIRST_STEPS = 5;

/** Creates the two cards. They show a placeholder until the forecast is available. */
export function createForecastSection(): UpdatablePageSection<Forecasts> {
  const placeholder = el("p", {class: "card aside", "aria-busy": "true"}, "Calculating the forecast…");
  const {element, show} = createResultSection(createForecastView, placeholder);
  return {element, show: ({forecast, baselineForecast}) => show(forecast && {...forecast, baselineForecast})};
}

function createForecastView(): UpdatablePageSection<Forecast & Pick<Forecasts, "baselineForecast">> {
  const chart = createCapacityChart();
  const chartCard = el("div", "card", chart.element);
  const steps = el("div", {id: "purchases"});
  const orders = el("a", {href: `${getSiteRootUrl()}pages/orders.html`, class: "actions"}, "Orders");
  const stepsCard = el("div", "card", el("div", "section-head", el("h2", "", "Next steps"), orders), steps);

  return {
    element: el("div", "pair forecast", stepsCard, chartCard),
    show({currency, value, baselineForecast}) {
      chartCard.hidden = value.months.every(({clusters}) => clusters === value.months[0]?.clusters);
      if (!chartCard.hidden) chart.show(value, baselineForecast?.value);
      steps.replaceChildren(renderSteps(value.actions, currency));
    }
  };
}

/** Maps each kind of step, such as a purchase or a quota increase, to the page that has its details. */
const stepPages: Readonly<Record<ActionPlanStep["kind"], string>> = {
  version: "configuration.html",
  order: "orders.html#purchases",
  reserve: "orders.html#purchases",
  flags: "configuration.html",
  quota: "limits.html",
  limit: "limits.html",
  "management-clusters": "configuration.html"
};

/** Renders each step with its deadline and a link to the details. */
function renderSteps(actions: readonly ActionPlanStep[], currency: Currency): HTMLElement {
  if (!actions.length) return el("p", "", "Nothing is due within the planning horizon.");

  const convert = (text: string) => convertDollarAmountsInText(text, currency);
  const items = actions.map((action) =>
    el(
      "li",
      "",
      el("b", "", `${formatActionDeadline(action, getTodayIsoDate()).replace(/([A-Z]\w\w)\w+(?= \d{4})/, "$1")} `),
      el(
        "a",
        {href: `${getSiteRootUrl()}pages/${stepPages[action.kind]}`, title: convert(toSentenceCase(action.why))},
        convert(action.what)
      )
    )
  );
  const list = el("ol", {class: "rows next-steps", "aria-label": "Action plan"}, items);
  return el("div", "", list, collapseWithShowAllButton(items, FIRST_STEPS));
}
