// Carries the text that the user wrote in the decision memo between the address and a file.

import {readQuery} from "./address.js";
import {setUrlParameter} from "./url-parameters.js";

export const DECISION_PARAMETER = "d.decision";
export const RATIONALE_PARAMETER = "d.reason";

const names = [DECISION_PARAMETER, RATIONALE_PARAMETER];
const listeners = new Map<string, (text: string) => void>();

/** Returns the memo's text as link parameters, or "" if the user wrote none. */
export function formatMemoText(): string {
  return String(new URLSearchParams([...new URLSearchParams(readQuery())].filter(([name]) => names.includes(name))));
}

/** Replaces the memo's text with that of a file's parameters, if they have any. */
export function loadMemoText(query: string): void {
  const parameters = new URLSearchParams(query);
  if (!names.some((name) => parameters.has(name))) return;

  for (const name of names) {
    const text = parameters.get(name) ?? "";
    setUrlParameter(name, text);
    listeners.get(name)?.(text);
  }
}

/** Sets the function that displays a parameter's text when a file replaces it. */
export function onMemoTextLoad(name: string, show: (text: string) => void): void {
  listeners.set(name, show);
}
