/** Tests the pages that the browser prerenders while the pointer rests on a menu link. */

import {readFileSync} from "node:fs";
import {beforeEach, expect, inject, test} from "vitest";
import {aptInstall} from "../../scripts/apt.js";
import {findBrowser} from "../../scripts/browser.js";
import {withTab} from "../../scripts/browser-tab.js";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";

const FLEET = `?clusters=60&basis=demand&v=${CURRENT_DEFAULTS_VERSION}`;
const isRendered = `document.querySelector("main.has-scenario[aria-busy=false]")`;
const isPrerendered = `document.prerendering && ${isRendered}`;
const wasPrerendered = `performance.getEntriesByType("navigation")[0].activationStart > 0`;
const readClusters = `document.querySelector(".slider input").value`;
const isOpen = (page: string) => `!document.prerendering && location.pathname.includes("${page}") && ${isRendered}`;
const typeClusters = (count: number) => `${readClusters} = ${count};
  document.querySelector(".slider input").dispatchEvent(new Event("change"));`;

beforeEach(({skip}) => {
  if (!findBrowser({isFull: true})) aptInstall("chromium");
  skip(!findBrowser({isFull: true}), "the headless shell cannot prerender");
}, 600_000);

test.each([
  ["query", FLEET],
  ["fragment", `${FLEET}&d.reason=${"growth".repeat(300)}`]
])("a hovered link opens a finished page, and never an earlier plan, with the plan in the %s", (_, query) =>
  withTab(inject("site") + query, async (findPage) => {
    const overview = await findPage(isRendered);
    await overview.hover(".site a[href*=bill]");
    await findPage(`${isPrerendered} && ${readClusters} === "60"`);

    await overview.evaluate(typeClusters(90));
    await findPage(`${isPrerendered} && ${readClusters} === "90"`);
    await overview.click();
    const bom = await findPage(isOpen("bill"));
    expect(await bom.evaluate(`[${wasPrerendered}, ${readClusters}]`)).toEqual([true, "90"]);
    await findPage(`${isOpen("bill")} && !document.querySelector("#nodes [aria-busy=true], .rail [aria-busy=true]")`);

    // This change leaves no time to prerender the page again.
    await bom.hover(".site a[href*=cost]");
    await findPage(isPrerendered);
    await bom.evaluate(`${typeClusters(120)} document.querySelector(".site a[href*=cost]").click()`);
    expect(await (await findPage(isOpen("cost"))).evaluate(readClusters)).toBe("120");
  })
);

test("a prerendered page writes no storage until it is opened", () =>
  withTab(`${inject("site")}pages/targets`, async (findPage) => {
    // Without a plan in its link, the health check plans for the stored snapshot, and saves that as the last plan.
    const files = [{name: "cluster.txt", text: readFileSync("test/fixtures/snapshots/eks-managed-pools.txt", "utf8")}];
    const first = await findPage(isRendered);
    await first.evaluate(`sessionStorage.setItem("headroom.measured", ${JSON.stringify(JSON.stringify(files))});
      document.querySelector(".site .more").open = true`);
    await first.hover(".site a[href*=verification]");

    const next = await findPage(`${isPrerendered} && location.search`);
    expect(await next.evaluate("({...localStorage})")).toEqual({});
    expect(await next.evaluate("({...sessionStorage})")).toEqual(await first.evaluate("({...sessionStorage})"));

    await first.click();
    await findPage(
      `${isOpen("verification")} && ${wasPrerendered} && localStorage.getItem("headroom.last:/headroom/")`
    );
  }));
