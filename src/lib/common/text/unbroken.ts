// Prevents awkward line breaks in text that a browser wraps.

/**
 * Inserts nonbreaking spaces and hyphens into dates ("August 1, 2027"), signed numbers and hyphenated names
 * ("us-west"). Command-line flags are left unchanged.
 */
export function insertNonBreakingCharacters(text: string): string {
  return text
    .replace(/\b[A-Z][a-z]+ (?:\d\d?, )?2\d{3}\b/g, (date) => date.replaceAll(" ", "\u00a0"))
    .replace(/([+−]) (?=\d)/g, "$1\u00a0")
    .replace(/(?<![\w-])\w+(?:-\w+)+/g, (name) => name.replaceAll("-", "\u2011"));
}
