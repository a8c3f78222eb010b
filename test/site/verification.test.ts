import {expect, test} from "vitest";
import {concurrentJob, fioFile, fioJob} from "../lib/verify/fio-results.js";
import {lines, written} from "../own-cluster.js";
import {headlineOf, visit} from "./browser.js";
import {open} from "./settled.js";

test("a running cluster is judged from its file, and every other page then plans for it", async () => {
  const {page, problems} = await visit("pages/verification");
  const drop = (name: string, text: string) =>
    page.locator("#own-files").setInputFiles({name, mimeType: "text/plain", buffer: Buffer.from(text)});
  const tops = await Promise.all(
    ["h1", "#cluster", ".drop"].map(async (part) => (await page.locator(part).boundingBox())?.y ?? 0)
  );
  expect(tops).toEqual(tops.toSorted((a, b) => a - b));
  expect(await page.locator(".scenario").isVisible()).toBe(false);
  await drop("headroom-cluster.txt", written(lines));
  await page.locator(".scenario").waitFor();
  await expect.poll(() => headlineOf(page)).toMatch(/^Your 7 nodes are (big enough|too small)/);
  expect(await page.locator(".steps pre").allTextContents()).toContainEqual(
    expect.stringContaining("--quota-backend-bytes=8589934592")
  );
  await expect.poll(() => new URL(page.url()).searchParams.get("clusters")).toBe("140");
  expect(new URL(page.url()).searchParams.get("measured")).toContain("etcdDbMB");
  const healthy = lines.map((line) => line.replace("2147483648", "8589934592").replace("1.5e+09", "3e+08"));
  await drop("headroom-cluster.txt", written(healthy));
  await expect.poll(() => page.locator(".steps").textContent()).not.toContain("etcd's database takes");
  await drop("fio.json", fioFile(fioJob({iops: 90, sync: {50: 4, 99: 31}}), concurrentJob));
  await expect.poll(() => page.locator("td", {hasText: "31 ms"}).count()).toBe(1);
  await drop("notes.txt", "nothing of use");
  await expect.poll(() => page.locator(".drop [role=status]").textContent()).toMatch(/notes.txt is not JSON/);
  expect(await headlineOf(page)).toMatch(/^Your 7 nodes/);
  await drop("headroom-cluster.txt", written(healthy.filter((line) => !/^(database|api-server)/.test(line))));
  await expect.poll(() => new URL(page.url()).searchParams.has("measured")).toBe(false); // of the file before
  await open(page, page.url().replace(/[?].*/, "")); // as from the first page, opened afresh
  await expect.poll(() => new URL(page.url()).searchParams.get("clusters")).toBe("140");
  await page.getByRole("textbox", {name: "Workload clusters"}).fill("900");
  await page.keyboard.press("Enter");
  await expect.poll(() => page.locator(".steps li").first().textContent()).toMatch(/^(Add|Enlarge)/);
  await page.getByRole("button", {name: "Plan for this cluster"}).click();
  await expect.poll(() => new URL(page.url()).searchParams.get("clusters")).toBe("140");
  expect(problems).toEqual([]);
});

test("My cluster, Limits and the first page say for how many clusters the same things are enough", async () => {
  const {page, problems} = await visit("pages/verification");
  const file = {name: "headroom-cluster.txt", mimeType: "text/plain", buffer: Buffer.from(written(lines))};
  await page.locator("#own-files").setInputFiles(file);
  await expect.poll(() => page.url()).toContain("ownNodes");
  const enough = async () => {
    await page.locator(".runs-out").waitFor();
    return (await page.locator(".runs-out tbody b").allTextContents()).slice(0, 4);
  };
  const [mine, address] = [await enough(), await page.evaluate(() => location.href)];
  expect(mine).toContain(`${/they carry (?:up to )?(\d+)/.exec(await headlineOf(page))?.[1]} clusters`);
  for (const path of ["pages/limits", ""]) {
    await open(page, address.replace("pages/verification", path));
    expect(await enough(), path).toEqual(mine);
  }
  expect(problems).toEqual([]);
});
