// Launches an installed Chrome or Chromium and serves the built site, for the site tests, benchmarks and screenshots.

import {once} from "node:events";
import {existsSync} from "node:fs";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";
import {type Browser, chromium} from "playwright-core";
import sirv from "sirv";

const HEADLESS_SHELL_PATH = "/usr/bin/chromium-headless-shell";
const candidatePaths = [
  process.env.CHROME_PATH,
  HEADLESS_SHELL_PATH,
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
  "/usr/bin/google-chrome-stable",
  "/opt/google/chrome/chrome",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  "/Applications/Chromium.app/Contents/MacOS/Chromium"
];

/** These flags turn off background network traffic, because the browser only opens local pages. */
const args = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync"
];

/**
 * Returns the path of an installed Chrome or Chromium, or `undefined` if there is none. It prefers CHROME_PATH, and
 * then Debian's headless shell, which opens a page in less than half the CPU time.
 */
export function findBrowserExecutable(): string | undefined {
  return candidatePaths.find((path) => path && existsSync(path));
}

/** Returns whether CHROME_PATH is set or the fast Chromium headless shell is installed. */
export function hasPreferredBrowser(): boolean {
  return Boolean(process.env.CHROME_PATH) || existsSync(HEADLESS_SHELL_PATH);
}

/** Launches an installed browser. The sandbox is on except for the root user, for whom Chromium does not support it. */
export async function launchBrowser(): Promise<Browser> {
  const executablePath = findBrowserExecutable();
  if (!executablePath) throw new Error("no browser found: install Chrome or Chromium, or set CHROME_PATH to one");
  const env = {...process.env, PATH: `${process.env.PATH}:/usr/bin:/bin`}; // Debian's launcher is a shell script.
  return chromium.launch({executablePath, args, env, chromiumSandbox: process.getuid?.() !== 0});
}

/** Serves dist/ on 127.0.0.1 until this process exits, and returns its URL. */
export async function serveSite(directory = "dist"): Promise<string> {
  const serve = sirv(directory, {extensions: ["html"]});
  const server = createServer((request, response) => serve(request, response)).listen(0, "127.0.0.1");
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}
