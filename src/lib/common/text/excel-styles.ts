// Finds the cell styles of an Excel file whose font is struck out.

/** Returns the indexes of those styles. */
export function listStruckStyles(stylesXml: string): Set<number> {
  const [, fonts = ""] = stylesXml.split(/<\/?(?:\w+:)?fonts\b/);
  const [, cellStyles = ""] = stylesXml.split(/<\/?(?:\w+:)?cellXfs\b/);
  const isStruck = fonts
    .split(/<(?:\w+:)?font\b/)
    .slice(1)
    .map((font) => /<(?:\w+:)?strike\b(?! val="(?:0|false)")/.test(font));
  const tags = cellStyles.match(/<(?:\w+:)?xf\b[^>]*>/g) ?? [];
  return new Set(tags.flatMap((tag, index) => (isStruck[Number(/\bfontId="(\d+)"/.exec(tag)?.[1])] ? index : [])));
}
