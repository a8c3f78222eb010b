// Shows one message when data or code cannot be downloaded. It has no imports, so it works if the model fails to load.

/** Browsers have no error type for a failed download, so this matches their messages, Framework's and the site's. */
const LOAD_FAILURE =
  /failed to fetch|networkerror|\bload failed|dynamically imported module|importing a module script|unable to load file|could not (be )?load/i;

export const isLoadFailure = (error: unknown): boolean => LOAD_FAILURE.test(String(error));

const PAGE_MESSAGE = "The data for this page could not be loaded. Your settings are preserved in the URL.";
const ACTION_MESSAGE =
  "This feature could not be loaded. Check your connection, or reload the page if the site was updated.";

let blockedMessage = "";
let resultsMessage = "";
let hasFailedAction = false;
let banner: HTMLElement | undefined;

/**
 * Tells the user that the results are out of date, if `error` is a failed download. Returns false for any other error,
 * which the caller must handle.
 */
export function reportLoadFailure(error: unknown, subject?: string): boolean {
  if (!isLoadFailure(error)) return false;

  // One failed download can be reported several times, in any order. The report that names it wins.
  if (subject || !resultsMessage)
    resultsMessage = `${subject ?? "Some results"} could not be loaded, so this page is out of date. Headroom will retry on your next change.`;
  updateBanner();
  return true;
}

/** Offers to reload the page, if `error` means that the code for a click could not be downloaded. Returns whether it does. */
export function reportActionFailure(error: unknown): boolean {
  if (!isLoadFailure(error)) return false;
  hasFailedAction = true;
  updateBanner();
  return true;
}

/** Withdraws the reported failure. Call it before the results are requested again. */
export function clearLoadFailure(): void {
  if (!banner) return;
  hasFailedAction = false;
  resultsMessage = "";
  updateBanner();
}

/** Starts reporting the failed downloads that nothing else handles, in page cells and in event handlers. */
export function watchForLoadFailures(): void {
  const clearActionFailure = () => {
    hasFailedAction = false;
    updateBanner();
  };
  addEventListener("unhandledrejection", ({reason}) => reportActionFailure(reason));
  addEventListener("click", clearActionFailure, {capture: true});
  addEventListener("online", () => listFailedCells().length && location.reload());
  new MutationObserver(updateBanner).observe(document.body, {childList: true, subtree: true});

  // Only an added page records violations. On a built-in page, they come from browser extensions.
  const {headroomViolations} = globalThis as {headroomViolations?: readonly SecurityPolicyViolationEvent[]};
  if (!headroomViolations) return;
  headroomViolations.forEach(reportViolation);
  addEventListener("securitypolicyviolation", reportViolation);
}

function reportViolation(violation: SecurityPolicyViolationEvent): void {
  blockedMessage ||= describeBlockedRequest(violation);
  updateBanner();
}

/** Tells a page's author how to allow a request to another origin. Returns "" for any other violation. */
function describeBlockedRequest({
  blockedURI,
  effectiveDirective,
  disposition,
  sourceFile
}: SecurityPolicyViolationEvent): string {
  const isFromExtension = /^[a-z-]+-extension/.test(sourceFile);
  if (disposition === "report" || isFromExtension || !/^(http|ws)s?:/.test(blockedURI)) return "";

  const {origin} = new URL(blockedURI);
  return /^(script|worker|object)-src/.test(effectiveDirective)
    ? `This page's security policy blocked code from ${origin}. Install the package with npm, and import it by name.`
    : `This page's security policy blocked a request to ${origin}. To allow it, add "origins: [${origin}]" to the page's front matter, and reload.`;
}

const listFailedCells = (): HTMLElement[] =>
  [...document.querySelectorAll<HTMLElement>(".observablehq--error")].filter((cell) =>
    LOAD_FAILURE.test(cell.textContent ?? "")
  );

function updateBanner(): void {
  // Every cell that depends on a failed download repeats its error, and the banner speaks for them.
  const failed = listFailedCells();
  for (const cell of failed) cell.style.display = "none";

  const message = blockedMessage || (failed.length ? PAGE_MESSAGE : hasFailedAction ? ACTION_MESSAGE : resultsMessage);
  if (message === (banner?.firstChild?.textContent ?? "")) return;

  banner?.remove();
  banner = message ? renderBanner(message) : undefined;
  if (banner) document.getElementById("observablehq-main")?.append(banner);
}

function renderBanner(message: string): HTMLElement {
  const retry = Object.assign(document.createElement("button"), {textContent: "Try again", title: "Reload the page"});
  retry.addEventListener("click", () => location.reload());

  const element = Object.assign(document.createElement("p"), {className: "unloaded toast"});
  element.setAttribute("role", "alert");
  element.append(message, blockedMessage ? "" : retry);
  return element;
}
