// Tells the map which row of the layout table the user is pointing at.

import type {Option} from "../../lib/analyses/designs/options/rows.js";

type Listener = (layout: Option | undefined) => void;

const listeners = new Set<Listener>();

/** Shows a layout on the page's maps, or the plan on screen if it is `undefined`. */
export function previewLayout(layout: Option | undefined): void {
  for (const listener of listeners) listener(layout);
}

export function onPreview(listener: Listener): void {
  listeners.add(listener);
}
