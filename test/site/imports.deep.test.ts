/** Imports lists and quotes in the layouts that people use. */

import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {openDrawer, openFleetTable, settingsInAddress, visit} from "./browser.js";
import {confirmImport as confirm, getPreview as preview, waitForTotals} from "./import-preview.js";

const inAddress = (page: Page) => expect.poll(() => settingsInAddress(page));

const choose = (page: Page, label: string, file: string) =>
  page.getByLabel(`${label} file`).first().setInputFiles(`test/fixtures/lists/${file}`);

test("a quote gives its server's price and size", async () => {
  const {page, problems} = await visit("pages/cost?clusters=140&hosts=new", {folded: false});
  for (const [file, usd, cores, memoryGiB, diskTB] of [
    ["quote-whole-dollars.csv", 9_920, 32, 512, 15.36],
    ["quote-options.csv", 17_150, 32, 384, 7.68],
    ["quote-street-price.csv", 12_400, 32, 256, 7.68],
    ["quote-m2-boot.xlsx", (47_400 + 2_700) / 3, 48, 512, 15.2] // Three servers and their support.
  ] as const) {
    await choose(page, "Price book", file);
    await confirm(page, "Use this server");
    await expect
      .poll(() => settingsInAddress(page).prices?.replaceAll("onprem/", "").split(",").sort())
      .toEqual([`cores:${cores}`, `disk-tb:${diskTB}`, `memory-gib:${memoryGiB}`, `server-usd:${usd}`]);
  }
  expect(problems).toEqual([]);
});

test("a host list gives its memory usage, and reports an ignored disk column", async () => {
  const {page, problems} = await visit("pages/orders?clusters=60");
  await choose(page, "Existing hosts", "hosts-free-ram.md");
  const note = await preview(page).getByText('Ignored the column "Storage"').textContent();
  expect(note).not.toContain("--columns");
  await confirm(page);
  await inAddress(page).toHaveProperty("ownHosts", "hosts:3,cores:32,memoryGiB:512,usedPercent:94.9");

  await choose(page, "Existing hosts", "hosts-live-optics.xlsx");
  await confirm(page);
  await inAddress(page).toHaveProperty("ownHosts", "hosts:3,cores:32,memoryGiB:512,usedPercent:95,cpuPercent:55");

  await choose(page, "Existing hosts", "rvtools-db-names.csv");
  await confirm(page);
  await inAddress(page).toHaveProperty("ownHosts", "hosts:3,cores:32,memoryGiB:512,usedPercent:94,cpuPercent:45");

  await choose(page, "Existing hosts", "proxmox-resources.txt");
  await confirm(page);
  await inAddress(page).toHaveProperty("ownHosts", "hosts:3,cores:32,memoryGiB:252,usedPercent:50,cpuPercent:17.4");

  await choose(page, "Existing hosts", "hypervisor-list-long.txt");
  await preview(page).getByText("--os-compute-api-version 2.87").waitFor();
  expect(problems).toEqual([]);
});

test("VM sizes keep their prices, and every name in a cell is a cluster", async () => {
  const {page, problems} = await visit("?clusters=60&provider=openstack");
  await openDrawer(page, "Fleet", "Management nodes");
  await choose(page, "VM sizes", "sizes-with-prices.csv");
  await confirm(page);
  await inAddress(page).toHaveProperty("vmSizes", "std-4=4x16@110,std-8=8x32@219,std-16=16x64@438");

  await choose(page, "VM sizes", "flavors-wrapped.txt");
  await confirm(page);
  await inAddress(page).toHaveProperty("vmSizes", "SCS-2V-8=2x8,SCS-4V-16=4x16,SCS-8V-32=8x32,SCS-16V-64=16x64");

  await openFleetTable(page);
  await choose(page, "Cluster profiles", "clusters-two-per-row.csv");
  await waitForTotals(page, "5 clusters and 45 machines");
  expect(problems).toEqual([]);
});

test("Kubernetes objects give their machines, provider and region", async () => {
  const {page, problems} = await visit(
    "?clusters=60&provider=aws&workersIn=managed-pools&controlPlaneMachines=0&managedControlPlane=true"
  );
  await openFleetTable(page);
  for (const [file, totals, provider] of [
    ["nkpclusters.yaml", "2 clusters and 20 machines", "nutanix"],
    ["rancher-clusters.yaml", "2 clusters and 9 machines", "vsphere"],
    ["rancher-capi.json", "2 clusters and 9 machines", "vsphere"],
    ["talos-tables.txt", "2 clusters and 12 machines", "vsphere"],
    ["default-namespace.yaml", "1 cluster and 6 machines", "vsphere"],
    ["aws-clusters.yaml", "2 clusters and 20 machines", "aws"]
  ] as const) {
    await choose(page, "Cluster profiles", file);
    await waitForTotals(page, totals);
    await confirm(page);
    await expect.poll(() => settingsInAddress(page).provider ?? "nutanix").toBe(provider);
  }
  expect(settingsInAddress(page).regions).toMatch(/^eu-central-1/);
  expect(settingsInAddress(page)).not.toHaveProperty("workersIn");

  await page.getByLabel("GitOps folder").first().setInputFiles("test/fixtures/lists/gitops");
  await confirm(page);
  await inAddress(page).toHaveProperty("classes", "data:1:3:8:1,shop:1:3:4:1");

  await choose(page, "Cluster profiles", "clusterctl-describe.txt");
  await preview(page).getByText("kubectl get clusters.cluster.x-k8s.io").waitFor();
  expect(problems).toEqual([]);
});

test("a new plan takes the control plane type and a class's provider from a folder", async () => {
  for (const [folder, note, settings] of [
    [
      "hosted-fleet",
      "Used the list's control plane type: HyperShift.",
      {provider: "aws", hostedControlPlanes: "hypershift"}
    ],
    ["class-fleet", "Used the list's regions: swedencentral.", {provider: "azure", regions: "swedencentral"}]
  ] as const) {
    const {page, problems} = await visit("", {example: true});
    await page.getByRole("button", {name: "Plan your fleet", exact: true}).click();
    const wizard = page.getByRole("dialog", {name: "Plan your fleet"});
    await wizard.getByLabel("GitOps folder").setInputFiles(`test/fixtures/repositories/${folder}`);
    await preview(page).getByText(note).waitFor();
    await confirm(page);
    await wizard.getByRole("button", {name: "Show my plan"}).click();
    await inAddress(page).toMatchObject(settings);
    expect(problems).toEqual([]);
  }
});

test("the preview of a folder with overlays opens with what it left out", async () => {
  const {page} = await visit("", {example: true});
  await page.getByRole("button", {name: "Plan your fleet", exact: true}).click();
  const wizard = page.getByRole("dialog", {name: "Plan your fleet"});
  await wizard.getByLabel("GitOps folder").setInputFiles("test/fixtures/repositories/catalog");
  expect(await preview(page).locator("p").first().textContent()).toMatch(/^The import left out part of the fleet/);
  expect(await preview(page).locator("pre").textContent()).toContain("catalog/live/*/kustomization.yaml");
});

describe("milestones", () => {
  const visitOrders = () => visit("pages/orders?clusters=60&mode=milestones&milestones=2029-01:99:999");

  test("are read by quarter and across the page", async () => {
    const {page, problems} = await visitOrders();
    await choose(page, "Milestones", "milestones-quarter.csv");
    await confirm(page);
    await inAddress(page).toHaveProperty("milestones", "2027-01:80:,2027-07:140:,2028-01:260:,2028-07:400:");

    await choose(page, "Milestones", "milestones-across.csv");
    await confirm(page);
    await inAddress(page).toHaveProperty("milestones", "2027-01:80:1200,2028-01:200:3200,2029-01:450:7000");
    expect(problems).toEqual([]);
  });

  test("can be pasted, and mapped if a heading is unknown", async () => {
    const {page, problems} = await visitOrders();
    const paste = (text: string) =>
      page.getByRole("textbox", {name: "Milestone 1: Date"}).evaluate((input, pasted) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", pasted);
        input.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}));
      }, text);

    await paste("2027-06\t80\t900");
    await inAddress(page).toHaveProperty("milestones", "2027-06:80:900");

    await paste("Month\tSites\n2027-09\t120");
    await preview(page).getByText('Try importing "Sites" as Total clusters').waitFor();
    await page.getByRole("combobox", {name: "Import Sites as"}).selectOption("Total clusters");
    await confirm(page);
    await inAddress(page).toHaveProperty("milestones", "2027-09:120:");
    expect(problems).toEqual([]);
  });
});
