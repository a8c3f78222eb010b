// Finds the moment at which a page's first screen is current.

/** Runs in the page. It records the last change in the viewport, which includes results that have no placeholder. */
export function watchFirstScreen(): void {
  new MutationObserver((changes) => {
    const isInView = changes.some(({target}) => {
      const element = target instanceof Element ? target : target.parentElement;
      // The sliders' bars are calculated once the page is complete.
      if (element?.closest(".slider")) return false;

      const box = element?.getBoundingClientRect();
      return box !== undefined && box.height > 0 && box.top < innerHeight;
    });
    if (isInView) Object.assign(window, {firstScreenTime: performance.timeOrigin + performance.now()});
  }).observe(document, {subtree: true, childList: true, attributeFilter: ["aria-busy"]});
}
