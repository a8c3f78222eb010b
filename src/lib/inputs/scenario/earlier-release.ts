// Tells the user that a file or link comes from an earlier release, whose results can differ from today's.

import {type Currency, formatUsdInCurrency} from "../../common/text/currency.js";

/** What an earlier release recorded about its results. Before 0.9.0, only a plan file recorded any. */
export interface EarlierReleaseResults {
  /** The version of its defaults. */
  readonly version: number;
  /** The amortized monthly cost of the BOM in USD. */
  readonly monthlyUsd?: number;
  /** Whether that cost used a custom price book, which the file does not contain. */
  readonly hasCustomPriceBook?: boolean;
}

export const EARLIER_RELEASE_NOTICE =
  "This plan was saved by an earlier release of Headroom. Its settings are kept, but its hardware and cost may differ.";

/**
 * Returns the notice with the saved and the current cost, or without them if either is unknown.
 *
 * @param currentUsd The amortized monthly cost of the BOM today, with the built-in price books.
 */
export function describeEarlierRelease(
  {monthlyUsd, hasCustomPriceBook}: EarlierReleaseResults,
  currentUsd: number | undefined,
  currency: Currency
): string {
  if (monthlyUsd === undefined || currentUsd === undefined) return EARLIER_RELEASE_NOTICE;

  const before = formatUsdInCurrency(monthlyUsd, currency) + (hasCustomPriceBook ? " with a custom price book" : "");
  const now = formatUsdInCurrency(currentUsd, currency) + (hasCustomPriceBook ? " without it" : "");
  return `${EARLIER_RELEASE_NOTICE} With the saved settings, the amortized monthly cost was ${before} and is now ${now}.`;
}
