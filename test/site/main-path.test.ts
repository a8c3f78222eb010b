import {describe, expect, test} from "vitest";
import {totalsInFile, totalsOnScreen} from "./bom-totals.js";
import {dragSlider, exportBom, goTo, visit} from "./browser.js";
import {waitForCurrentResults} from "./rendering.js";

describe("the main path", () => {
  test("dragging a slider changes the BOM, and the CSV matches the screen", async () => {
    const {page, problems} = await visit("?clusters=100");
    await goTo(page, "BOM");
    await waitForCurrentResults(page);
    const readVcpu = async () => (await totalsOnScreen(page))[1] ?? Number.NaN;
    const before = await readVcpu();

    await dragSlider(page.getByRole("slider").first(), 0.75);
    await expect.poll(readVcpu).toBeGreaterThan(before);
    await waitForCurrentResults(page);

    expect(totalsInFile(await exportBom(page))).toEqual(await totalsOnScreen(page));
    expect(problems).toEqual([]);
  });
});
