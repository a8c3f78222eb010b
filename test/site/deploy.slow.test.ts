import {describe, expect, test} from "vitest";
import {scenarioFields} from "../../src/lib/inputs/scenario/fields.js";
import {openDrawer, readHeadline, settingsInAddress, visit} from "./browser.js";
import {reload} from "./page-load.js";

describe("the Deploy page", () => {
  test("shows the rollout plan first and remembers checked steps after a reload", async () => {
    const {page, problems} = await visit("pages/configuration", {example: true});
    // The guide's action plan for the XL tier takes 12 weeks.
    expect(await readHeadline(page)).toContain("in 12 weeks");
    const sections = await page.locator("#observablehq-main h2:visible").allTextContents();
    expect(sections.slice(0, 3)).toEqual(["Rollout plan", "Scale test checklist", "Generated files"]);

    await page.locator(".phases input").first().check();
    await page.locator(".checklist summary").first().click();
    await page.locator(".checklist input").first().check();
    await reload(page);
    await expect.poll(() => page.locator(".step-list :checked").count()).toBe(2);

    await page.getByLabel("Sized for").selectOption("mc2");
    await expect.poll(() => new URL(page.url()).searchParams.get("c.for")).toBe("mc2");
    expect(problems).toEqual([]);
  });

  test("opens a running cluster with its changes, which copy as Markdown", async () => {
    const nodes = "controlPlanes:3,controlPlaneVcpu:8,controlPlaneGiB:32,workers:6,workerVcpu:8,workerGiB:32";
    const {page, problems} = await visit(`pages/configuration?clusters=300&ownNodes=${nodes}`);
    await page.getByRole("cell", {name: "6 × 8 vCPU, 32 GiB RAM"}).waitFor();
    const sections = await page.locator("#observablehq-main h2:visible").allTextContents();
    expect(sections.slice(0, 2)).toEqual(["Changes", "Scale test checklist"]);

    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.getByRole("button", {name: "Copy as Markdown"}).click();
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toContain("| 6 × 8 vCPU, 32 GiB RAM |");
    expect(problems).toEqual([]);
  });

  test("lets the user select files, download them as a ZIP and check a pasted manifest", async () => {
    const {page, problems} = await visit("pages/configuration?clusters=8&provider=vsphere&platform=cluster-api", {
      folded: false
    });
    await page.locator("#file-values-node-pools-yaml").waitFor();
    expect(await page.locator("#file-up-sh").count()).toBe(0);
    await page.getByLabel("Output", {exact: true}).selectOption("Full stack");
    await page.locator(".optional-files [value=scale-test]").check();
    await expect.poll(() => page.locator("#file-scale-test-create-clusters-sh").count()).toBe(1);
    const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", {name: /ZIP/}).click()]);
    expect(file.suggestedFilename()).toMatch(/[.]zip$/);

    await page.getByLabel("Manifest to check").fill("kube-apiserver --etcd-quorum-read=true");
    await page.getByRole("cell", {name: "--etcd-quorum-read", exact: true}).waitFor();
    expect(problems).toEqual([]);
  });

  test("keeps a link's newer versions, and generates files only for known ones", async () => {
    const {page, problems} = await visit(
      "pages/configuration?clusters=8&provider=aws&capiVersion=v1.40&providerVersion=v2.40&c.kubernetes=v1.60"
    );
    const download = page.getByRole("button", {name: /ZIP/});
    await page.getByText("configuration for Cluster API v1.40 and CAPA v2.40").first().waitFor();
    expect(await download.count()).toBe(0);

    await openDrawer(page, "Software");
    const capi = page.getByLabel("Cluster API version", {exact: true});
    expect(await capi.locator(":checked").textContent()).toBe("v1.40 (planned as v1.15)");
    await page.getByLabel(scenarioFields.provider.label, {exact: true}).selectOption("vsphere");
    await expect.poll(() => settingsInAddress(page)).toMatchObject({provider: "vsphere", capiVersion: "v1.40"});
    expect(settingsInAddress(page)).not.toHaveProperty("providerVersion");

    await capi.selectOption("v1.14");
    await page.getByText("The Kubernetes version must be one of").first().waitFor();
    await page.getByLabel("Kubernetes", {exact: true}).selectOption("v1.38");
    await download.waitFor();
    expect(problems).toEqual([]);
  });
});
