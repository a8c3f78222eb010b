// Applies --out to the commands that print a single file.

import {formatList} from "../lib/common/text/format.js";

/** The commands whose whole output is one text. The others handle --out themselves, or write no file. */
export const SINGLE_FILE_COMMANDS = "plan bom compare designs layouts explain risk grow verify cluster";

export const printsSingleFile = (command: string): boolean => SINGLE_FILE_COMMANDS.split(" ").includes(command);

/** The formats that a file extension stands for, in order of preference. */
const formatsByExtension: Readonly<Record<string, readonly string[]>> = {
  json: ["json"],
  csv: ["csv"],
  md: ["markdown"],
  txt: ["table", "text"]
};

/**
 * Returns the format that the name of an --out file implies, or `undefined` if it has no extension.
 *
 * @throws Error if none of the `available` formats has that extension
 */
export function inferFormatFromFileName(file: string, available: readonly string[]): string | undefined {
  const [, extension] = /\.([a-z]+)$/.exec(file.toLowerCase()) ?? [];
  if (!extension) return undefined;

  const supported = Object.entries(formatsByExtension).flatMap(([known, formats]) => {
    const format = formats.find((candidate) => available.includes(candidate));
    return format ? {known, format} : [];
  });
  const {format} = supported.find(({known}) => known === extension) ?? {};
  if (format) return format;

  const extensions = formatList(
    supported.map(({known}) => `.${known}`),
    "or"
  );
  throw new Error(`--out ${file}: the name must end in ${extensions}, unless you set --format`);
}
