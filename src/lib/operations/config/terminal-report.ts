// Formats the terminal output of `headroom config`: the written files, a folder diff, and a flag validation.

import {paragraphs, upperFirst} from "../../text/format.js";
import {formatTable, wrap} from "../../text/terminal.js";
import {type CheckedText, checkedLines} from "./check/check.js";
import type {ConfigFile} from "./config-file.js";
import type {FileChange} from "./files.js";
import type {ConfigNotice} from "./notices.js";

function formatNotices(notices: readonly ConfigNotice[]): string {
  return notices
    .map(({level, code, message}) => wrap(`${upperFirst(level)}: ${message} [${code}]`, "", "  "))
    .join("\n");
}

/** Formats the report of `config --out`: a headline, a table of the files written to `directory`, and any notices. */
export function configText(
  headline: string,
  files: readonly ConfigFile[],
  notices: readonly ConfigNotice[],
  directory: string
): string {
  const rows = files.map(({path, values, about}) => {
    const changedCount = values.filter(({isDefault}) => !isDefault).length;
    return [path, String(changedCount), String(values.length - changedCount), firstSentence(about)];
  });
  const table = formatTable(["FILE", "CHANGED\nSETTINGS", "DEFAULT\nSETTINGS", "DESCRIPTION"], rows);
  return paragraphs(`${wrap(headline)}\nFiles written to ${directory}:`, table, formatNotices(notices));
}

/** Formats the report of `config --diff`: each file that would change, with its changed lines. */
export function changesText(changes: readonly FileChange[], notices: readonly ConfigNotice[] = []): string {
  const text = changes
    .map(({path, change, lines}) =>
      [`${change === "gone" ? "removed" : change}: ${path}`, ...lines.map((line) => `  ${line}`)].join("\n")
    )
    .join("\n");
  return paragraphs(text || "No changes.", formatNotices(notices));
}

/** Formats the report of `config --check`: a summary, followed by a table of the invalid flags and settings. */
export function checkedText(checked: CheckedText): string {
  const {findings, sentence} = checked;
  const rows = findings.map(({line, name, problem, replacement, message}) => [
    String(line),
    name,
    problem,
    replacement,
    message
  ]);
  return paragraphs(
    wrap(sentence),
    checkedLines(checked)
      .map((line) => wrap(line, "", "  "))
      .join("\n"),
    formatTable(["LINE", "NAME", "PROBLEM", "REPLACEMENT", "DETAILS"], rows)
  );
}

function firstSentence(text: string): string {
  return /^.*?[.](?=\s+[A-Z]|$)/.exec(text)?.[0] ?? text;
}
