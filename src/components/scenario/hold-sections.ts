// Keeps the page still during a drag. A section can grow, but does not shrink until the slider is released, so a row or
// a line of text that comes and goes moves the content below it only once.

const SECTIONS = "#observablehq-main > :is(div, section, details), .title :is(h1, .lead)";

export function holdSectionsDuringDrag(slider: HTMLInputElement): void {
  const minHeights = new Map<HTMLElement, string>();
  const observer = new ResizeObserver((entries) => {
    for (const {target, borderBoxSize} of entries)
      (target as HTMLElement).style.minHeight = `${borderBoxSize[0]?.blockSize ?? 0}px`;
  });

  function hold(): void {
    if (minHeights.size) return;
    for (const section of document.querySelectorAll<HTMLElement>(SECTIONS)) {
      minHeights.set(section, section.style.minHeight);
      observer.observe(section);
    }
  }

  function release(): void {
    observer.disconnect();
    for (const [section, minHeight] of minHeights) section.style.minHeight = minHeight;
    minHeights.clear();
  }

  for (const type of ["pointerdown", "keydown"]) slider.addEventListener(type, hold);
  for (const type of ["pointerup", "pointercancel", "keyup", "blur"]) slider.addEventListener(type, release);
}
