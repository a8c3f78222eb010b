import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {downloadText, goTo, readHeadline, visit} from "./browser.js";
import {waitForCurrentResults, waitUntilStable} from "./rendering.js";

describe("the Limits page", () => {
  test("shows the capacity limit that is reached first, the date to expand and a monthly forecast", async () => {
    const query =
      "?clusters=300&machines=7500&growthPercent=20&start=2040-01-01&currency=EUR:0.92&vmManagerScope=management-cluster&sizedFor=today";
    const {page, problems} = await visit(`pages/limits${query}`);
    await waitUntilStable(page);

    // The fleet uses 7,500 of 12,500 VMs. The usable 10,000 VMs are 400 clusters, and 300 × 1.2^(19/12) is 400.4.
    expect(await readHeadline(page)).toMatch(
      /^First limit: .* (?:VMs per Prism Central.* 400 clusters in September 2041)/
    );
    expect(await page.locator("#prism-vms").textContent()).toMatch(/60%.*7,50010,00012,500.*400 clustersSep 2041/);

    const exported = csvParse((await downloadText(page, "Monthly forecast (CSV)")).slice(1));
    expect(exported.at(-1)).toMatchObject({date: "2043-01-01", clusters: "518", management_clusters: "2"});

    await goTo(page, "Orders");
    await waitForCurrentResults(page);
    // The second purchase period contains that month.
    expect(await page.locator("#purchases thead").first().textContent()).toMatch(/2041.*Order by Oct 2040/);

    expect(await page.getByRole("row", {name: /^Cost of the period/}).textContent()).toContain("€");
    expect(problems).toEqual([]);
  });
});

describe("the Workload cluster page", () => {
  test("describes the selected cluster profile and keeps the selection after a reload", async () => {
    const {page, problems} = await visit("pages/workload?classes=edge:2400:1:0:0,large:12:3:97:2&provider=metal3");
    expect(await readHeadline(page)).toMatch(/^A cluster with 100 nodes/);

    await page.getByLabel("Nodes", {exact: true}).fill("7");
    await page.keyboard.press("Enter");
    await expect.poll(() => readHeadline(page)).toMatch(/^A cluster with 7 nodes/);

    await page.getByRole("button", {name: "edge (1 node)"}).click();
    await expect.poll(() => readHeadline(page)).toMatch(/^A cluster with 1 node /);
    await page.reload();
    await page.getByRole("button", {name: "edge (1 node)", pressed: true}).waitFor();
    expect(problems).toEqual([]);
  });
});
