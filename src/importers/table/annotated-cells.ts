// Finds the number in a handwritten cell that also describes it, such as "32c/64t", "512GB DDR4" or "3x m7i.xlarge".

import {sum} from "d3-array";
import type {InventoryFileKind} from "./fields.js";

export const THREADS_PER_CORE = 2;
const MAX_CELL_LENGTH = 100;

/** Matches words that make a number something other than the plain total, as in "3 per zone" or "256 GB free". */
const QUALIFIER = /\b(?:per|each|up to|or|max\w*|min\w*|free|used|usable|avail\w*|spare|plus|zones?|azs?)\b|\( ?\+/i;
const REMARK = / ?\([^()]*\)$/;

const CORES = /(?:^|[ (/,])(?:(\d+) ?[x×] ?)?(\d+)[ -]?(?:c|(?:physical )?cores?)(?![a-z])/i;
const THREADS = /(?:^|[ (/,c])(?:(\d+) ?[x×] ?)?(\d+)[ -]?(?:t|threads?|v?cpus?)(?![a-z])/i;
const MEMORY = /^(?:(\d+) ?[x×] ?)?(\d[\d.,]*) ?([MGT]i?B?)(?: +(?:(?:LP)?DDR\d\w*(?:-\d+)?|ECC|[LRU]*DIMMs?|RAM))*$/i;
const MACHINE_NOUN =
  "(?:nodes?|workers?|masters?|cp|control[ -]planes?(?: nodes?)?|machines?|vms?|instances?|hosts?|servers?)\\b";
/** Matches a number of machines, such as "3 nodes", "3x large", "3 x 8 vCPU" or "large x3", but not "3 x 4 nodes". */
const MACHINES = new RegExp(
  `^(\\d+)(?:[ -]${MACHINE_NOUN}| ?[x×] ?(?:[a-z]|\\d+ ?(?:v?cpu|core|c\\b|gi?b))(?!.* [x×] ?\\d).*)$|^[a-z][\\w.-]* [x×] ?(\\d+)$`,
  "i"
);

/**
 * Returns the number that an annotated cell gives for a field, as text with any memory unit. Returns `undefined` if the
 * cell is a plain number, or could mean several.
 */
export function readAnnotatedCell(written: string, field: string, list: InventoryFileKind): string | undefined {
  const cell = written.replace(/[^\S\n]+/g, " ");
  if (field.startsWith("machines") && /^\d{1,5}(?: ?\+ ?\d{1,5}){1,3}$/.test(cell))
    return String(sum(cell.split("+"), Number));
  const [, labeled] = /^[a-z][a-z -]{0,30} \((\d+)[ -]nodes?\)$/i.exec(cell) ?? [];
  if (field.startsWith("machines") && (labeled || /^single[ -]node$/i.test(cell))) return labeled ?? "1";
  // Chinese, Japanese and Korean put a counter word after a number.
  const [, counted] = list === "classes" ? (/^(\d+) ?[台个個套대개]$/.exec(cell) ?? []) : [];
  if (counted) return counted;
  if (cell.length > MAX_CELL_LENGTH || !/[a-z×]/i.test(cell) || QUALIFIER.test(cell)) return undefined;
  if (list === "milestones" || list === "quote") return undefined;

  const text = cell.replace(REMARK, "");
  const [, desired] = list === "classes" ? (/^\d+ ?(?:of|\/) ?(\d+) [a-z]+$/i.exec(text) ?? []) : [];
  if (desired) return desired;
  if (field.startsWith("memory")) return readMemory(text, cell);
  if (/^(?:cores|coresPerSocket|threads|vcpu)$/.test(field)) return readProcessors(cell, field)?.toString();
  if (field === "clusters" || field === "sites") return /^(\d+)(?: (?:cluster|site|store)s?)?$/i.exec(text)?.[1];
  if (
    field.startsWith("workers")
      ? /master|control/i.test(cell)
      : field.startsWith("controlPlane") && /worker/i.test(cell)
  )
    return undefined;
  return /^(?:machines|workers|controlPlane|otherMachines|hosts$)/.test(field)
    ? countMachines(text)?.toString()
    : undefined;
}

function readMemory(text: string, cell: string): string | undefined {
  const [, modules, size, unit] = MEMORY.exec(text) ?? [];
  if (!size || /^[\d.,]+ ?\w{1,3}$/.test(cell)) return undefined;
  if (!modules) return `${size} ${unit}`;
  return /^\d+$/.test(size) ? `${Number(modules) * Number(size)} ${unit}` : undefined;
}

function readProcessors(cell: string, field: string): number | undefined {
  const leading = /^(\d+) ?\(.*\)$/.exec(cell)?.[1];
  if (leading && !(field === "cores" && CORES.test(cell))) return Number(leading);

  const [coreText = "", coreSockets, cores] = CORES.exec(cell) ?? [];
  const [threadText = "", threadSockets, threads] = THREADS.exec(cell) ?? [];
  // Any other number, as in "2x Xeon 6338 (32c)", leaves open whether the count is that of one processor.
  const rest = cell.replace(coreText.replace(/^\D|c$/gi, ""), "").replace(threadText.replace(/^\D/, ""), "");
  if (/\d|dual|quad/i.test(rest.replace(/[\d.]+ ?GHz/i, ""))) return undefined;

  const sockets = field === "coresPerSocket" ? 1 : Number(coreSockets ?? threadSockets ?? 1);
  const total = (count: string | undefined) => (count ? sockets * Number(count) : undefined);
  if (field === "vcpu") return total(threads ?? cores);
  if (field === "threads") return total(threads);
  if (cores || !/\d[ -]?t/i.test(threadText)) return total(cores);
  return Math.ceil((total(threads) ?? 0) / THREADS_PER_CORE);
}

/** Adds up the groups of machines in a cell such as "3x small + 2x large". */
function countMachines(text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text);

  const counts = text.split(/ ?\+ ?|(?:[,;&]| and) ?(?=\d+ ?[x×])|\n/).map((part) => {
    const [, before, after] = MACHINES.exec(part.replace(REMARK, "").trim()) ?? [];
    return Number(before ?? after);
  });
  return counts.some(Number.isNaN) ? undefined : sum(counts);
}
