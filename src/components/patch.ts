/**
 * Updates elements in place to match newly built ones. The browser then restyles and lays out only what changed, which costs
 * much less than replacing a table or a diagram on every frame of a drag.
 *
 * It copies attributes, text and `onclick`. Use it only for trees that have no other listeners or state.
 */

/** Makes the children of `parent` equal to `next`. It reuses existing nodes where it can, and takes the rest from `next`. */
export function patchChildren(parent: Element, next: readonly Node[]): void {
  let current = parent.firstChild;
  for (const node of next) {
    const following = current?.nextSibling ?? null;
    if (!current) parent.append(node);
    else if (canReuse(current, node)) patchNode(current, node);
    else current.replaceWith(node);
    current = following;
  }

  while (current) {
    const following = current.nextSibling;
    current.remove();
    current = following;
  }
}

/** A button may have the focus, so it never turns into a button with another purpose. */
function canReuse(current: Node, next: Node): boolean {
  if (current.nodeName !== next.nodeName) return false;
  return current.nodeName !== "BUTTON" || controlName(current as HTMLElement) === controlName(next as HTMLElement);
}

/** Returns the name that identifies a control across renders. */
export function controlName(control: HTMLElement): string | null {
  return control.id || control.getAttribute("data-explain") || control.ariaLabel || control.textContent;
}

function patchNode(current: Node, next: Node): void {
  if (current instanceof HTMLElement && next instanceof HTMLElement) {
    patchAttributes(current, next);
    if (current.onclick !== next.onclick) current.onclick = next.onclick;
    patchChildren(current, childrenOf(next));
  } else if (current.nodeValue !== next.nodeValue) current.nodeValue = next.nodeValue;
}

/** Keeps `tabindex`, which `scrolling()` sets after layout. */
function patchAttributes(current: Element, next: Element): void {
  for (const name of current.getAttributeNames())
    if (name !== "tabindex" && !next.hasAttribute(name)) current.removeAttribute(name);

  for (const name of next.getAttributeNames()) {
    const value = next.getAttribute(name) ?? "";
    if (current.getAttribute(name) !== value) current.setAttribute(name, value);
  }
}

/** Walks the siblings, which is several times faster than iterating over `childNodes`. */
function childrenOf(parent: Node): Node[] {
  const children = [];
  for (let child = parent.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}
