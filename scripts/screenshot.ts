// Takes the screenshots for the README and the user guide. `npm run screenshot` builds the site and then runs this.

import {launchBrowser, serveSite} from "./browser.js";

const TIMEOUT_MS = 120_000;

/** Sections below the screen stay busy until they are scrolled into view. */
const isScreenCurrent = () =>
  [...document.querySelectorAll("[aria-busy=true], observablehq-loading")].every(
    (element) => !element.checkVisibility() || element.getBoundingClientRect().top >= innerHeight
  );

const screenshots = [
  {path: "docs/home.png", address: ""},
  {path: "docs/scale-map.png", address: "pages/scale.html"}
];

const site = await serveSite();
const browser = await launchBrowser();

for (const {path, address} of screenshots) {
  const page = await browser.newPage({viewport: {width: 1440, height: 900}});
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(site + address);

  // Wait for a chart first, because nothing is marked as busy until the page's code runs.
  await page.locator("figure.chart svg").first().waitFor();
  await page.waitForFunction(isScreenCurrent);

  await page.screenshot({path});
  await page.close();
}

process.exit(); // This also stops the server and the browser.
