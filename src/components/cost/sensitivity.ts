// Shows which parameters move the cost most, with a form for their ranges.

import * as Plot from "@observablehq/plot";
import type {CostSensitivity} from "../../lib/analyses/queries/simulation.js";
import {formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatUpToTenDecimals, roundToThreeDigits} from "../../lib/common/text/format.js";
import {getInputUnit, nameCurrency} from "../../lib/inputs/scenario/input-units.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {computeBarChartLayout, createWrappingYAxis, renderChart} from "../chart.js";
import {el} from "../dom.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {renderTable} from "../table.js";
import {createParameterInput, withEnteredParameters} from "./parameter-input.js";

const MAX_PARAMETERS = 8;

export function renderCostSensitivitySection(
  result: BackgroundCalculationResult<CostSensitivity | undefined>
): HTMLElement {
  const {value, input, currency} = result;
  const bars = value?.bars.slice(0, MAX_PARAMETERS) ?? [];
  const rows = withEnteredParameters(bars, result);
  if (!value || !rows.length) return el("p", "", "No uncertain parameter affects the cost.");

  type Bar = (typeof bars)[number];
  const describeCost = ({label, atFrom, atTo}: Bar) =>
    `${label}: ${formatUsdInCurrency(atFrom, currency)} to ${formatUsdInCurrency(atTo, currency)}.`;
  const describeRange = (bar: Bar) => {
    const {unit, toShown} = getInputUnit(bar.unit, currency);
    const format = (value: number) => formatUpToTenDecimals(roundToThreeDigits(toShown(value)));
    return `Parameter range: ${format(bar.from)} to ${format(bar.to)} ${unit}`;
  };
  const labels = bars.map(({label}) => label);

  const plotOptions = (width: number): Plot.PlotOptions => ({
    ...computeBarChartLayout(width, labels, 30),
    marginRight: 30,
    x: {
      grid: true,
      label: null,
      ticks: width < 500 ? 2 : width < 700 ? 3 : 4,
      tickFormat: (amount) => formatCurrencyAmount(amount, currency)
    },
    marks: [
      createWrappingYAxis(width),
      Plot.barX(bars, {
        x1: ({atFrom}) => atFrom * currency.rate,
        x2: ({atTo}) => atTo * currency.rate,
        y: "label",
        fill: "var(--accent)",
        title: (bar) => `${describeCost(bar)}\n${describeRange(bar)}`
      }),
      Plot.ruleX([value.tco * currency.rate])
    ]
  });
  const title = `Estimated ${formatTcoLabel(value.months)} as each parameter varies from low to high`;

  const ranges = rows.map((bar) => ({
    Parameter: bar.label,
    "Value or range": createParameterInput(bar, input, currency),
    Unit: nameCurrency(bar.unit, currency)
  }));
  const parameters = el(
    "div",
    "pair",
    el("div", "", renderChart(title, plotOptions, bars.map(describeCost).join(" "))),
    el(
      "div",
      "",
      renderTable(
        "Enter one value to change the plan, or a range to simulate, such as 2~4~6 (low~likely~high).",
        ranges,
        {initialRows: ranges.length}
      )
    )
  );
  return value.testedMachines ? el("div", "", parameters, el("p", "", value.testedMachines)) : parameters;
}
