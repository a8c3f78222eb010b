import {roomText} from "../export/growth.js";
import {escapeMarkdown, paragraphs, textTable} from "../text/format.js";
import {formatReason, type Review, trendCells} from "./review.js";

/** As many steps as a comment has. */
const FIRST_STEPS = 3;

/** What is said of a running cluster: for a terminal, or short and as Markdown for a pull request. */
export function reviewText(review: Review, format: "text" | "markdown"): string {
  const {since, changes, heading, lead, room, steps, pace, differences} = review;
  const isText = format === "text";
  const words = (text: string) => (isText ? text : escapeMarkdown(text));
  const code = (text: string) => (isText ? text : `\`\`\`\n${text}\n\`\`\``);
  const list = (sentences: readonly string[]) => sentences.map((sentence) => `- ${words(sentence)}`);
  const section = (title = "", lines: readonly string[] = []) =>
    lines.length ? [isText ? `${title}:` : `**${title}**\n`, ...lines].join("\n") : "";
  const numbered = steps.slice(0, isText ? undefined : FIRST_STEPS).map(({when, problem, why, command}, index) => {
    const commands = isText && command ? `\n${command}`.replaceAll("\n", "\n   ") : "";
    return `${index + 1}. ${words(`${when}: ${problem}.${why && ` ${formatReason(why)}`}`)}${commands}`;
  });
  const cells = pace.trends.map(trendCells);
  const trends = isText && cells[0] ? [textTable([Object.keys(cells[0]), ...cells.map(Object.values)])] : [];
  return paragraphs(
    section(since, list(changes)),
    words(`${heading} ${lead}`.trim()),
    room.length ? code(roomText({rows: room})) : "",
    section("Recommended actions, in order", numbered),
    section(`Growth rate${trends.length ? ` over the last ${pace.span} (P10 to P90 in parentheses)` : ""}`, [
      ...trends,
      ...list(pace.notes)
    ]),
    section("Differences from the original plan", list(differences))
  );
}
