// Starts an installed Chrome or Chromium, and serves the built site to it: for tests of the site, bench.ts and screenshot.ts.

import {once} from "node:events";
import {existsSync} from "node:fs";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";
import {type Browser, chromium} from "playwright-core";
import sirv from "sirv";

const shell = "/usr/bin/chromium-headless-shell";
const places = [
  process.env.CHROME_PATH,
  shell,
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
  "/usr/bin/google-chrome-stable",
  "/opt/google/chrome/chrome",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  "/Applications/Chromium.app/Contents/MacOS/Chromium"
];

/** It opens pages of our own alone, and asks no host for anything. */
const args = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync"
];

/**
 * The path of an installed Chrome or Chromium; CHROME_PATH wins, then Debian's Chromium without windows, which opens a page
 * with less than half of the processor time.
 */
export function findBrowser(): string | undefined {
  return places.find((place) => place && existsSync(place));
}

/** Whether a browser is there that the tests run quickly with. */
export function hasQuickBrowser(): boolean {
  return Boolean(process.env.CHROME_PATH) || existsSync(shell);
}

/** Starts an installed browser in its sandbox; only for root, whom Chromium refuses one, without it. */
export async function launchBrowser(): Promise<Browser> {
  const executablePath = findBrowser();
  if (!executablePath) throw new Error("no browser found: install Chrome or Chromium, or set CHROME_PATH to one");
  const env = {...process.env, PATH: `${process.env.PATH}:/usr/bin:/bin`}; // Debian starts it by a script
  return chromium.launch({executablePath, args, env, chromiumSandbox: process.getuid?.() !== 0});
}

/** Serves dist/ on 127.0.0.1 until this process ends; gives the address. */
export async function serveSite(): Promise<string> {
  const serve = sirv("dist", {extensions: ["html"]});
  const server = createServer((request, response) => serve(request, response)).listen(0, "127.0.0.1");
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}
