// Fits a link's query and anchor into a URL. Web servers reject long requests, so a long query is compressed into the
// fragment, which browsers do not send: "?state=CHECKSUM#state=DATA&ANCHOR".

import {deflateSync, inflateSync, strFromU8, strToU8} from "fflate";
import {decodeBase64Url, encodeBase64Url} from "../../common/text/base64.js";
import {computeFnv1aHash} from "../../common/text/parse.js";

/** This leaves 500 of 2,000 characters for the site's origin and path. */
const MAX_QUERY_LENGTH = 1_500;
const MAX_INFLATED_BYTES = 4_000_000;
/** A link has at most one parameter per setting, and a few for its page. So do the links that it contains. */
const MAX_PARAMETERS = 5_000;

export interface Address {
  /** The whole query with its "?", or "". It is `undefined` if its compressed form is missing or damaged. */
  readonly query: string | undefined;
  /** Whether the query was refused, because it has more parameters than any plan. */
  readonly isTooLarge?: boolean;
  /** The section with its "#", or "". */
  readonly anchor: string;
}

/** The checksum reveals a truncated link, and makes the browser load the page again for another plan. */
const formatChecksum = (query: string) => `?state=${computeFnv1aHash(query)}`;

/** Returns the part of a URL that follows its path. */
export function formatAddress(query: string, anchor = ""): string {
  if (query.length <= MAX_QUERY_LENGTH) return query + anchor;
  return `${formatChecksum(query)}#state=${encodeBase64Url(deflateSync(strToU8(query)))}${anchor.replace("#", "&")}`;
}

/** Reads a URL that `formatAddress()` wrote, or one with a plain query of any length. */
export function parseAddress({search, hash}: {readonly search: string; readonly hash: string}): Address {
  const [, data = "", section = hash.slice(1)] = /^#state=([\w-]*)[&#]?(.*)/.exec(hash) ?? [];
  const anchor = section && `#${section}`;
  const [, before = "", checksum, after = ""] = /^\?((?:[^&]*&)*?)(state=\w*)(.*)/.exec(search) ?? [];
  const compressed = checksum && inflate(data);
  if (checksum && formatChecksum(compressed ?? "") !== `?${checksum}`) return {query: undefined, anchor};

  // Mail and chat programs add parameters of their own, on either side.
  const query = compressed ? compressed + (before && `&${before.slice(0, -1)}`) + after : search;
  const isTooLarge = query.split(/&|%26/, MAX_PARAMETERS + 1).length > MAX_PARAMETERS;
  return isTooLarge ? {query: undefined, anchor, isTooLarge} : {query, anchor};
}

function inflate(data: string): string {
  try {
    return data && strFromU8(inflateSync(decodeBase64Url(data), {out: new Uint8Array(MAX_INFLATED_BYTES)}));
  } catch {
    return "";
  }
}
