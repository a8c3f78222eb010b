// Shows the store's messages in a corner of the window.

import {createCloseButton} from "../dialog.js";
import {createButton, el} from "../dom.js";
import type {ScenarioStore} from "../state/store.js";

/** A narrower window has the rail above the page. */
const RAIL_FROM_PX = 1_100;
const ANSWER = "h1, .lead, .key-figures, .tier-table";

/** Creates the message box. It moves to the top of the window while it would cover the answer at the bottom. */
export function createToast(store: ScenarioStore): HTMLElement {
  const element = el("p", {class: "toast", role: "status"});
  const undo = Object.assign(
    createButton("Undo", () => store.undo()),
    {title: "Undo (Ctrl+Z)"}
  );
  const dismiss = createCloseButton("Dismiss", () => element.replaceChildren());

  function coversAnswer(): boolean {
    const {top, bottom} = element.getBoundingClientRect();
    return [...document.querySelectorAll(ANSWER)]
      .map((answer) => answer.getBoundingClientRect())
      .some((box) => box.top < bottom && box.bottom > top);
  }

  function place(): void {
    if (!element.hasChildNodes()) return;
    element.classList.remove("in-rail");
    element.classList.toggle("in-rail", innerWidth >= RAIL_FROM_PX && coversAnswer());
  }

  store.on("message", (text, canUndo, offer) => {
    const message = el("span", "", text, offer && [" ", createButton(offer.label, offer.accept, "text-link")]);
    if (text || element.hasChildNodes())
      element.replaceChildren(...(text ? [message, canUndo ? undo : "", dismiss] : []));
    place();
  });
  // The answer arrives after the message.
  new ResizeObserver(place).observe(document.body);
  addEventListener("scroll", place, {passive: true});
  return element;
}
