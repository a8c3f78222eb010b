// Gives a details element the behavior of a dropdown menu.

/** Closes an open menu when the user presses Escape, or clicks or tabs to something outside it. */
export function closeMenuOnDismiss(menu: HTMLDetailsElement): void {
  const close = (event: Event) => {
    const isEscape = event instanceof KeyboardEvent && event.key === "Escape";
    if (isEscape) menu.querySelector("summary")?.focus();
    if (isEscape || !event.composedPath().includes(menu)) menu.open = false;
  };
  menu.addEventListener("toggle", () => {
    for (const type of ["pointerdown", "keyup"])
      if (menu.open) addEventListener(type, close);
      else removeEventListener(type, close);
  });
}
