/** What head, tail, cut, grep and sed -n make of a text, on machines without them too. @throws Error for any other use */
export function filtered(text: string, [program = "", ...args]: readonly string[]): string {
  const lines = filters[program]?.(text.replace(/\n$/, "").split("\n"), args);
  if (!lines) throw new Error(`test/filters.ts does not know: ${[program, ...args].join(" ")}`);
  return lines.map((line) => `${line}\n`).join("");
}

type Filter = (lines: readonly string[], args: readonly string[]) => readonly string[] | undefined;

const filters: Readonly<Record<string, Filter>> = {
  head: (lines, args) => lines.slice(0, countOf(args)),
  tail: (lines, args) => lines.slice(-countOf(args)),
  cut(lines, args) {
    const [, mark = "", places] = /^(?:-c|-d(.) -f)([\d,-]+)$/.exec(args.join(" ")) ?? [];
    const ranges = places?.split(",").map((range) => range.split("-").map(Number));
    const isKept = (_: string, index: number) =>
      ranges?.some(([from = 0, to = from]) => index + 1 >= from && index < (to || Infinity));
    return ranges && lines.map((line) => (line.includes(mark) ? line.split(mark).filter(isKept).join(mark) : line));
  },
  grep(lines, args) {
    const options = args.slice(0, -1).join("");
    if (!/^[-voiE]*$/.test(options)) return undefined;
    const written = args.at(-1) ?? "";
    const pattern = new RegExp(options.includes("E") ? written : extended(written), options.includes("i") ? "gi" : "g");
    if (options.includes("o")) return lines.flatMap((line) => line.match(pattern) ?? []);
    return lines.filter((line) => line.search(pattern) >= 0 !== options.includes("v"));
  },
  sed(lines, args) {
    const [, from, to] = /^-n \/(.+)\/,\/(.+)\/p$/.exec(args.join(" ")) ?? [];
    if (!from || !to) return undefined;
    let isInside = false;
    return lines.filter((line) => {
      const wasInside = isInside;
      isInside = wasInside ? !line.match(extended(to)) : Boolean(line.match(extended(from)));
      return wasInside || isInside;
    });
  }
};

const countOf = (args: readonly string[]) => Math.abs(Number(args.at(-1) ?? 10));

/** In a basic regular expression these signs are special only behind a backslash. */
const extended = (basic: string) =>
  basic.replace(/\\?[(){}+?|]/g, (sign) => (sign.length > 1 ? sign.slice(1) : `\\${sign}`));
