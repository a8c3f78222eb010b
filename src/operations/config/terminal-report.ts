// Formats the terminal output of `headroom config`: the written files, a folder diff, and a flag validation.

import {joinParagraphs, upperFirst} from "../../lib/common/text/format.js";
import {formatTerminalTable, wrapText} from "../../lib/common/text/terminal.js";
import {type FlagValidationResult, formatFlagValidationCoverage} from "./check/check.js";
import type {ConfigFile} from "./config-file.js";
import type {ConfigFileChange} from "./files.js";
import type {ConfigNotice} from "./notices.js";

function formatNotices(notices: readonly ConfigNotice[]): string {
  return notices
    .map(({level, code, message}) => wrapText(`${upperFirst(level)}: ${message} [${code}]`, "", "  "))
    .join("\n");
}

/**
 * Formats the report of `config --out`: a summary, a table of the files written to `directory`, and any warnings or
 * notes.
 */
export function formatConfigFilesWrittenReport(
  headline: string,
  files: readonly ConfigFile[],
  notices: readonly ConfigNotice[],
  directory: string
): string {
  const rows = files.map(({path, values, about}) => {
    const changedCount = values.filter(({isDefault}) => !isDefault).length;
    return [path, String(changedCount), String(values.length - changedCount), firstSentence(about)];
  });
  const table = formatTerminalTable(["FILE", "CHANGED\nSETTINGS", "DEFAULT\nSETTINGS", "DESCRIPTION"], rows);
  return joinParagraphs(`${wrapText(headline)}\nFiles written to ${directory}:`, table, formatNotices(notices));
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

function firstSentence(text: string): string {
  return /^.*?[.](?=\s+[A-Z]|$)/.exec(text)?.[0] ?? text;
}
