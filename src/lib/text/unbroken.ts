/** A text in which no line ends inside a date, "August 1, 2027", after a sign, or at the hyphen of a name, "us-west". Flags stay. */
export function unbroken(text: string): string {
  return text
    .replace(/\b[A-Z][a-z]+ (?:\d\d?, )?2\d{3}\b/g, (date) => date.replaceAll(" ", "\u00a0"))
    .replace(/([+−]) (?=\d)/g, "$1\u00a0")
    .replace(/(?<![\w-])\w+(?:-\w+)+/g, (name) => name.replaceAll("-", "\u2011"));
}
