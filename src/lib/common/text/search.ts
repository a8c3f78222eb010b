// Implements the site search with MiniSearch, adding stemming, synonyms and stop words.

import MiniSearch from "minisearch";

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
export interface SearchSynonymsAndStopWords {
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

const FIELD_WEIGHTS = {title: 1.5, note: 1.5, text: 1};
/**
 * The BM25 ranking parameters. Length normalization (`b`) is weak, so that long page sections can compete with short
 * table rows. The minimum score per matched term (`d`) is 0, so that a passing mention ranks low.
 */
const BM25_PARAMETERS = {k: 1.2, b: 0.3, d: 0};
/** The extra score for matching the exact word in the query, on top of the score for matching any of its synonyms. */
const EXACT_WORD_WEIGHT = 0.3;
/** The score multiplier for an entry whose title is exactly the query. */
const TITLE_MATCH_BOOST = 2;
/** The cutoff for search results, as a fraction of the best score. Results at or below it are dropped. */
const MIN_RELATIVE_SCORE = 0.2;

/**
 * Indexes documents and returns a function that searches them, best match first by BM25. A result needs to match only
 * some words of the query, and the last word may be a prefix.
 */
export function createSearchFunction<T extends SearchDocument>(
  documents: readonly T[],
  {synonyms, ignored}: SearchSynonymsAndStopWords
): (query: string) => T[] {
  const stopWords = new Set(ignored.map(stemWord));
  const synonymGroups = synonyms.map((group) => group.map((phrase) => ` ${splitIntoStems(phrase).join(" ")} `));

  /**
   * Returns a text's search terms: its word stems, plus a token such as "#3" for each synonym group that it mentions.
   */
  const extractTerms = (text: string) => {
    const stems = splitIntoStems(text);
    const line = ` ${stems.join(" ")} `;
    const synonymTerms = synonymGroups.flatMap((group, index) =>
      group.some((phrase) => line.includes(phrase)) ? `#${index}` : []
    );
    return [...stems.filter((stem) => !stopWords.has(stem)), ...synonymTerms];
  };
  const hasSynonyms = (term: string) => synonymGroups.some((group) => group.includes(` ${term} `));

  const index = new MiniSearch({fields: Object.keys(FIELD_WEIGHTS), tokenize: extractTerms});
  index.addAll(documents.map(({title, note, text}, id) => ({id, title, note, text})));
  const isIndexed = (term: string) => index.search(term, {tokenize: () => [term]}).length > 0;
  const stemmedTitles = documents.map(({title}) => splitIntoStems(title).join(" "));

  return (query: string): T[] => {
    const stems = splitIntoStems(query);
    const phrase = stems.join(" ");

    const results = index.search(query, {
      tokenize: (text) => [...new Set(extractTerms(text))],
      prefix: (term) => term === stems.at(-1) && !isIndexed(term),
      boost: FIELD_WEIGHTS,
      bm25: BM25_PARAMETERS,
      boostDocument: (id: number, term) => {
        const titleBoost = stemmedTitles[id] === phrase ? TITLE_MATCH_BOOST : 1;
        const termWeight = hasSynonyms(term) ? EXACT_WORD_WEIGHT : 1;
        return (documents[id]?.weight ?? 1) * titleBoost * termWeight;
      }
    });

    const bestScore = results[0]?.score ?? 0;
    return results.filter(({score}) => score > MIN_RELATIVE_SCORE * bestScore).flatMap(({id}) => documents[id] ?? []);
  };
}
