// Downloads JSON or line-based text over HTTP, with an idle timeout and retries.

import {getErrorMessage} from "../lib/common/text/parse.js";

/** The timeout, retry and progress reporting options of a download. */
export interface DownloadOptions {
  /** The idle timeout in milliseconds. A request fails if the server sends no data for longer. */
  readonly idleMs?: number;
  /** The maximum number of retries after transient failures. */
  readonly retries?: number;
  /** The delay before the first retry, in milliseconds. It doubles for each later retry. */
  readonly pauseMs?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** Reports progress and retries to the user. */
  readonly log: (message: string) => void;
}

const defaults = {idleMs: 30_000, retries: 4, pauseMs: 1_000, headers: {}} as const;

const MAX_PAUSE_MS = 60_000;

/** A failure that is worth retrying, such as a busy server. `pauseMs` is the delay that the server requested. */
class TransientError extends Error {
  constructor(
    message: string,
    readonly pauseMs?: number
  ) {
    super(message);
  }
}

/**
 * Downloads and parses a JSON document, retrying after transient failures.
 *
 * @throws Error with a one-line message that names the URL and the failure.
 */
export async function downloadJson(url: URL, options: DownloadOptions): Promise<unknown> {
  return withRetries(url, options, async () => {
    let text = "";
    for await (const chunk of streamText(url, options)) text += chunk;
    if (!text.trim()) throw new TransientError("returned an empty response");
    try {
      return JSON.parse(text) as unknown;
    } catch {
      throw new TransientError(`returned invalid JSON: ${JSON.stringify(text.slice(0, 60))}`);
    }
  });
}

/**
 * Downloads a text file and streams its lines to the `collect` callback, so that the whole file is never in memory.
 * Returns the result of `collect`. An interrupted download restarts from the beginning.
 *
 * @throws Error with a one-line message that names the URL and the failure.
 */
export async function downloadTextByLine<T>(
  url: URL,
  options: DownloadOptions,
  collect: (lines: AsyncIterable<string>) => Promise<T>
): Promise<T> {
  return withRetries(url, options, () => collect(splitLines(streamText(url, options))));
}

async function* splitLines(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = "";
  for await (const chunk of chunks) {
    const lines = (rest + chunk).split("\n");
    rest = lines.pop() ?? "";
    yield* lines;
  }
  if (rest) yield rest;
}

async function withRetries<T>(url: URL, options: DownloadOptions, attempt: () => Promise<T>): Promise<T> {
  const {retries, pauseMs} = {...defaults, ...options};
  for (let retryCount = 0; ; retryCount++) {
    try {
      return await attempt();
    } catch (error) {
      const problem = `${url.origin}${url.pathname} ${getErrorMessage(error)}`;
      if (!(error instanceof TransientError)) throw new Error(problem);
      if (retryCount >= retries) throw new Error(`${problem} (${retryCount + 1} attempts)`);
      const pause = Math.min(MAX_PAUSE_MS, error.pauseMs ?? pauseMs * 2 ** retryCount);
      options.log(`${problem}; retrying in ${Number((pause / 1_000).toPrecision(2))} s`);
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }
}

/** Yields the response text in chunks. It fails if the server stalls or sends less than the announced length. */
async function* streamText(url: URL, options: DownloadOptions): AsyncGenerator<string> {
  const {idleMs, headers} = {...defaults, ...options};
  const controller = new AbortController();
  let timer = setTimeout(() => controller.abort(), idleMs);
  const resetTimer = () => {
    clearTimeout(timer);
    timer = setTimeout(() => controller.abort(), idleMs);
  };

  try {
    // Do not follow redirects with custom headers, which could leak an API key to another host.
    const redirect = Object.keys(headers).length ? "error" : "follow";
    const response = await fetch(url, {headers, redirect, signal: controller.signal});
    await rejectHttpError(response);

    const decoder = new TextDecoder();
    for await (const bytes of response.body ?? []) {
      resetTimer();
      yield decoder.decode(bytes, {stream: true});
    }
    yield decoder.decode();
  } catch (error) {
    if (controller.signal.aborted) throw new TransientError(`timed out after ${idleMs / 1_000} s without data`);
    throw error instanceof TypeError ? new TransientError(`cannot be read: ${describeCause(error)}`) : error;
  } finally {
    clearTimeout(timer);
    controller.abort();
  }
}

/** The headers in which a server requests a delay, in seconds. Azure's Retail Prices API uses its own. */
const RETRY_HEADERS = ["retry-after", "x-ms-ratelimit-retailprices-retry-after"];

const MAX_REASON_LENGTH = 300;

/** Throws if the response is an HTTP error. Status 429 and server errors count as transient. */
async function rejectHttpError(response: Response): Promise<void> {
  const {ok, status, headers} = response;
  if (ok) return;
  const reason = extractReason(await response.text().catch(() => ""));
  const problem = `returned HTTP ${status}${reason && `: ${reason}`}`;
  if (status !== 429 && status < 500) throw new Error(problem);

  const seconds = RETRY_HEADERS.map((name) => Number(headers.get(name))).find((value) => value > 0);
  if (seconds) throw new TransientError(problem, seconds * 1_000);
  // Rate limits commonly reset once a minute, which is longer than all the usual retries take.
  throw new TransientError(problem, status === 429 ? MAX_PAUSE_MS : undefined);
}

/** Returns the message in a JSON, XML or plain text error body as one short line, or "" if it has none. */
function extractReason(body: string): string {
  const [, json, xml] = /"message"\s*:\s*"((?:[^"\\]|\\.)*)"|<message>([^<]*)/i.exec(body) ?? [];
  const message = json ?? xml ?? (/^\s*</.test(body) ? "" : body);
  return message
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .slice(0, MAX_REASON_LENGTH);
}

/** Returns the underlying reason for a fetch error, whose own message is only "fetch failed". */
function describeCause({message, cause}: Error): string {
  return cause instanceof Error && cause.message ? cause.message : message;
}
