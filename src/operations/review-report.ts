// Formats the review of a running management cluster as text or Markdown.

import {escapeMarkdown, formatAlignedTable, joinParagraphs} from "../lib/common/text/format.js";
import {formatFirstBottlenecksReport} from "../lib/outputs/growth.js";
import {type ClusterReview, formatGrowthTrendTableRow, formatReasonAsSentence} from "./review.js";

/** The maximum number of recommended actions in the Markdown report, which is meant for a pull request comment. */
const MAX_MARKDOWN_STEPS = 3;

/** Formats a cluster review as full text for a terminal, or as shorter Markdown for a pull request comment. */
export function formatClusterReview(review: ClusterReview, format: "text" | "markdown"): string {
  const {since, changes, heading, lead, room: headroomRows, steps, pace: growth, differences} = review;
  const isText = format === "text";
  const escapeText = (text: string) => (isText ? text : escapeMarkdown(text));
  const code = (text: string) => (isText ? text : `\`\`\`\n${text}\n\`\`\``);
  const list = (sentences: readonly string[]) => sentences.map((sentence) => `- ${escapeText(sentence)}`);
  const section = (title = "", lines: readonly string[] = []) =>
    lines.length ? [isText ? `${title}:` : `**${title}**\n`, ...lines].join("\n") : "";

  const numbered = steps
    .slice(0, isText ? undefined : MAX_MARKDOWN_STEPS)
    .map(({when, problem, why, command}, index) => {
      const commands = isText && command ? `\n${command}`.replaceAll("\n", "\n   ") : "";
      return `${index + 1}. ${escapeText(`${when}: ${problem}.${why && ` ${formatReasonAsSentence(why)}`}`)}${commands}`;
    });
  const cells = growth.trends.map(formatGrowthTrendTableRow);
  const trends = isText && cells[0] ? [formatAlignedTable([Object.keys(cells[0]), ...cells.map(Object.values)])] : [];

  return joinParagraphs(
    section(since, list(changes)),
    escapeText(`${heading} ${lead}`.trim()),
    headroomRows.length ? code(formatFirstBottlenecksReport({rows: headroomRows})) : "",
    section("Recommended actions, in order", numbered),
    section(`Growth rate${trends.length ? ` over the last ${growth.span} (P10 to P90 in parentheses)` : ""}`, [
      ...trends,
      ...list(growth.notes)
    ]),
    section("Differences from the original plan", list(differences))
  );
}
