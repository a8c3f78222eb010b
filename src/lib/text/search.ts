// Implements the site search: a small BM25 index with stemming and synonyms.

import {descending, mean, rollup, sum} from "d3-array";

/** A document in the search index. */
export interface SearchDocument {
  readonly title: string;
  /** The summary that a search result shows below the title. */
  readonly note: string;
  /** Additional text that is indexed but not displayed. */
  readonly text: string;
  /** The multiplier for the document's score. A typical document has a weight of 1. */
  readonly weight: number;
}

/** The synonym groups and stop words that the search uses. */
export interface SearchVocabulary {
  readonly synonyms: readonly (readonly string[])[];
  readonly ignored: readonly string[];
}

/** Removes a word's suffixes, so that "upgrades", "upgraded" and "upgrading" have the same stem. */
const stemWord = (word: string) =>
  word
    .replace(/(?<=...)ies$/, "y")
    .replace(/(?<=.[^su])s$/, "")
    .replace(/(?<=...)(?:ing|ed|ment|ure|ion)$/, "")
    .replace(/(?<=...)e$|(?<=([bgmnprt]))\1$/, "");

const splitIntoStems = (text: string) => (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).map(stemWord);

const TITLE_WEIGHT = 3;
const NOTE_WEIGHT = 1.5;
const TEXT_WEIGHT = 1;
/** The BM25 parameter k1 controls how quickly repeated occurrences of a term stop raising the score. */
const BM25_K1 = 1.2;
/** The BM25 parameter b controls how strongly long documents are penalized. */
const BM25_B = 0.5;
/** A word with synonyms scores fully for its synonym group, and this much more if the word itself matches. */
const EXACT_WORD_WEIGHT = 0.3;
/** The score multiplier for an entry whose title is exactly the query. */
const TITLE_MATCH_BOOST = 2;
/** Results that score no more than this fraction of the best result are dropped. */
const MIN_RELATIVE_SCORE = 0.4;

/**
 * Indexes documents and returns a function that searches them, best match first by BM25. A result needs to match only
 * some words of the query, and the last word may be a prefix.
 */
export function createSearchFunction<T extends SearchDocument>(
  documents: readonly T[],
  {synonyms, ignored}: SearchVocabulary
): (query: string) => T[] {
  const stopWords = new Set(ignored.map(stemWord));
  const synonymGroups = synonyms.map((group) => group.map((phrase) => ` ${splitIntoStems(phrase).join(" ")} `));

  /** Returns the stems of a text, plus a term such as "#3" for each synonym group that the text mentions. */
  const extractTerms = (text: string) => {
    const stems = splitIntoStems(text);
    const line = ` ${stems.join(" ")} `;
    const synonymTerms = synonymGroups.flatMap((group, index) =>
      group.some((phrase) => line.includes(phrase)) ? `#${index}` : []
    );
    return [...stems.filter((stem) => !stopWords.has(stem)), ...synonymTerms];
  };
  const weighTerms = (text: string, weight: number) => extractTerms(text).map((term) => ({term, weight}));

  const indexed = documents.map((entry) => {
    const terms = [
      ...weighTerms(entry.title, TITLE_WEIGHT),
      ...weighTerms(entry.note, NOTE_WEIGHT),
      ...weighTerms(entry.text, TEXT_WEIGHT)
    ];
    const counts = rollup(
      terms,
      (occurrences) => sum(occurrences, ({weight}) => weight),
      ({term}) => term
    );
    return {entry, counts, length: terms.length, title: splitIntoStems(entry.title).join(" ")};
  });
  const averageLength = mean(indexed, ({length}) => length) ?? 1;
  const indexedTerms = [...new Set(indexed.flatMap(({counts}) => [...counts.keys()]))];

  return (query: string): T[] => {
    const phrase = splitIntoStems(query).join(" ");
    const lastStem = splitIntoStems(query).at(-1);

    // Find each query term's frequency in every document, and its inverse document frequency (IDF).
    const queryTerms = [...new Set(extractTerms(query))].map((term) => {
      const isPrefix = term === lastStem && !indexedTerms.includes(term);
      const matches = isPrefix ? indexedTerms.filter((candidate) => candidate.startsWith(term)) : [term];
      const frequencies = indexed.map(({counts}) => sum(matches, (match) => counts.get(match)));
      const weight = synonymGroups.some((group) => group.includes(` ${term} `)) ? EXACT_WORD_WEIGHT : 1;
      return {frequencies, idf: weight * Math.log(1 + documents.length / (1 + frequencies.filter(Boolean).length))};
    });

    // Score each document, favoring those that cover more of the query.
    const results = indexed.map(({entry, length, title}, index) => {
      const saturation = BM25_K1 * (1 - BM25_B + (BM25_B * length) / averageLength);
      const bm25 = sum(queryTerms, ({frequencies, idf}) => {
        const frequency = frequencies[index] ?? 0;
        return (idf * frequency) / (frequency + saturation);
      });
      const coverage = sum(queryTerms, ({frequencies, idf}) => (frequencies[index] ? idf : 0));
      const boost = title === phrase ? TITLE_MATCH_BOOST : 1;
      return {entry, score: boost * entry.weight * bm25 * Math.sqrt(coverage)};
    });

    results.sort((a, b) => descending(a.score, b.score));
    const bestScore = results[0]?.score ?? 0;
    return results.filter(({score}) => score > MIN_RELATIVE_SCORE * bestScore).map(({entry}) => entry);
  };
}
