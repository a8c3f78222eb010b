// Finds the currencies in an Excel file's number formats. A cell that Excel shows as "¥1,289,000" stores only the number.

/** Matches a currency in a format code: `[$CHF-807]`, a quoted code or name, or any symbol other than a dollar sign. */
const FORMAT_CURRENCY = /\[\$(?!\$|USD)([^\]-]+)|&quot; ?(?!USD)([A-Z]{3}|円|元|kr|zł|Kč)\.? ?&quot;|(?!\$)(\p{Sc})/u;

/** Returns the currency of each cell style, by style index. It is `undefined` for plain numbers, and by default for dollars. */
export function listCurrencyByCellStyle(stylesXml: string, includesDollars = false): (string | undefined)[] {
  const getFormatId = (tag: string) => /\bnumFmtId="(\d+)"/.exec(tag)?.[1];
  const currencies = new Map(
    (stylesXml.match(/<(?:\w+:)?numFmt\b[^>]*>/g) ?? []).map((tag) => [
      getFormatId(tag),
      findCurrency(tag) ?? (includesDollars && /\$(?!-)/.test(tag) ? "$" : undefined)
    ])
  );
  const [, cellStyles = ""] = stylesXml.split(/<\/?(?:\w+:)?cellXfs\b/);
  return (cellStyles.match(/<(?:\w+:)?xf\b[^>]*>/g) ?? []).map((tag) => currencies.get(getFormatId(tag)));
}

function findCurrency(formatTag: string): string | undefined {
  const decoded = formatTag.replace(/&#(\d{3,5});/g, (_, code) => String.fromCodePoint(Number(code)));
  const [, bracketed, quoted, symbol] = FORMAT_CURRENCY.exec(decoded) ?? [];
  const isOtherUnit = quoted?.length === 3 && !Intl.supportedValuesOf("currency").includes(quoted);
  return isOtherUnit ? undefined : (bracketed ?? quoted ?? symbol);
}

/** Rewrites the numeric cells that have a currency format as text, such as "8589.9500 €". */
export function appendCurrencyToNumericCells(
  sheetXml: string,
  styleCurrencies: readonly (string | undefined)[]
): string {
  if (!styleCurrencies.some(Boolean)) return sheetXml;
  const numericCell = /<c\b([^>]*)>(?:<f\b[^>]*\/>|<f\b[^>]*>[^<]*<\/f>)?<v>([-+\d.Ee]+)<\/v>/g;

  return sheetXml.replace(numericCell, (cell, attributes: string, value: string) => {
    const currency = styleCurrencies[Number(/\bs="(\d+)"/.exec(attributes)?.[1])];
    if (!currency || /\bt="(?!n")/.test(attributes)) return cell;
    return `<c${attributes.replace(' t="n"', "")} t="str"><v>${Number(value).toFixed(4)} ${currency}</v>`;
  });
}
