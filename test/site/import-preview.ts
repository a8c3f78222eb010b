// Provides the actions that the tests of the import preview share.

import type {Locator, Page} from "playwright-core";
import {expect} from "vitest";

export const getPreview = (page: Page): Locator => page.getByRole("dialog", {name: "Import preview"});

export const confirmImport = (page: Page, name = "Import"): Promise<void> =>
  getPreview(page).getByRole("button", {name, exact: true}).click();

/** Waits until a cluster list can be imported with the given totals. */
export const waitForTotals = (page: Page, totals: string): Promise<void> =>
  expect.poll(() => getPreview(page).getByRole("status").textContent()).toBe(totals);

/** Opens a text with File > Open file. */
export const openFile = (page: Page, name: string, text: string): Promise<void> =>
  page.getByLabel("Scenario file").setInputFiles({name, mimeType: "", buffer: Buffer.from(text)});

export const dropFile = (page: Page, name: string, text: string): Promise<void> =>
  page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}));
    },
    {name, text}
  );
