import {errorMessage} from "../lib/text/parse.js";

export interface DownloadOptions {
  /** How long a server may say nothing, in ms. */
  readonly idleMs?: number;
  /** How often a request is made again after a failure that may pass, and how long the first pause is, in ms. */
  readonly retries?: number;
  readonly pauseMs?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly say: (sentence: string) => void;
}

const defaults = {idleMs: 30_000, retries: 4, pauseMs: 1_000, headers: {}} as const;

const MOST_PAUSE_MS = 60_000;

/** A failure that may pass, such as a server that is busy; `pauseMs` is how long it asks to wait. */
class PassingError extends Error {
  constructor(
    message: string,
    readonly pauseMs?: number
  ) {
    super(message);
  }
}

/** @throws Error with one line that names the address and what it answered */
export async function readJson(url: URL, options: DownloadOptions): Promise<unknown> {
  return again(url, options, async () => {
    let text = "";
    for await (const part of texts(url, options)) text += part;
    if (!text.trim()) throw new PassingError("returned an empty response");
    try {
      return JSON.parse(text) as unknown;
    } catch {
      throw new PassingError(`returned invalid JSON: ${JSON.stringify(text.slice(0, 60))}`);
    }
  });
}

/**
 * Reads a text line by line as it comes, so that its length takes no memory, and gives what `collect` makes of it. A text
 * that breaks off is read again from the start.
 *
 * @throws Error with one line that names the address and what it answered
 */
export async function readLines<T>(
  url: URL,
  options: DownloadOptions,
  collect: (lines: AsyncIterable<string>) => Promise<T>
): Promise<T> {
  return again(url, options, () => collect(linesOf(texts(url, options))));
}

async function* linesOf(parts: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = "";
  for await (const part of parts) {
    const lines = (rest + part).split("\n");
    rest = lines.pop() ?? "";
    yield* lines;
  }
  if (rest) yield rest;
}

async function again<T>(url: URL, options: DownloadOptions, attempt: () => Promise<T>): Promise<T> {
  const {retries, pauseMs} = {...defaults, ...options};
  for (let made = 0; ; made++) {
    try {
      return await attempt();
    } catch (error) {
      const problem = `${url.origin}${url.pathname} ${errorMessage(error)}`;
      if (!(error instanceof PassingError)) throw new Error(problem);
      if (made >= retries) throw new Error(`${problem} (${made + 1} attempts)`);
      const pause = Math.min(MOST_PAUSE_MS, error.pauseMs ?? pauseMs * 2 ** made);
      options.say(`${problem}; retrying in ${Number((pause / 1_000).toPrecision(2))} s`);
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }
}

/** The text of an address as it comes; it fails where nothing comes for a while, or less than was announced. */
async function* texts(url: URL, options: DownloadOptions): AsyncGenerator<string> {
  const {idleMs, headers} = {...defaults, ...options};
  const stop = new AbortController();
  let timer = setTimeout(() => stop.abort(), idleMs);
  const heard = () => {
    clearTimeout(timer);
    timer = setTimeout(() => stop.abort(), idleMs);
  };
  try {
    // a key goes to no other address than the one that was named
    const redirect = Object.keys(headers).length ? "error" : "follow";
    const response = await fetch(url, {headers, redirect, signal: stop.signal});
    refuse(response);
    const decoder = new TextDecoder();
    for await (const bytes of response.body ?? []) {
      heard();
      yield decoder.decode(bytes, {stream: true});
    }
    yield decoder.decode();
  } catch (error) {
    if (stop.signal.aborted) throw new PassingError(`timed out after ${idleMs / 1_000} s without data`);
    throw error instanceof TypeError ? new PassingError(`cannot be read: ${causeOf(error)}`) : error;
  } finally {
    clearTimeout(timer);
    stop.abort();
  }
}

/** Answers that say no, and those of a server that is busy or broken. */
function refuse({ok, status, headers}: Response): void {
  if (ok) return;
  const said = `returned HTTP ${status}`;
  if (status !== 429 && status < 500) throw new Error(said);
  const seconds = Number(headers.get("retry-after"));
  throw new PassingError(said, seconds > 0 ? seconds * 1_000 : undefined);
}

/** fetch says "fetch failed", and why in its cause. */
function causeOf({message, cause}: Error): string {
  return cause instanceof Error && cause.message ? cause.message : message;
}
