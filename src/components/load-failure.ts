// Shows one message when data or code cannot be downloaded. It has no imports, so it works if the model fails to load.

/** Browsers have no error type for a failed download, so this matches their messages, Framework's and the site's. */
const LOAD_FAILURE =
  /failed to fetch|networkerror|\bload failed|dynamically imported module|importing a module script|unable to load file|could not (be )?load/i;

const PAGE_MESSAGE = "The data for this page could not be loaded. Your settings are preserved in the URL.";
const ACTION_MESSAGE = "This feature could not be loaded. Check your connection.";

let resultsMessage = "";
let hasFailedAction = false;
let banner: HTMLElement | undefined;

/**
 * Tells the user that the results are out of date, if `error` is a failed download. Returns false for any other error,
 * which the caller must handle.
 */
export function reportLoadFailure(error: unknown, subject = "Some results"): boolean {
  if (!LOAD_FAILURE.test(String(error))) return false;
  resultsMessage ||= `${subject} could not be loaded, so this page is out of date. Headroom will retry on your next change.`;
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
  const setActionFailed = (hasFailed: boolean) => {
    hasFailedAction = hasFailed;
    updateBanner();
  };
  addEventListener("unhandledrejection", ({reason}) => LOAD_FAILURE.test(String(reason)) && setActionFailed(true));
  addEventListener("click", () => setActionFailed(false), {capture: true});
  addEventListener("online", () => hasFailedCell() && location.reload());
  new MutationObserver(updateBanner).observe(document.body, {childList: true, subtree: true});
}

function hasFailedCell(): boolean {
  return [...document.querySelectorAll(".observablehq--error")].some((cell) =>
    LOAD_FAILURE.test(cell.textContent ?? "")
  );
}

function updateBanner(): void {
  const message = hasFailedCell() ? PAGE_MESSAGE : hasFailedAction ? ACTION_MESSAGE : resultsMessage;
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
  element.append(message, retry);
  return element;
}
