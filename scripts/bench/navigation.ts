// Measures the time from a click on a menu link until the next page's headline, with and without prerendering.

import {setTimeout as sleep} from "node:timers/promises";
import {serveSite} from "../browser.js";
import {withTab} from "../browser-tab.js";
import {type BenchmarkResult, getMedian, measureAlternately} from "./measurement.js";
import {copySite, formatLink, pageScript, type Site} from "./page.js";
import {xlOnNkp} from "./xl.js";

const PRESS_MS = 80;
const tour = ["bill", "cost", "layouts"];
const cases = [
  {name: "hovered for 300 ms", hoverMs: 300, maxRatio: 1},
  {name: "not hovered", hoverMs: 0, maxRatio: 1}
];

/** Gives each page `headlineMs`, the time since the click that opened it. */
const probe = `<script>${pageScript}
  addEventListener("pointerup", () => sessionStorage.setItem("click", Date.now()), true);
  new Promise((resolve) => document.prerendering ? document.addEventListener("prerenderingchange", resolve) : resolve())
    .then(() => paintedWhen(() => document.querySelector("main.has-scenario[aria-busy=false]")))
    .then(() => (window.headlineMs = Date.now() - sessionStorage.getItem("click")));
</script>`;

export async function* benchmarkNavigation(sites: readonly Site[], rounds: number): AsyncIterable<BenchmarkResult> {
  const links: string[] = [];
  for (const site of sites) {
    // The probe precedes the page's security policy, which therefore does not apply to it.
    const directory = copySite(site, ".html", (html) => html.replace('<meta charset="utf-8">', (tag) => tag + probe));
    const address = await serveSite(directory, {maxAge: 3_600, immutable: true});
    links.push(formatLink({...site, address}, "", xlOnNkp));
  }

  for (const {name, hoverMs, maxRatio} of cases) {
    const times = await measureAlternately(links, rounds, (link) => timeTour(link, hoverMs));
    yield {
      name: `Menu link until the headline, ${name}`,
      unit: "ms",
      maxRatio,
      values: times.map((ofSite) => getMedian(ofSite.flat()))
    };
  }
}

function timeTour(link: string, hoverMs: number): Promise<number[]> {
  return withTab(link, async (findPage) => {
    const times: number[] = [];
    let page = await findPage("window.headlineMs");
    for (const name of tour) {
      await page.evaluate("whenIdle()");
      await page.hover(`.site a[href*="${name}.html"]`);
      await sleep(hoverMs);
      await page.click(PRESS_MS);
      page = await findPage(`location.pathname.endsWith("${name}.html") && window.headlineMs`);
      times.push(await page.evaluate("headlineMs"));
    }
    return times;
  });
}
