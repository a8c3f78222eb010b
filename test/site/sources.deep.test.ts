import {expect, test} from "vitest";
import {visit} from "./browser.js";

test.each(["geonames", "azure-latency"])("the source %s links to its license", async (id) => {
  const {page} = await visit(`pages/measurements?clusters=20#${id}`);
  expect(await page.locator(`#${id} a`, {hasText: "CC BY 4.0"}).getAttribute("href")).toBe(
    "https://creativecommons.org/licenses/by/4.0/"
  );
});
