// Finds or installs a browser for the tests.

import {spawnSync} from "node:child_process";
import {aptInstall} from "./apt.js";
import {launchBrowser} from "./browser.js";

const DOWNLOAD_TIMEOUT_MS = 300_000;

const installers = [
  () => aptInstall("chromium-headless-shell"),
  () => aptInstall("chromium"),
  () => spawnSync("playwright-core", ["install", "chromium", "--no-shell"], {timeout: DOWNLOAD_TIMEOUT_MS})
];

/**
 * Tries an installed browser, then apt as root, and then Playwright's installer. It installs nothing if CHROME_PATH is
 * set.
 *
 * @returns why no browser starts, or `undefined` if one does
 */
export async function ensureBrowser(): Promise<string | undefined> {
  let problem = await tryLaunch();
  if (!problem || process.env.CHROME_PATH) return problem;

  console.log("> Installing Chromium");
  for (const install of installers) {
    install();
    problem = await tryLaunch();
    if (!problem) break;
  }
  return problem;
}

async function tryLaunch(): Promise<string | undefined> {
  try {
    await (await launchBrowser()).close();
    return undefined;
  } catch (error) {
    return (error as Error).message.split("\n")[0];
  }
}
