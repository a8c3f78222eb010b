type Input = HTMLElement & {value: unknown};

let prepareAddress = (): unknown => undefined;

/** Sets what runs before a page parameter is written, so that an address without a query first gets its scenario. */
export function beforeAddressChange(prepare: () => unknown): void {
  prepareAddress = prepare;
}

/** Puts parameters of a page into the address, in place of those that begin so: `setParameters("w.", "w.nodes=500")`. */
export function setParameters(beginning: string, parameters: string): void {
  if (parameters) prepareAddress();
  const others = location.search
    .slice(1)
    .split("&")
    .filter((part) => part && !part.startsWith(beginning));
  const query = [...others, parameters].filter(Boolean).join("&");
  history.replaceState(null, "", `${location.pathname}${query && `?${query}`}${location.hash}`);
}

/** Puts one parameter there, or takes it out where it is empty. */
export function setParameter(name: string, value: string): void {
  setParameters(`${name}=`, value && `${name}=${encodeURIComponent(value)}`);
}

/**
 * Keeps what a page's own input is set to in the address: `view(kept("b.rate", Inputs.range(…)))`. The name begins with a letter
 * and a dot, as no field of the scenario does (`c.`, `d.`, `g.`, `p.`, `u.` and `w.` are taken); pages with the same name share what is set.
 */
export function syncWithUrl<Kept extends Input>(name: string, input: Kept): Kept {
  const initial = input.value;
  const given = new URLSearchParams(location.search).get(name);
  if (given !== null) input.value = typed(given, initial);
  for (const range of input.querySelectorAll("[type=range]"))
    range.ariaLabel = input.querySelector("label")?.textContent ?? name; // Inputs names the box beside it alone
  input.addEventListener("change", () => setParameter(name, input.value === initial ? "" : String(input.value)));
  return input;
}

function typed(text: string, initial: unknown): unknown {
  if (typeof initial === "number") return Number(text);
  return typeof initial === "boolean" ? text === "true" : text;
}
