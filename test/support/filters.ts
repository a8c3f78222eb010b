// Emulates head, tail, cut, grep and sed -n, so that CLI transcripts replay on any operating system.

/** Applies a filter command to a text. Throws if the command or its options are not supported. */
export function applyShellFilter(text: string, [program = "", ...args]: readonly string[]): string {
  const lines = filters[program]?.(text.replace(/\n$/, "").split("\n"), args);
  if (!lines) throw new Error(`test/support/filters.ts does not know: ${[program, ...args].join(" ")}`);
  return lines.map((line) => `${line}\n`).join("");
}

type Filter = (lines: readonly string[], args: readonly string[]) => readonly string[] | undefined;

const filters: Readonly<Record<string, Filter>> = {
  head: (lines, args) => lines.slice(0, parseLineCount(args)),
  tail: (lines, args) => lines.slice(-parseLineCount(args)),
  cut(lines, args) {
    const [, delimiter = "", positions] = /^(?:-c|-d(.) -f)([\d,-]+)$/.exec(args.join(" ")) ?? [];
    const ranges = positions?.split(",").map((range) => range.split("-").map(Number));
    const isKept = (_: string, index: number) =>
      ranges?.some(([from = 0, to = from]) => index + 1 >= from && index < (to || Infinity));
    return (
      ranges &&
      lines.map((line) => (line.includes(delimiter) ? line.split(delimiter).filter(isKept).join(delimiter) : line))
    );
  },
  grep(lines, args) {
    const options = args.slice(0, -1).join("");
    if (!/^[-voiE]*$/.test(options)) return undefined;
    const written = args.at(-1) ?? "";
    const pattern = new RegExp(
      options.includes("E") ? written : toExtendedRegex(written),
      options.includes("i") ? "gi" : "g"
    );
    if (options.includes("o")) return lines.flatMap((line) => line.match(pattern) ?? []);
    return lines.filter((line) => line.search(pattern) >= 0 !== options.includes("v"));
  },
  sed(lines, args) {
    const [, from, to] = /^-n \/(.+)\/,\/(.+)\/p$/.exec(args.join(" ")) ?? [];
    if (!from || !to) return undefined;
    let isInside = false;
    return lines.filter((line) => {
      const wasInside = isInside;
      isInside = wasInside ? !line.match(toExtendedRegex(to)) : Boolean(line.match(toExtendedRegex(from)));
      return wasInside || isInside;
    });
  }
};

const parseLineCount = (args: readonly string[]) => Math.abs(Number(args.at(-1) ?? 10));

/** Converts a basic regular expression, in which these characters are special only after a backslash. */
const toExtendedRegex = (basic: string) =>
  basic.replace(/\\?[(){}+?|]/g, (sign) => (sign.length > 1 ? sign.slice(1) : `\\${sign}`));
