// Defines the document that a tab, a link and a file hold, and the link parameters of all but its plan.

import {memoize} from "../../common/engine/memoize.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import type {AlternativeScenarioInterpretation} from "../../inputs/scenario/link.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../inputs/scenario/link.js";
import {pickChosenFields} from "../../inputs/scenario/scenario.js";
import {MAX_OPTIONS} from "./comparison.js";
import {formatComparisonQuery, parseComparisonQuery} from "./link.js";

/** A plan that the decision memo compares with the baseline. */
export interface SavedOption {
  /** The settings as they were saved, with their start month and any recorded result. */
  readonly input: ScenarioInput;
  /** The name that the user gave it, or "". */
  readonly name: string;
  /** The title of its row under Servers or cloud. Such an option is the current plan in that place. */
  readonly place?: string;
  /** Other meanings of a link that an early release wrote. */
  readonly readings?: readonly AlternativeScenarioInterpretation[];
}

/** What the user wrote in the decision memo. */
export type MemoText = Readonly<Record<"decision" | "rationale", string>>;

export const NO_MEMO: MemoText = {decision: "", rationale: ""};

export interface Workbook {
  readonly value: ScenarioInput;
  readonly baseline: ScenarioInput;
  readonly options: readonly SavedOption[];
  readonly memo: MemoText;
}

/** What a plan is compared with. It has no baseline if the plan is its own. */
export interface Comparison {
  readonly baseline: ScenarioInput | undefined;
  readonly options: readonly SavedOption[];
}

const BASELINE_PARAMETER = "p.baseline";
const OPTIONS_PARAMETER = "d.with";
const MEMO_PARAMETERS = {decision: "d.decision", rationale: "d.reason"} as const;

/** Returns whether a parameter with its value, such as "w.nodes=500", holds the baseline, the options or the memo. */
export const isWorkbookParameter = (parameter: string): boolean =>
  [BASELINE_PARAMETER, OPTIONS_PARAMETER, ...Object.values(MEMO_PARAMETERS)].some((name) =>
    parameter.startsWith(`${name}=`)
  );

/** Returns the memo's text as link parameters, or "" if the user wrote none. */
export const formatMemo = (memo: MemoText): string =>
  (["decision", "rationale"] as const)
    .flatMap((key) => (memo[key] ? `${MEMO_PARAMETERS[key]}=${encodeURIComponent(memo[key])}` : []))
    .join("&");

export function parseMemo(query: string): MemoText {
  const parameters = new URLSearchParams(query);
  return {
    decision: parameters.get(MEMO_PARAMETERS.decision) ?? "",
    rationale: parameters.get(MEMO_PARAMETERS.rationale) ?? ""
  };
}

/** Returns the parameters that follow a plan in its link, or "" if it is compared with nothing. */
export function formatComparison({baseline, options}: Comparison, catalog: Catalog): string {
  return [
    options.length > 0 && `${OPTIONS_PARAMETER}=${encodeURIComponent(formatOptions(options, catalog))}`,
    baseline &&
      `${BASELINE_PARAMETER}=${encodeURIComponent(formatScenarioQuery(baseline, catalog, pickChosenFields).slice(1))}`
  ]
    .filter(Boolean)
    .join("&");
}

export const formatOptions = memoize((options: readonly SavedOption[], catalog: Catalog): string =>
  formatComparisonQuery(
    {
      scenarios: options.map(({input}) => input),
      names: options.map(({name}) => name),
      places: options.map(({place = ""}) => place),
      reason: ""
    },
    catalog
  )
);

/** Reads the baseline and the options in a query, and ignores its other parameters. It never throws. */
export function parseComparison(query: string, catalog: Catalog): Comparison & {readonly problems: string[]} {
  const parameters = new URLSearchParams(query);
  const text = parameters.get(BASELINE_PARAMETER);
  const baseline = text ? parseScenarioQuery(text, catalog) : undefined;
  const {comparison, readings, problems} = parseComparisonQuery(
    parameters.get(OPTIONS_PARAMETER) ?? "",
    catalog,
    MAX_OPTIONS
  );

  return {
    baseline: baseline?.input,
    options: comparison.scenarios.map((input, index) => ({
      input,
      name: comparison.names?.[index] ?? "",
      ...(comparison.places?.[index] && {place: comparison.places[index]}),
      ...(readings[index]?.length && {readings: readings[index]})
    })),
    problems: [
      ...(baseline?.problems ?? []).map((problem) => `Baseline: ${problem}`),
      ...problems.map((problem) => `Options: ${problem}`)
    ]
  };
}
