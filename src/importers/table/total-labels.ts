// Recognizes the words for a total, in a row's label or a column's heading.

/** The names of total rows in various languages. Spreadsheets generate most of these names themselves. */
const totalRowNames = new Set(
  [
    "total,totals,grand total,subtotal,sub-total,sub total,subtotals,sum,total clusters,σ",
    "summe,gesamt,gesamtsumme,zwischensumme,insgesamt,ergebnis,gesamtergebnis,teilergebnis",
    "total général,sous-total,somme,total general,total geral,suma,soma,totale,totale complessivo,subtotale,somma",
    "totaal,eindtotaal,subtotaal,totalt,i alt,summa,totalsumma,delsumma,yhteensä",
    "razem,ogółem,suma końcowa,celkem,összesen,végösszeg,toplam,genel toplam,итого,всего,итог,общий итог,разом",
    "总计,汇总,集計,요약,合计,小计,總計,合計,小計,総計,합계,총합계,총계,소계"
  ].flatMap((names) => names.split(","))
);
const TOTAL_WORD = [...totalRowNames].sort((a, b) => b.length - a.length).join("|");
const LEADING_LABEL = new RegExp(`^(?:${TOTAL_WORD})[ :(][ :(–-]*(?:(?:for|of) )?(.+)$`);
const TRAILING_LABEL = new RegExp(`^(.+?)[ :(–-]*[ :(](?:${TOTAL_WORD})$`);
const MAX_LABEL_LENGTH = 100;

export interface Label {
  readonly column: number;
  readonly text: string;
  /** The rest of the label in lowercase, such as "east" for "East Total". */
  readonly subject: string;
  /** Whether the label could be a proper name, such as "Total Energies". */
  readonly mayBeName: boolean;
}

export function readLabel(text: string, column: number): Label | undefined {
  if (text.length > MAX_LABEL_LENGTH) return undefined;
  const words = text.toLowerCase().replace(/^[*(]+|[\s:*)]+$/g, "");
  if (totalRowNames.has(words)) return {column, text, subject: "", mayBeName: false};

  const subject = (LEADING_LABEL.exec(words) ?? TRAILING_LABEL.exec(words))?.[1];
  if (!subject) return undefined;
  const isPhrase = /[:(]|\b(?:sub-?total|for|of|all|fleet|nodes|machines|hosts)\b/.test(words);
  return {column, text, subject, mayBeName: words.endsWith(subject) && !isPhrase};
}

export const isTotalLabel = (text: string): boolean => readLabel(text, 0) !== undefined;
