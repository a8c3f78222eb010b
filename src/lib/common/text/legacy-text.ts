// Detects and decodes a legacy code page. Its libraries are large, so it is imported only for text that is not Unicode.

// Node's own decoders lack the syllables that code page 949 adds to EUC-KR. In a browser, this is the browser's decoder.
import {TextDecoder} from "@exodus/bytes/encoding-browser.js";
import {chardet} from "jschardet";
import {legacyEncodings} from "./encodings.js";

export const decodeLegacyText = (bytes: Uint8Array, encoding: string): string =>
  new TextDecoder(encoding).decode(bytes);

/** Returns the likeliest of the encodings in which spreadsheets save CSV. */
export function guessEncoding(bytes: Uint8Array): string {
  const ids = new Map(Object.entries(legacyEncodings).map(([id, {codec}]) => [codec, id]));
  const {encoding} = chardet.detect(bytes, {includeEncodings: ids.keys(), compatNames: false});
  return ids.get(encoding ?? "") ?? "windows-1252";
}
