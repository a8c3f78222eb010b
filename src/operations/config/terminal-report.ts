// Formats the terminal output of `headroom config`: the written files, a folder diff, and a flag validation.

import {formatCount, joinParagraphs, upperFirst} from "../../lib/common/text/format.js";
import {formatTerminalTable, wrapText} from "../../lib/common/text/terminal.js";
import {prependInfeasibilityReason} from "../../lib/notices/problems.js";
import {type FlagValidationResult, formatFlagValidationCoverage} from "./check/check.js";
import type {ConfigFile} from "./config-file.js";
import type {ConfigGenerationInputs} from "./context.js";
import type {ConfigFileChange} from "./files.js";
import {listOtherFolders} from "./folder-scope.js";
import {type ConfigNotice, formatOverriddenSettingsSummary} from "./notices.js";

function formatNotices(notices: readonly ConfigNotice[]): string {
  return notices
    .map(({level, code, message}) => wrapText(`${upperFirst(level)}: ${message} [${code}]`, "", "  "))
    .join("\n");
}

/** Formats the report of `config --out`: a summary, any warnings or notes, and the next step. */
export function formatConfigFilesWrittenReport(
  files: readonly ConfigFile[],
  notices: readonly ConfigNotice[],
  directory: string,
  {plan, versions, catalog}: ConfigGenerationInputs
): string {
  const summary = `Wrote ${formatCount(files.length, "files")} to ${directory}. ${formatOverriddenSettingsSummary(files, versions, plan)}`;
  const others = listOtherFolders(plan).map(
    ({name, id}) => `For ${name}, run this command again with --management-cluster ${id} and another --out directory.`
  );
  const next = [`Next: follow the steps in ${directory.replace(/\/$/, "")}/README.md.`, ...others];
  return joinParagraphs(
    wrapText(prependInfeasibilityReason(plan, summary, catalog)),
    formatNotices(others.length ? notices.filter(({code}) => code !== "other-providers") : notices),
    next.map((step) => wrapText(step)).join("\n")
  );
}

/** Formats the report of `config --diff`: each file that would change, with its changed lines. */
export function formatConfigDiffReport(
  changes: readonly ConfigFileChange[],
  notices: readonly ConfigNotice[] = []
): string {
  const text = changes
    .map(({path, change, lines}) =>
      [`${change === "gone" ? "removed" : change}: ${path}`, ...lines.map((line) => `  ${line}`)].join("\n")
    )
    .join("\n");
  return joinParagraphs(text || "No changes.", formatNotices(notices));
}

/** Formats the report of `config --check`: a summary, followed by a table of the invalid flags and settings. */
export function formatFlagValidationReport(checked: FlagValidationResult): string {
  const {findings, sentence} = checked;
  const rows = findings.map(({line, name, problem, replacement, message}) => [
    String(line),
    name,
    problem,
    replacement,
    message
  ]);
  return joinParagraphs(
    wrapText(sentence),
    formatFlagValidationCoverage(checked)
      .map((line) => wrapText(line, "", "  "))
      .join("\n"),
    formatTerminalTable(["LINE", "NAME", "PROBLEM", "REPLACEMENT", "DETAILS"], rows)
  );
}
