// Takes the screenshots for the README and the user guide. `npm run screenshot` builds the site and then runs this.

import {writeFileSync} from "node:fs";
import {launchBrowser, serveSite} from "./browser.js";
import {toPalettePng} from "./palette-png.js";

const TIMEOUT_MS = 300_000;

/** The date that the user guide assumes. A fixed date keeps the pictures consistent with its text. */
const TODAY = new Date(2026, 11, 31, 12);

// These queries follow the user guide: the fleet of step 1, the requirement of step 5, and the layout chosen there.
const rows = "Production:50:3:27:1@Frankfurt,Test:30:1:9:1@Frankfurt,Production:40:3:27:1@Dublin,Test:20:1:4:1@Dublin";
const fleet = `classes=${rows}&provider=vsphere&regions=Frankfurt,Dublin&hosts=new&v=20`;
const withRequirement = `${fleet}&growthEvents=2028-07:120&rtoMinutes=60`;
const withFailover = `${withRequirement}&layout=regional&survive=region`;

/** Each height ends the picture below a complete section. With a selector, the picture shows only that element. */
const screenshots = [
  {name: "example", address: "", height: 900},
  {
    name: "assumptions",
    address: "?clusters=60&machines=900&v=20",
    height: 900,
    selector: "#assumes"
  },
  {name: "overview", address: `?${fleet}`, height: 790},
  {name: "scale-map", address: `pages/scale.html?${fleet}`, height: 870},
  {name: "layouts", address: `pages/layouts.html?${withRequirement}`, height: 870},
  {name: "bom", address: `pages/bill.html?${withFailover}`, height: 845},
  {name: "cost", address: `pages/cost.html?${withFailover}`, height: 745},
  {name: "memo", address: `pages/memo.html?${withFailover}`, height: 1010}
];

/** Sections below the screen stay busy until they are scrolled into view. */
const isScreenCurrent = () =>
  [...document.querySelectorAll("[aria-busy=true], observablehq-loading")].every(
    (element) => !element.checkVisibility() || element.getBoundingClientRect().top >= innerHeight
  );

const hasAllBars = () => document.querySelector(".stops i") && !document.querySelector(".stops .outdated");

const site = await serveSite();
const browser = await launchBrowser();

for (const {name, address, height, selector} of screenshots) {
  const page = await browser.newPage({viewport: {width: 1280, height}});
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.clock.setSystemTime(TODAY);
  await page.goto(site + address);

  // Nothing is marked as busy until the page's code runs, so wait for a result first: the sliders' bars.
  await page.waitForFunction(hasAllBars);
  await page.waitForFunction(isScreenCurrent);
  if (selector) await page.locator(".fact-bar").nth(2).waitFor();

  const picture = await (selector ? page.locator(selector) : page).screenshot({animations: "disabled"});
  writeFileSync(`docs/images/${name}.png`, toPalettePng(picture));
  await page.close();
}

process.exit(); // This also stops the server and the browser.
