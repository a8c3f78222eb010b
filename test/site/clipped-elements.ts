// Finds content that overflows the viewport.

import type {Page} from "playwright-core";

/** Returns the elements that extend past the right edge of the viewport and are not in a scrollable container. */
export function findClippedElements(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const scrolls = (element: Element | null): boolean =>
      element !== null &&
      (["auto", "scroll"].includes(getComputedStyle(element).overflowX) || scrolls(element.parentElement));
    return [...document.querySelectorAll<HTMLElement>("#observablehq-main *, header *, footer *")]
      .filter(
        (element) => element.offsetParent && element.checkVisibility() && !element.closest(".visually-hidden, .skip")
      )
      .filter((element) => element.getBoundingClientRect().right > innerWidth + 1 && !scrolls(element))
      .map((element) => `${element.tagName} ${element.className} ${element.textContent?.slice(0, 30)}`);
  });
}
