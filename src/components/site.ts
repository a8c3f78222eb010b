/** What every page has: links that take the scenario along, the search, and sections that open for their address. */

import {insertNonBreakingCharacters} from "../lib/text/unbroken.js";
import {controlName} from "./patch.js";

const SETTLING_MS = 10_000;

/** Links to other pages carry the query of this one, unless they have their own. */
function carry({target}: Event): void {
  const link = target instanceof Element && target.closest<HTMLAnchorElement>("a[href]");
  if (!link || link.origin !== location.origin || link.download || link.getAttribute("href")?.startsWith("#")) return;
  if (!link.search || link.dataset.carried) link.search = location.search;
  link.dataset.carried = "yes";
}

for (const event of ["pointerdown", "focusin", "click"]) document.addEventListener(event, carry, {capture: true});

async function search(): Promise<void> {
  const {openSearch} = await import("./search.js");
  openSearch();
}

document.querySelector(".site .search")?.addEventListener("click", search);
addEventListener("keydown", (event) => {
  const isTyping = event.target instanceof Element && event.target.closest("input, textarea, select, dialog");
  if (event.key !== "/" || isTyping || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  search();
});

/**
 * Opens the sections around the element that the address names, or shows the row of a long table, and goes there. "#limits:etcd-db"
 * is that row where the plan has it, and else its section.
 */
async function goToHash(): Promise<void> {
  const [section = "", id = section] = decodeURIComponent(location.hash.slice(1)).split(":");
  const {standInFor} = await import("./moved.js");
  const target = document.getElementById(id) ?? document.getElementById(standInFor(section) || section);
  if (target) target.hidden = false;
  for (let at: Element | null = target; at; at = at.parentElement) if (at instanceof HTMLDetailsElement) at.open = true;
  target?.scrollIntoView();
}

addEventListener("hashchange", goToHash);
if (location.hash) {
  import("./moved.js").then(({followSection}) => followSection());
  const observer = new MutationObserver(goToHash); // the page fills after it is there
  observer.observe(document.body, {childList: true, subtree: true});
  const stop = () => observer.disconnect();
  for (const event of ["wheel", "keydown", "pointerdown"]) addEventListener(event, stop, {once: true});
  setTimeout(stop, SETTLING_MS);
}

/** A page is busy until its heading has the answer, in which no line ends inside a date or at the hyphen of a region. */
const heading = document.querySelector("h1") ?? document.createElement("h1");
function followHeading(): void {
  heading.closest("main")?.setAttribute("aria-busy", String(Boolean(heading.querySelector("observablehq-loading"))));
  const texts = document.createTreeWalker(heading, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode())
    text.nodeValue = insertNonBreakingCharacters(text.nodeValue ?? "");
}
followHeading();
new MutationObserver(followHeading).observe(heading, {childList: true, subtree: true});

/** What has the focus keeps it where a cell puts a new element in its place: a box, a button or a number of the same name. */
let focused: HTMLElement | undefined;
document.addEventListener("focusin", ({target}) => {
  focused = target instanceof HTMLElement ? target : undefined;
});
new MutationObserver(() => {
  if (!focused || focused.isConnected || document.activeElement !== document.body) return;
  const {tagName} = focused;
  const name = controlName(focused);
  const next = [...document.querySelectorAll<HTMLElement>(`#observablehq-main ${tagName}`)].find(
    (one) => controlName(one) === name
  );
  next?.focus({preventScroll: true});
}).observe(document.body, {childList: true, subtree: true});

/** Says once that tables did not come, and tries again when it is asked to or when the connection is back. */
const again = () => location.reload();
new MutationObserver(() => {
  const errors = [...document.querySelectorAll(".observablehq--error")];
  if (document.querySelector(".unloaded") || !errors.some((error) => /load|fetch/i.test(error.textContent ?? "")))
    return;
  const message = document.createElement("p");
  message.className = "unloaded notice";
  message.setAttribute("role", "alert");
  const button = document.createElement("button");
  button.append("Try again");
  button.addEventListener("click", again);
  message.append("The data for this page could not be loaded. Your settings are preserved in the URL. ", button);
  document.getElementById("observablehq-main")?.prepend(message);
  addEventListener("online", again);
}).observe(document.body, {childList: true, subtree: true});
