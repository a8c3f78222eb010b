// Converts rendered messages to plain text.

/** Joins the pieces of a rendered message. */
export function plainText(pieces: readonly {readonly text: string}[]): string {
  return pieces
    .map(({text}) => text)
    .join("")
    .trim();
}
