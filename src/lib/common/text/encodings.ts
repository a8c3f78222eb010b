// Decodes text that is not Unicode with the platform's decoders, and finds the likeliest encoding by its bytes.

import {greatest, sum} from "d3-array";
import {formatList} from "./format.js";
import {throwInvalidValue} from "./parse.js";

interface LegacyEncoding {
  readonly name: string;
  readonly script: string;
  /** The accented letters of each language, or a pattern for the bytes of another script's common characters. */
  readonly common: readonly string[] | RegExp;
}

const WESTERN = "àáâãäåæçèéêëìíîïñòóôõöøùúûüßœ";

/** The code pages in which spreadsheets save CSV. Of two that fit equally well, the earlier one applies. */
export const legacyEncodings: Readonly<Record<string, LegacyEncoding>> = {
  "windows-1252": {name: "Windows-1252", script: "Western European", common: [WESTERN, "áéíóúþðæö"]},
  "iso-8859-15": {name: "ISO 8859-15", script: "Western European", common: [WESTERN]},
  macintosh: {name: "Mac OS Roman", script: "Western European", common: [WESTERN]},
  "windows-1250": {
    name: "Windows-1250",
    script: "Central European",
    common: ["ąćęłńóśźż", "áäčďéěíĺľňóôŕřšťúůýž", "áéíóöőúüű", "ăâîşţ", "čćđšž"]
  },
  "windows-1254": {name: "Windows-1254", script: "Turkish", common: ["âçğıi̇öşü"]},
  "euc-kr": {name: "EUC-KR", script: "Korean", common: /[\xb0-\xc8][\xa1-\xfe]/g},
  "windows-1251": {name: "Windows-1251", script: "Cyrillic", common: /[\xc0-\xdf]?[\xb8\xe0-\xff]{2,}/g},
  gbk: {name: "GBK", script: "Simplified Chinese", common: /[\xa1-\xa3\xb0-\xd7][\xa1-\xfe]/g},
  shift_jis: {name: "Shift JIS", script: "Japanese", common: /[\x81-\x83\x88-\x98][\x40-\xfc]/g},
  big5: {name: "Big5", script: "Traditional Chinese", common: /[\xa1\xa4-\xc6][\x40-\x7e\xa1-\xfe]/g}
};

/** Matches what Latin text does not have: four accented letters in a row, or a symbol in a word. */
const GARBLED =
  /[^\0-\x7f]{4,}|(?<=\p{L})[^\p{L}\0-\x7f’–—\xa0°](?=\p{L})|[^\p{L}\0-\x7f’–—\xa0°«„“‘¿¡](?=[a-z]{3})|[\x80-\x9f]/gu;

/** Counts the characters of a text that are out of place in a language. */
function countForeign(text: string, letters: string): number {
  const rest = text.replace(GARBLED, "");
  const accented = rest.toLowerCase().match(/(?![a-zªº])\p{L}/gu) ?? [];
  return text.length - rest.length + sum(accented, (letter) => Number(!letters.includes(letter)));
}

const SAMPLED_BYTES = 100_000;

/** Returns the standard name of an encoding, such as "shift_jis" for "sjis". Throws if the platform cannot decode it. */
export function parseEncoding(label: string): string {
  try {
    return new TextDecoder(label).encoding;
  } catch {
    return throwInvalidValue(`must be an encoding such as ${formatList(Object.keys(legacyEncodings), "or")}`, label);
  }
}

export const decodeLegacyText = (bytes: Uint8Array, encoding: string): string =>
  new TextDecoder(encoding).decode(bytes);

/**
 * Returns the encoding whose common characters account for the most bytes.
 *
 * @param countKnown Counts what a reader recognizes in the decoded text, such as headings. It outranks the bytes.
 */
export function guessEncoding(bytes: Uint8Array, countKnown: (text: string) => number): string {
  const start = bytes.subarray(0, SAMPLED_BYTES);
  const raw = Array.from(start, (byte) => String.fromCharCode(byte)).join("");
  const scores = Object.entries(legacyEncodings).map(([id, {common}]) => {
    const text = decodeLegacyText(start, id);
    const unusual =
      common instanceof RegExp
        ? sum(raw.replace(common, ""), (byte) => Number(byte > "\x7f"))
        : Math.min(...common.map((letters) => countForeign(text, letters)));
    return {id, known: countKnown(text), faults: unusual + text.split("\ufffd").length};
  });
  return greatest(scores, (a, b) => a.known - b.known || b.faults - a.faults)?.id ?? "windows-1252";
}
