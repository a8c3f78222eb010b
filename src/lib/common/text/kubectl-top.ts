// Recognizes the output of `kubectl top`, which users offer where Headroom needs node sizes or a snapshot.

/** The number of leading characters to search for the header, which may follow a shell prompt. */
const MAX_PREAMBLE_LENGTH = 1_000;

export const isKubectlTopOutput = (text: string): boolean =>
  /CPU\(cores\).*MEMORY\(bytes\)/.test(text.slice(0, MAX_PREAMBLE_LENGTH));
