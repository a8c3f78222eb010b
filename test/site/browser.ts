import {readFileSync} from "node:fs";
import type {Browser, BrowserContextOptions, Locator, Page, Request} from "playwright-core";
import {inject, onTestFinished} from "vitest";
import {launchBrowser} from "../../scripts/browser.js";
import {sitePages} from "../../src/components/site-pages.js";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/scenario/legacy-defaults.js";
import {formatNumber, formatRoundedNumber} from "../../src/lib/text/format.js";
import {open, settled} from "./settled.js";
import {frame} from "./still.js";

/** Every page of the site, by the path below its root. */
export const paths = sitePages.map(({path}) => path);

export const wide = {width: 1440, height: 900};
export const narrow = {width: 390, height: 844};

/** Gives a page another size, and waits until it has it: a busy page follows later. */
export async function resize(page: Page, size: {readonly width: number; readonly height: number}): Promise<void> {
  await page.setViewportSize(size);
  await page.waitForFunction((width) => innerWidth === width, size.width);
  await frame(page);
}

let launched: Promise<Browser> | undefined;

/** One browser for all files of a process, with which it ends. */
function openBrowser(): Promise<Browser> {
  launched ??= launchBrowser();
  return launched;
}

export interface Visit {
  readonly page: Page;
  /** Console errors, page errors and failed requests, as they come. */
  readonly problems: string[];
  /** The responses to requests, with their type and size as transferred with gzip. */
  readonly requests: {readonly url: string; readonly type: string}[];
}

interface VisitOptions extends BrowserContextOptions {
  /** Leaves folded what is folded, as a visitor finds it. */
  readonly folded?: boolean;
  /** Where the site is, if not at the usual address. */
  readonly site?: string;
}

/** Opens a page of the site in a context of its own, which ends with the test, waits until it shows its answer, and unfolds everything. */
export async function visit(
  path: string,
  {folded = false, site = inject("site"), ...options}: VisitOptions = {}
): Promise<Visit> {
  const browser = await openBrowser();
  const context = await browser.newContext({viewport: wide, ...options});
  onTestFinished(() => context.close());
  const page = await context.newPage();
  const address = page.url.bind(page);
  page.url = () => address().replace(/[&;]v=\d+/g, ""); // which rises, and says nothing of what is tested
  const problems: string[] = [];
  const requests: {url: string; type: string}[] = [];
  page.on("console", (message) => ["error", "warning"].includes(message.type()) && problems.push(message.text()));
  page.on("pageerror", (error) => problems.push(error.message));
  const isGone = goneWith(page);
  page.on("requestfailed", (request) => {
    if (!isGone(request)) problems.push(`${request.failure()?.errorText}: ${request.url()}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) problems.push(`${response.status()}: ${response.url()}`);
    requests.push({url: response.url(), type: response.request().resourceType()});
  });
  await open(page, site + ofToday(path));
  if (!folded) await unfold(page);
  return {page, problems, requests};
}

/** Tells of a failed request whether the page that asked for it was left, which ends what it still loads. */
function goneWith(page: Page): (request: Request) => boolean {
  let isLeft = false;
  page.on("request", (request) => {
    isLeft ||= request.isNavigationRequest() && page.url() !== "about:blank";
  });
  return (request) => isLeft && request.failure()?.errorText === "net::ERR_ABORTED";
}

/** A link of a scenario that names its version, as the page itself writes it: of others it says what older ones meant. */
function ofToday(path: string): string {
  const [address = "", hash] = path.split("#");
  const [page = "", query = ""] = address.split("?");
  const isScenario = /(^|&)(clusters|machines|classes|basis)=/.test(query) && !/(^|&)(v|[a-e])=/.test(query);
  return isScenario ? `${page}?${query}&v=${CURRENT_DEFAULTS_VERSION}${hash ? `#${hash}` : ""}` : path;
}

/** Opens every part of a page that is folded away below its answer, and waits until it is filled. */
export async function unfold(page: Page): Promise<void> {
  await openAll(page, "#observablehq-main > details");
}

/** Opens what is folded, and waits until the page has filled it. */
export async function openAll(page: Page, selector: string): Promise<void> {
  await page.locator(selector).evaluateAll((all) => {
    for (const details of all as HTMLDetailsElement[]) details.open = true;
  });
  await frame(page);
}

/** Clicks a download button, which may be in a Download menu, and returns the text of the file. */
export async function downloadOf(page: Page, name: string): Promise<string> {
  const button = page.getByRole("button", {name}).first();
  if (!(await button.isVisible())) await openAll(page, "#observablehq-main .downloads");
  const [file] = await Promise.all([page.waitForEvent("download"), button.click()]);
  return readFileSync(await file.path(), "utf8");
}

/** How many sheets of paper a page takes. */
export async function sheetsOf(page: Page): Promise<number> {
  await page.emulateMedia({media: null}); // as the page's own rules for print have it
  const pdf = await page.pdf({preferCSSPageSize: true});
  return pdf.toString("latin1").match(/\/Type \/Page\b/g)?.length ?? 0;
}

/** Shows every row of the tables that stand there, of which long ones begin with eight. */
export async function showAll(within: Page | Locator): Promise<void> {
  const more = within.getByRole("button", {name: /^Show all \d+$/});
  while (await more.count()) await more.first().click();
}

/** Opens the Settings drawer, and unfolds the given groups. */
export async function openDrawer(page: Page, ...groups: readonly string[]): Promise<void> {
  const toggle = page.getByRole("button", {name: "Settings", exact: true});
  if ((await toggle.getAttribute("aria-expanded")) !== "true") await toggle.click();
  await page.locator(".drawer .common").waitFor();
  for (const group of groups) await openAll(page, `.drawer details:has(> summary:text-is("${group}"))`);
}

/** Chooses a command from the File menu. */
export async function chooseFromFileMenu(page: Page, command: string): Promise<void> {
  const header = page.getByRole("navigation", {name: "Pages"});
  await header.getByText("File", {exact: true}).click();
  await header.getByRole("button", {name: command, exact: true}).click();
}

/** Types into a text box and leaves it. */
export async function enter(page: Page, name: string, text: string): Promise<void> {
  await page.getByRole("textbox", {name, exact: true}).fill(text);
  await page.keyboard.press("Tab");
}

/** Returns the settings in the page's address, without the version, the default sizing method and the page's own parameters. */
export function settingsInAddress(page: Page): Record<string, string> {
  const parameters = [...new URL(page.url()).searchParams];
  return Object.fromEntries(parameters.filter(([name, value]) => !name.includes(".") && value !== "demand"));
}

/** Goes to a page through its link in the header, and then through its tab if it shares that link with another page. */
export async function goTo(page: Page, title: string): Promise<void> {
  const {menu = title} = sitePages.find((one) => one.title === title) ?? {};
  await page.getByRole("navigation", {name: "Pages"}).getByRole("link", {name: menu, exact: true}).click();
  await settled(page);
  const tab = page.getByRole("navigation", {name: menu}).getByRole("link", {name: title, exact: true});
  if (menu === title || (await tab.getAttribute("aria-current"))) return;
  await tab.click();
  await settled(page);
}

/** The answer of a page, as a person sees it: its title, and what stands below. */
export async function headlineOf(page: Page): Promise<string> {
  const parts = await page.locator("h1, .lead").allTextContents();
  return parts.filter(Boolean).join(" ").replaceAll("\u00a0", " ").replaceAll("\u2011", "-");
}

/** Whether an explanation's title is about the number in a cell, which may be rounded to three digits or to whole units. */
export function isAbout(title: string, text: string): boolean {
  const exact = Number(
    title
      .replace(/^Why \$?/, "")
      .match(/^[\d,.]+/)?.[0]
      .replaceAll(",", "")
  );
  const shown = text.replace(/^\$/, "");
  if (title.startsWith(`Why ${text}`) || formatRoundedNumber(exact) === shown) return true;
  return /\$| min\b/.test(title) && formatNumber(Math.round(exact)) === shown;
}
