// Builds every dialog of the site: a title, a close button, the content and optional buttons at the bottom.

import {createButton, type ElementChild, el} from "./dom.js";

interface DialogOptions {
  /** The class that styles the content, and can set the dialog's `--width`. */
  readonly className?: string;
  /** The buttons that stay in view while the content scrolls. */
  readonly actions?: ElementChild;
  /** The accessible name, if it is not the title. */
  readonly name?: string;
}

let count = 0;

/** Creates a closed dialog. */
export function createDialog(
  title: ElementChild,
  content: ElementChild,
  {className, actions, name}: DialogOptions = {}
): HTMLDialogElement {
  const heading = el("h2", {id: `dialog-title-${++count}`, tabindex: "-1"}, title);
  const dialog: HTMLDialogElement = el(
    "dialog",
    {class: className, "aria-label": name, "aria-labelledby": !name && heading.id},
    el(
      "header",
      "",
      heading,
      createCloseButton("Close", () => dialog.close())
    ),
    content,
    actions && el("div", "dialog-actions", actions)
  );
  return dialog;
}

/** Opens a dialog above the page, and takes it out of the document when it closes. */
export function showDialog(dialog: HTMLDialogElement): void {
  dialog.onclose = () => dialog.open || dialog.remove();
  document.querySelector("main")?.append(dialog);
  dialog.showModal();
}

/** Creates the × button of a dialog, a panel or a message. */
export const createCloseButton = (name: string, close: () => void): HTMLButtonElement =>
  Object.assign(createButton("×", close, "quiet close"), {ariaLabel: name});
