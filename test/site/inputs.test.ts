import {expect, test} from "vitest";
import {goTo, headlineOf, visit} from "./browser.js";

const parameter = (address: string, name: string) => new URL(address).searchParams.get(name);

test("a layout that is chosen is the plan, on every page from then on", async () => {
  const {page, problems} = await visit(
    "pages/layouts?clusters=140&provider=aws&basis=demand&regions=us-east-1,eu-west-1"
  );
  await page.getByRole("button", {name: "Choose: One in each region"}).click();
  await expect.poll(() => page.locator(".layouts th.chosen").textContent()).toContain("One in each region");
  await expect.poll(() => parameter(page.url(), "layout")).toBe("regional");
  await goTo(page, "Bill");
  await expect.poll(() => headlineOf(page)).toMatch(/2 management clusters/);
  expect(problems).toEqual([]);
});

test("one workload cluster is as large as it is set, and the address keeps it", async () => {
  const {page, problems} = await visit("pages/workload?clusters=140&basis=demand");
  await page.getByLabel("Nodes", {exact: true}).fill("500");
  await page.keyboard.press("Tab");
  await expect.poll(() => headlineOf(page)).toMatch(/^A cluster of 500 nodes/);
  expect([parameter(page.url(), "w.nodes"), parameter(page.url(), "clusters")]).toEqual(["500", "140"]);
  await page.getByLabel("Nodes", {exact: true}).fill("many");
  await page.keyboard.press("Tab");
  await expect.poll(() => page.locator("#cluster .message").first().textContent()).toMatch(/^Nodes must be/);
  expect(await headlineOf(page)).toMatch(/^A cluster of 500 nodes/);
  expect(problems).toEqual([]);
});

test("the configuration is a short list of files, and more of them where somebody wants it", async () => {
  const {page, problems} = await visit(
    "pages/configuration?clusters=8&provider=vsphere&platform=cluster-api&basis=demand"
  );
  await expect.poll(() => headlineOf(page)).toMatch(/^1?\d files and three steps/);
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", {name: /^Download the \d+ files/}).click()
  ]);
  expect(file.suggestedFilename()).toMatch(/[.]zip$/);
  await page.getByLabel("a test that makes all clusters").check();
  await expect.poll(() => page.locator("#file-scale-test-create-clusters-sh").count()).toBe(1);
  await page.getByPlaceholder("Paste a manifest").fill("kube-apiserver --etcd-quorum-read=true");
  await expect.poll(() => page.locator("td", {hasText: "--etcd-quorum-read"}).count()).toBeGreaterThan(0);
  expect(problems).toEqual([]);
});
