import {formatList, formatNumber} from "./format.js";

/** What stands in a place of a text: a number, a word or a list; `true` writes nothing, and says that something holds. */
export type Filling = string | number | boolean | readonly string[] | null | undefined;
export type MessageParams = Readonly<Record<string, Filling>>;

/**
 * A text with its places filled. `{machines}` is a number, a word or a list, `{clusters cluster is|clusters are}` goes on
 * as fits one or several, and `{regions or}` is a list with "or". What is in brackets is there only where all its places
 * have content, which 0 is not: `[ in {region}]`. Of `[for {time}|for ever]` the first such part is there, and
 * of `[{nodes} nodes&{disks} disks]` all of them, as a list.
 *
 * @throws Error that names a place for which nothing is given
 */
export function renderMessage(text: string, fillings: MessageParams): string {
  return renderMessageParts(text, (name) => fillings[name])
    .map((piece) => piece.text)
    .join("");
}

/** A part of a filled text; `name` is that of the place which it fills. */
export interface Piece {
  readonly text: string;
  readonly name?: string;
}

export function renderMessageParts(text: string, fillingOf: (name: string) => Filling): Piece[] {
  const isFilled = (part: string) => [...part.matchAll(places)].every(([, name = ""]) => hasContent(fillingOf(name)));
  const known = text.replace(/\[([^\]]*)\]/g, (_, part: string) =>
    part.includes("&")
      ? formatList(part.split("&").filter(isFilled))
      : (part.split(/\|(?![^{]*\})/).find(isFilled) ?? "")
  );
  return known.split(/(\{[^}]*\})/).flatMap((part): Piece[] => {
    const [, name, or, one, several] = place.exec(part) ?? [];
    if (name === undefined) return part ? [{text: part}] : [];
    const filling = fillingOf(name);
    if (filling === undefined || filling === null)
      throw new Error(`no value for the placeholder {${name}} in: ${text}`);
    const isOne = filling === 1 || (typeof filling === "object" && filling.length === 1);
    const next = isOne ? one : several;
    return [{text: written(filling, or), name}, ...(next ? [{text: ` ${next}`}] : [])];
  });
}

const place = /\{(\w+)(?: (or))?(?: ([^|{}]*)\|([^|{}]*))?\}/;
const places = new RegExp(place, "g");

const hasContent = (filling: Filling) => (typeof filling === "object" ? Boolean(filling?.length) : Boolean(filling));

function written(filling: NonNullable<Filling>, joined?: string): string {
  if (typeof filling === "object") return listed(filling, joined);
  if (typeof filling === "boolean") return "";
  return typeof filling === "number" ? formatNumber(filling) : filling;
}

/** More names than these are counted. */
const MOST_NAMED = 4;

/** "a, b and c", or "a, b, c and 7 more". */
export function listed(names: readonly string[], joined?: string): string {
  if (names.length <= MOST_NAMED) return formatList(names, joined);
  const named = names.slice(0, MOST_NAMED - 1);
  return formatList([...named, `${formatNumber(names.length - named.length)} more`], joined);
}
