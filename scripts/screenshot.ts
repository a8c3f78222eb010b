// Takes the picture of the README from the site: `npm run screenshot`, which builds it before.

import {VERSION} from "../src/lib/scenario/released.js";
import {launchBrowser, serveSite} from "./browser.js";

const site = await serveSite();
const browser = await launchBrowser();
const page = await browser.newPage({viewport: {width: 1440, height: 900}});
await page.goto(`${site}?clusters=60&to=200&by=2028-12&centraliseMetrics=true&free=vcpu:64,memoryGiB:256&v=${VERSION}`);
await page.locator("figure.chart svg").waitFor();
await page.getByText(/^Budget/).waitFor();
await page.screenshot({path: "docs/home.png"});
process.exit(); // with the server and the browser
