// Stores page-specific parameters in the URL, next to the scenario's parameters.

import {readQuery, replaceQuery} from "./address.js";

type Input = HTMLElement & {value: unknown};

let prepareUrl = (): unknown => undefined;

/**
 * Sets the callback to run before a page option, such as a filter, is written to the URL. It replaces any earlier
 * callback. The input bar uses it to save the scenario to a URL that has no query yet.
 */
export function onBeforeUrlChange(prepare: () => unknown): void {
  prepareUrl = prepare;
}

/** Removes the URL parameters that start with `prefix`, such as "w.", and adds `parameters`, such as "w.nodes=500". */
export function replaceUrlParameters(prefix: string, parameters: string): void {
  if (parameters) prepareUrl();
  const others = readQuery()
    .slice(1)
    .split("&")
    .filter((parameter) => parameter && !parameter.startsWith(prefix));
  const query = [...others, parameters].filter(Boolean).join("&");
  replaceQuery(query && `?${query}`);
}

/** Sets one URL parameter, or removes it if the value is empty. */
export function setUrlParameter(name: string, value: string): void {
  replaceUrlParameters(`${name}=`, value && `${name}=${encodeURIComponent(value)}`);
}

/**
 * Initializes an input from a URL parameter and writes its changes back. Pages that use the same name share the value.
 * The name must start with a letter and a dot, such as "b.rate", so that it cannot clash with a scenario field. The
 * prefixes `c.`, `d.`, `g.`, `p.`, `s.`, `u.` and `w.` are already in use.
 */
export function syncInputWithUrl<Control extends Input>(name: string, input: Control): Control {
  const initial = input.value;
  const urlValue = new URLSearchParams(readQuery()).get(name);
  if (urlValue !== null) input.value = parseLikeInitialValue(urlValue, initial);

  // Observable Inputs labels only the number box, not the slider next to it.
  for (const range of input.querySelectorAll("[type=range]"))
    range.ariaLabel = input.querySelector("label")?.textContent ?? name;

  input.addEventListener("change", () => setUrlParameter(name, input.value === initial ? "" : String(input.value)));
  return input;
}

function parseLikeInitialValue(text: string, initial: unknown): unknown {
  if (typeof initial === "number") return Number(text);
  return typeof initial === "boolean" ? text === "true" : text;
}
