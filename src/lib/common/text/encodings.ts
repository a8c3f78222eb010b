// Names the encodings of text that is not Unicode.

import {formatList} from "./format.js";
import {throwInvalidValue} from "./parse.js";

/** The code pages in which spreadsheets save CSV, with the ID of each in the detector. */
export const legacyEncodings: Readonly<Record<string, Readonly<Record<"name" | "script" | "codec", string>>>> = {
  "windows-1252": {name: "Windows-1252", script: "Western European", codec: "cp1252"},
  "iso-8859-15": {name: "ISO 8859-15", script: "Western European", codec: "iso8859-15"},
  macintosh: {name: "Mac OS Roman", script: "Western European", codec: "mac-roman"},
  "windows-1250": {name: "Windows-1250", script: "Central European", codec: "cp1250"},
  "windows-1254": {name: "Windows-1254", script: "Turkish", codec: "cp1254"},
  "euc-kr": {name: "EUC-KR", script: "Korean", codec: "cp949"},
  "windows-1251": {name: "Windows-1251", script: "Cyrillic", codec: "cp1251"},
  gbk: {name: "GBK", script: "Simplified Chinese", codec: "gb18030"},
  shift_jis: {name: "Shift JIS", script: "Japanese", codec: "cp932"},
  big5: {name: "Big5", script: "Traditional Chinese", codec: "big5hkscs"}
};

/** Returns the standard name of an encoding, such as "shift_jis" for "sjis". Throws if the platform cannot decode it. */
export function parseEncoding(label: string): string {
  try {
    return new TextDecoder(label).encoding;
  } catch {
    return throwInvalidValue(`must be an encoding such as ${formatList(Object.keys(legacyEncodings), "or")}`, label);
  }
}
