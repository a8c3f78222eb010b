// Removes repeated elements from a page to speed up accessibility checks.

import type {Page} from "playwright-core";

/**
 * Keeps only two of any siblings with the same tags, classes and attributes. axe would take minutes to check them
 * all.
 */
export function pruneRepeatedElements(page: Page): Promise<void> {
  return page.evaluate(() => {
    const prune = (element: Element): string => {
      const kinds = new Map<string, number>();
      for (const child of [...element.children]) {
        const kind = prune(child);
        const count = (kinds.get(kind) ?? 0) + 1;
        kinds.set(kind, count);
        if (count > 2) child.remove();
      }
      const attributes = element.getAttributeNames().sort();
      return `${element.tagName} ${element.getAttribute("class")} ${attributes} (${[...kinds.keys()].sort()})`;
    };
    prune(document.body);
  });
}
