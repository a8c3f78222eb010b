// Splits a cell that has several counts, each with a word, such as "1 CP + 2 workers" or "healthy: 5, danger: 1".

export interface CellPart {
  /** The lowercase words beside the number. */
  readonly label: string;
  readonly count: number;
}

const MAX_CELL_LENGTH = 200;
const LABELED = /^(?:(\d+)(?: ?[x×] ?| )(\p{L}.*)|(\p{L}[\p{L} -]*?)(?: ?[:=] ?| (?:[x×] ?)?)(\d+))$/u;

/** Returns `undefined` if the cell has anything else, or is a name such as "node 1". */
export function splitCell(cell: string): CellPart[] | undefined {
  if (cell.length > MAX_CELL_LENGTH) return undefined;
  const parts = cell.split(/[,;|/+&]| and /).map((part) => LABELED.exec(part.trim()));
  if (parts.includes(null) || (parts.length === 1 && !/^\d|[:=]/.test(cell))) return undefined;
  return parts.map((part) => ({
    label: (part?.[2] ?? part?.[3] ?? "").toLowerCase(),
    count: Number(part?.[1] ?? part?.[4])
  }));
}
