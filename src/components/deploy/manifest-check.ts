// Checks the flags in a manifest that the user pastes.

import {
  type FlagValidationIssue,
  formatFlagValidationCoverage,
  validateFlagsAndServiceAccounts
} from "../../operations/config/check/check.js";
import type {ConfigGenerationInputs} from "../../operations/config/context.js";
import {el} from "../dom.js";
import {renderTable} from "../table.js";

const problemNames: Readonly<Record<FlagValidationIssue["problem"], string>> = {
  wrong: "Invalid",
  unknown: "Unknown flag",
  "too-new": "Requires a newer version",
  removed: "Removed",
  deprecated: "Deprecated",
  ignored: "Ignored",
  "not-listed": "Not verified",
  "bad-value": "Invalid value",
  "out-of-range": "Value not allowed",
  "unknown-gate": "Unknown feature gate"
};

export function createManifestTextArea(): HTMLTextAreaElement {
  const placeholder = "Paste a manifest, a patch, Helm values or a list of flags. The text never leaves your browser.";
  return el("textarea", {placeholder, rows: "5", spellcheck: "false", "aria-label": "Manifest to check"});
}

export function renderManifestFlagValidationResults(
  text: string,
  {versions, tables}: ConfigGenerationInputs
): HTMLElement {
  if (!text.trim()) return el("div", "");

  const result = validateFlagsAndServiceAccounts(text, versions, tables);
  const scope = formatFlagValidationCoverage(result).map((line) => [el("br", ""), el("small", "", line)]);
  const rows = result.findings.map(({line, name, problem, message}) => ({
    Line: line,
    Flag: name,
    Problem: problemNames[problem],
    Details: message
  }));
  return el("div", "", el("p", "", el("b", "", result.sentence), scope), renderTable("Errors and warnings", rows));
}
