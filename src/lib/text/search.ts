import {descending, mean, rollup, sum} from "d3-array";

export interface Findable {
  readonly title: string;
  /** What a result shows below its title. */
  readonly note: string;
  /** What else it is found by. */
  readonly text: string;
  /** How likely it is to be what somebody wants, beside others that have the same words; 1 is usual. */
  readonly weight: number;
}

/** Groups of words and phrases that mean the same, and words that mean nothing in a question. */
export interface Vocabulary {
  readonly synonyms: readonly (readonly string[])[];
  readonly ignored: readonly string[];
}

/** A word without its endings, so that "upgrades", "upgraded" and "upgrading" are one. */
const stemOf = (word: string) =>
  word
    .replace(/(?<=...)ies$/, "y")
    .replace(/(?<=.[^su])s$/, "")
    .replace(/(?<=...)(?:ing|ed|ment|ure|ion)$/, "")
    .replace(/(?<=...)e$|(?<=([bgmnprt]))\1$/, "");

const stemsOf = (text: string) => (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).map(stemOf);

/** What a word counts in a title, a note and the rest; and the constants of BM25, by which further ones count ever less. */
const [TITLE, NOTE, TEXT, K1, B] = [3, 1.5, 1, 1.2, 0.5];
/** What the very word counts, beside its meaning that its synonyms have as well. */
const EXACT = 0.3;
/** The score multiplier for an entry whose title is exactly the query. */
const TITLE_MATCH = 2;
/** What fits less than this share of the best is left out. */
const LEAST = 0.4;

/** A search that ranks by BM25 and needs only some of the words of a question. The last word may be the start of one. */
export function searchOf<T extends Findable>(all: readonly T[], {synonyms, ignored}: Vocabulary) {
  const skipped = new Set(ignored.map(stemOf));
  const meanings = synonyms.map((same) => same.map((phrase) => ` ${stemsOf(phrase).join(" ")} `));
  const termsOf = (text: string) => {
    const stems = stemsOf(text);
    const line = ` ${stems.join(" ")} `;
    const meant = meanings.flatMap((same, index) => (same.some((phrase) => line.includes(phrase)) ? `#${index}` : []));
    return [...stems.filter((stem) => !skipped.has(stem)), ...meant];
  };
  const weighed = (text: string, weight: number) => termsOf(text).map((term) => ({term, weight}));
  const indexed = all.map((entry) => {
    const terms = [...weighed(entry.title, TITLE), ...weighed(entry.note, NOTE), ...weighed(entry.text, TEXT)];
    const counts = rollup(
      terms,
      (same) => sum(same, ({weight}) => weight),
      ({term}) => term
    );
    return {entry, counts, length: terms.length, title: stemsOf(entry.title).join(" ")};
  });
  const usual = mean(indexed, ({length}) => length) ?? 1;
  const known = [...new Set(indexed.flatMap(({counts}) => [...counts.keys()]))];

  return (query: string): T[] => {
    const phrase = stemsOf(query).join(" ");
    const last = stemsOf(query).at(-1);
    const asked = [...new Set(termsOf(query))].map((term) => {
      const terms = term === last && !known.includes(term) ? known.filter((one) => one.startsWith(term)) : [term];
      const counts = indexed.map(({counts}) => sum(terms, (one) => counts.get(one)));
      const share = meanings.some((same) => same.includes(` ${term} `)) ? EXACT : 1;
      return {counts, rarity: share * Math.log(1 + all.length / (1 + counts.filter(Boolean).length))};
    });
    const scored = indexed.map(({entry, length, title}, index) => {
      const slack = K1 * (1 - B + (B * length) / usual);
      const fit = sum(asked, ({counts: {[index]: count = 0}, rarity}) => (rarity * count) / (count + slack));
      const covered = sum(asked, ({counts, rarity}) => (counts[index] ? rarity : 0));
      const boost = title === phrase ? TITLE_MATCH : 1;
      return {entry, score: boost * entry.weight * fit * Math.sqrt(covered)};
    });
    const best = scored.sort((a, b) => descending(a.score, b.score))[0]?.score ?? 0;
    return scored.filter(({score}) => score > LEAST * best).map(({entry}) => entry);
  };
}
