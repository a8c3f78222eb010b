// Defines the forms for settings that are a number with a unit: retention, growth and the display currency.

import {getDisplayCurrency, USD} from "../../../common/text/currency.js";
import {quoteForMessage} from "../../../common/text/parse.js";
import {
  DAYS_PER_YEAR,
  type DurationUnit,
  durationUnitsPerYear,
  parseRetentionDays,
  toDays
} from "../../../common/text/retention.js";
import {changeExchangeRate} from "../exchange-rate.js";
import {type Scenario, scenarioFields} from "../fields.js";
import {DEFAULT_GROWTH_PERCENT} from "../growth-fields.js";
import {
  type FormColumn,
  FormError,
  type FormOption,
  formatNumberCell,
  parseNumberCell,
  type SettingFormDefinition,
  toFormOptions
} from "./form.js";

const VALUE_CELL = {row: 0, column: "value"};

/** Converts a number of days to the largest time unit that gives a whole number. */
export function convertDaysToLargestUnit(days: number): {count: number; unit: DurationUnit} {
  for (const unit of ["years", "months"] as const) {
    const count = Math.round((days * durationUnitsPerYear[unit]) / DAYS_PER_YEAR);
    if (toDays(count, unit) === days) return {count, unit};
  }
  return {count: days, unit: "days"};
}

function createRetentionForm(
  key: `${"object" | "raw" | "fiveMinute" | "prometheus"}RetentionDays`
): SettingFormDefinition {
  const {label, min, max} = scenarioFields[key];
  return {
    label,
    layout: "inline",
    columns(_, [row]) {
      const options = ["day", "month", "year"].map(
        (unit): FormOption => [`${unit}s`, row?.value === "1" ? unit : `${unit}s`]
      );
      return [
        {name: "value", label, ...(scenarioFields[key].default === "auto" && {placeholder: "Auto"})},
        {name: "unit", label: `${label} unit`, control: "select", options}
      ];
    },
    toRows({scenario}) {
      const days = scenario[key];
      if (days === "auto") return [{value: "", unit: "days"}];
      const {count, unit} = convertDaysToLargestUnit(days);
      return [{value: formatNumberCell(count), unit}];
    },
    toChanges(rows) {
      // A unit that is typed with the number takes precedence over the selected unit.
      const typedDays = parseRetentionDays(rows[0]?.value ?? "");
      const unit = typedDays === undefined ? (rows[0]?.unit as DurationUnit) : "days";
      const cells = typedDays === undefined ? rows : [{value: String(typedDays)}];
      const bounds = {min: unit === "days" ? min : 1, max: (max * durationUnitsPerYear[unit]) / DAYS_PER_YEAR, unit};
      const count = parseNumberCell(cells, VALUE_CELL, `${label} in ${unit}`, bounds);
      return {[key]: count === undefined ? undefined : toDays(count, unit)};
    }
  };
}

const createPeriodColumn = (label: string): FormColumn => ({
  name: "per",
  label: `${label} period`,
  control: "select",
  options: [
    ["year", "per year"],
    ["quarter", "per quarter"],
    ["month", "per month"]
  ]
});

/** Formats a growth percentage for an input. Below 1 it adds a percent sign, because 0.5 alone could mean 50%. */
const formatRate = (percent: number): string =>
  formatNumberCell(percent) + (percent && Math.abs(percent) < 1 ? "%" : "");

/**
 * The form for the growth rate. It stores an annual rate as `growthPercent`, and any other rate as `clustersPercent`.
 */
const growthRateForm: SettingFormDefinition = {
  label: "Growth rate (%)",
  layout: "inline",
  columns: () => [
    {name: "value", label: "Growth rate (%)", placeholder: `${DEFAULT_GROWTH_PERCENT} (default)`},
    createPeriodColumn("Growth rate")
  ],
  toRows({scenario: {growthPercent, clustersPercent, per}}) {
    if (growthPercent !== "auto") return [{value: formatRate(growthPercent), per: "year"}];
    return [{value: clustersPercent === "auto" ? "" : formatRate(clustersPercent), per}];
  },
  toChanges(rows) {
    const rate = parseNumberCell(rows, VALUE_CELL, "Growth rate", {...scenarioFields.growthPercent, percents: true});
    const per = rows[0]?.per as Scenario["per"];
    if (per === "year") return {growthPercent: rate, clustersPercent: undefined, per: undefined};
    if (rate === undefined) throw new FormError(`Growth rate is required for ${per}ly growth, such as 2.`, VALUE_CELL);
    return {growthPercent: undefined, clustersPercent: rate, per};
  }
};

const newClustersForm: SettingFormDefinition = {
  label: "New clusters",
  layout: "inline",
  columns: () => [{name: "value", label: "New clusters"}, createPeriodColumn("New clusters")],
  toRows: ({scenario}) => [{value: formatNumberCell(scenario.clustersNumber), per: scenario.per}],
  toChanges: (rows) => ({
    clustersNumber: parseNumberCell(rows, VALUE_CELL, "New clusters", scenarioFields.clustersNumber),
    per: rows[0]?.per === "year" ? undefined : (rows[0]?.per as Scenario["per"])
  })
};

const commonCurrencies = ["USD", "EUR", "GBP", "CHF", "CAD", "AUD", "JPY", "INR", "SEK", "BRL"];

const currencyForm: SettingFormDefinition = {
  label: scenarioFields.currency.label,
  layout: "cards",
  columns: (_, [row]) => [
    {
      name: "code",
      label: "Currency code",
      options: toFormOptions(commonCurrencies),
      placeholder: USD.code,
      waitsForCommit: true
    },
    {name: "value", label: "Exchange rate (per 1 USD)", placeholder: isUsd(row?.code) ? "1" : ""}
  ],
  toRows({scenario}) {
    const currency = getDisplayCurrency(scenario);
    return [currency === USD ? {code: "", value: ""} : {code: currency.code, value: formatNumberCell(currency.rate)}];
  },
  // Another currency must not inherit the rate that is still in the box.
  afterEdit([row = {}], _, column, {scenario}) {
    const {code} = getDisplayCurrency(scenario);
    const isOther = column === "code" && row.code?.trim().toUpperCase() !== code.toUpperCase();
    return [isOther && !isUsd(code) ? {...row, value: ""} : row];
  },
  toChanges(rows, {scenario, input}) {
    const {label} = scenarioFields.currency;
    const typed = rows[0]?.code?.trim() ?? "";
    if (isUsd(typed)) return {currency: undefined};

    // A link can name a currency that is not an ISO code, and its rate stays editable.
    const code = typed in scenario.currency ? typed : typed.toUpperCase();
    if (!/^[A-Z]{3}$/.test(code) && !(code in scenario.currency)) {
      const message = `${label} must be a three-letter code, such as EUR, got ${quoteForMessage(typed)}.`;
      throw new FormError(message, {row: 0, column: "code"});
    }
    const {min, max} = scenarioFields.currency;
    const requirement = "must be a positive number, such as 0.92";
    const subject = `${label}: Exchange rate`;

    // 1,085 is a rate for the euro in Germany, and 1,380 is one for the won in Korea.
    const [text, whole, rest] = /^([1-9]\d{0,2}),(\d{3})$/.exec(rows[0]?.value?.trim() ?? "") ?? [];
    if (text)
      throw new FormError(
        `${subject} must be written as ${whole}.${rest} or ${whole}${rest} to avoid ambiguity, got "${text}".`,
        VALUE_CELL
      );
    const rate = parseNumberCell(rows, VALUE_CELL, subject, {min, max, requirement, decimal: "."});
    if (rate === undefined)
      throw new FormError(`${label} needs an exchange rate: the value of 1 USD in ${code}.`, VALUE_CELL);

    const current = getDisplayCurrency(scenario);
    return code === current.code ? changeExchangeRate(input, current, rate) : {currency: {[code]: rate}};
  }
};

const isUsd = (code = ""): boolean => ["", USD.code].includes(code.trim().toUpperCase());

/** The forms for the settings that pair a value with a choice of unit, such as a growth rate per month or year. */
export const unitPickerFormsBySetting = {
  objectRetentionDays: createRetentionForm("objectRetentionDays"),
  rawRetentionDays: createRetentionForm("rawRetentionDays"),
  fiveMinuteRetentionDays: createRetentionForm("fiveMinuteRetentionDays"),
  prometheusRetentionDays: createRetentionForm("prometheusRetentionDays"),
  growthPercent: growthRateForm,
  clustersNumber: newClustersForm,
  currency: currencyForm
} satisfies Record<string, SettingFormDefinition>;
