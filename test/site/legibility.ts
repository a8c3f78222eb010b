// Finds text that a room cannot read: text that is too small, cut off, or still has template syntax.

import type {Page} from "playwright-core";

const MIN_FONT_PX = 13;

/** Returns each visible text that is drawn smaller than 13 px. The text of a chart counts at its scaled size. */
export function findSmallText(page: Page): Promise<string[]> {
  return page.evaluate((minimum) => {
    const found = new Set<string>();
    for (const element of document.body.querySelectorAll("*")) {
      const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim());
      const isControl = element.matches("select, textarea, input[type=text]");
      if (!(hasText || isControl) || !element.checkVisibility() || element.closest(".visually-hidden, desc, title"))
        continue;

      const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
      const size =
        Number.parseFloat(getComputedStyle(element).fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : 1);
      // A chart's width is rounded to whole pixels, which scales it slightly.
      if (size < minimum - 0.1) found.add(`${size.toFixed(1)} px: ${element.textContent?.trim().slice(0, 30)}`);
    }
    return [...found];
  }, MIN_FONT_PX);
}

/** Returns the cells and key figures whose content is wider than they are. An ellipsis with a tooltip is allowed. */
export function findClippedCells(page: Page): Promise<string[]> {
  return page.locator("th, td, .key-figures > div, .slider-note").evaluateAll((cells) =>
    cells
      .filter((cell) => cell.checkVisibility() && !cell.closest(".visually-hidden"))
      .filter((cell) => cell.scrollWidth > cell.clientWidth + 1)
      .filter((cell) => !(cell.hasAttribute("title") && getComputedStyle(cell).textOverflow === "ellipsis"))
      .map((cell) => `${cell.scrollWidth - cell.clientWidth} px: ${cell.textContent?.slice(0, 40)}`)
  );
}

/** Returns the texts that have a placeholder, a bracket or an alternative of a message template. Code is exempt, and so are the corrections, which quote code. */
export function findTemplateSyntax(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const found: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const {data, parentElement} = walker.currentNode as Text;
      const isCode = parentElement?.closest("code, pre, textarea, script, style, .formula, #corrections");
      if (!isCode && /[{}[\]]|\S\||\|\S/.test(data)) found.push(data.trim().slice(0, 200));
    }
    return found;
  });
}
