// Shows the progress of a slow command on one line of a terminal.

import type {WriteStream} from "node:tty";

/** Work that ends sooner than this shows no progress. */
const DELAY_MS = 1_000;
const CLEAR_LINE = "\r\u001b[K";

/**
 * Starts a progress line, and returns the function that updates it with the fraction that is done. A fraction of 1
 * clears the line. Nothing is written to a file or a pipe.
 */
export function startProgress(
  label: string,
  stream: Pick<WriteStream, "isTTY" | "write">,
  now: () => number = () => performance.now()
): (fraction: number) => void {
  const start = now();
  let shown = "";
  return (fraction) => {
    if (!stream.isTTY || now() - start < DELAY_MS) return;

    const line = fraction < 1 ? `${label}: ${Math.floor(100 * fraction)}%` : "";
    if (line !== shown) stream.write(`${CLEAR_LINE}${line}`);
    shown = line;
  };
}
