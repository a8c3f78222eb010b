// Defines the document that a tab, a link and a file hold, and the link parameters of all but its plan.

import {computeFnv1aHash} from "../../common/text/parse.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../inputs/scenario/link.js";
import {pickChosenFields} from "../../inputs/scenario/scenario.js";
import {MAX_OPTIONS} from "./comparison.js";
import {formatComparisonQuery, parseComparisonQuery} from "./link.js";
import type {SavedCopy} from "./sheet/migrate.js";
import type {Sheet} from "./sheet/sheet.js";
import {formatSheet} from "./sheet/stored.js";

/** What the user wrote in the decision memo. */
export interface MemoText {
  readonly decision: string;
  /** A checksum of the suggested decision that the user edited, or "" if that is not known. */
  readonly decisionFor: string;
  readonly rationale: string;
}

export const NO_MEMO: MemoText = {decision: "", decisionFor: "", rationale: ""};

export const identifyDecision = (suggested: string): string => String(computeFnv1aHash(suggested));

/**
 * Returns whether the user's text for the decision was written for the plan that suggests `suggested`. Releases up to
 * 0.12.0 did not record that, so their text counts if it has no amount that the suggestion lacks.
 */
export function isDecisionFor({decision, decisionFor}: Omit<MemoText, "rationale">, suggested: string): boolean {
  if (decisionFor || !decision) return Boolean(decision) && decisionFor === identifyDecision(suggested);
  const listAmounts = (text: string): string[] => text.match(/\d{1,3}(?:,\d{3})+/g) ?? [];
  return listAmounts(decision).every((amount) => listAmounts(suggested).includes(amount));
}

export interface PlanDocument {
  /** The plan on screen. If there is a sheet, it is the selected option. */
  readonly value: ScenarioInput;
  readonly baseline: ScenarioInput;
  /** It is `undefined` until the user has a second option, or names the first. */
  readonly sheet: Sheet | undefined;
  readonly memo: MemoText;
}

/** What a link or a file compares its plan with. */
export interface ParsedComparison {
  /** It is `undefined` if the plan is its own baseline. */
  readonly baseline: ScenarioInput | undefined;
  /** The text for `parseSheet()`, or "". */
  readonly sheet: string;
  /** The options of a release up to 0.12.0. */
  readonly copies: readonly SavedCopy[];
  readonly problems: readonly string[];
}

const BASELINE_PARAMETER = "p.baseline";
const SHEET_PARAMETER = "d.sheet";
const COPIES_PARAMETER = "d.with";
/** Releases up to 0.12.0 set it to "false" if the memo compared the plan with its baseline. */
const LAYOUTS_PARAMETER = "d.layouts";
const MEMO_PARAMETERS = {decision: "d.decision", decisionFor: "d.for", rationale: "d.reason"} as const;

const parameterNames = [
  BASELINE_PARAMETER,
  SHEET_PARAMETER,
  COPIES_PARAMETER,
  LAYOUTS_PARAMETER,
  ...Object.values(MEMO_PARAMETERS)
];

/** Returns whether a parameter with its value, such as "w.nodes=500", holds the baseline, the options or the memo. */
export const isDocumentParameter = (parameter: string): boolean =>
  parameterNames.some((name) => parameter.startsWith(`${name}=`));

/** Returns the memo's text as link parameters, or "" if the user wrote none. */
export const formatMemo = (memo: MemoText): string =>
  (["decision", "decisionFor", "rationale"] as const)
    .flatMap((key) => (memo[key] ? `${MEMO_PARAMETERS[key]}=${encodeURIComponent(memo[key])}` : []))
    .join("&");

export function parseMemo(query: string): MemoText {
  const parameters = new URLSearchParams(query);
  return {
    decision: parameters.get(MEMO_PARAMETERS.decision) ?? "",
    decisionFor: parameters.get(MEMO_PARAMETERS.decisionFor) ?? "",
    rationale: parameters.get(MEMO_PARAMETERS.rationale) ?? ""
  };
}

/** Returns the parameters that follow a plan in its link, or "" if it is compared with nothing. */
export function formatComparison(
  {baseline, sheet}: {readonly baseline: ScenarioInput | undefined; readonly sheet?: Sheet | undefined},
  catalog: Catalog
): string {
  return [
    sheet && `${SHEET_PARAMETER}=${encodeURIComponent(formatSheet(sheet))}`,
    baseline &&
      `${BASELINE_PARAMETER}=${encodeURIComponent(formatScenarioQuery(baseline, catalog, pickChosenFields).slice(1))}`
  ]
    .filter(Boolean)
    .join("&");
}

/** Returns the parameter that holds whole plans as options, until they are opened. */
export const formatCopies = (scenarios: readonly ScenarioInput[], catalog: Catalog): string =>
  `${COPIES_PARAMETER}=${encodeURIComponent(formatComparisonQuery({scenarios, reason: ""}, catalog))}`;

/** Reads the baseline and the options in a query, and ignores its other parameters. It never throws. */
export function parseComparison(query: string, catalog: Catalog): ParsedComparison {
  const parameters = new URLSearchParams(query);
  const text = parameters.get(BASELINE_PARAMETER);
  const parsed = text ? parseScenarioQuery(text, catalog) : undefined;
  const baseline = parsed?.input;
  const {comparison, problems} = parseComparisonQuery(parameters.get(COPIES_PARAMETER) ?? "", catalog, MAX_OPTIONS);

  const copies = comparison.scenarios.map((input, index) => ({
    input,
    name: comparison.names?.[index] ?? "",
    ...(comparison.places?.[index] && {place: comparison.places[index]})
  }));
  const comparesBaseline = baseline && !copies.length && parameters.get(LAYOUTS_PARAMETER) === "false";
  return {
    baseline,
    sheet: parameters.get(SHEET_PARAMETER) ?? "",
    copies: comparesBaseline ? [{input: baseline, name: ""}] : copies,
    problems: [
      ...(parsed?.problems ?? []).map((problem) => `Baseline: ${problem}`),
      ...problems.map((problem) => `Options: ${problem}`)
    ]
  };
}
