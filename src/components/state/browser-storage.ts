// Reads and writes text in browser storage, which can be blocked or full.

import {isPrerendering, restartPrerender} from "./prerender.js";

type StorageKind = "localStorage" | "sessionStorage";

const getStorage = (kind: StorageKind): Storage => (kind === "localStorage" ? localStorage : sessionStorage);

/** Reads text from local or session storage. Returns "" if the key is missing or storage is unavailable. */
export function readBrowserStorage(key: string, storage: StorageKind = "localStorage"): string {
  try {
    return getStorage(storage).getItem(`headroom.${key}`) ?? "";
  } catch {
    return ""; // Some browsers block storage in private windows.
  }
}

/** Lists Headroom's keys in local storage. The list is empty if storage is unavailable. */
export function listStoredKeys(): string[] {
  try {
    return Object.keys(localStorage).flatMap((key) => /^headroom\.(.*)/s.exec(key)?.[1] ?? []);
  } catch {
    return [];
  }
}

/**
 * Writes text to local or session storage, or removes the key if `text` is `undefined`. Returns whether it succeeded.
 * A prerendered page writes only once the user opens it.
 */
export function writeBrowserStorage(
  key: string,
  text: string | undefined,
  storage: StorageKind = "localStorage"
): boolean {
  if (isPrerendering()) {
    document.addEventListener("prerenderingchange", () => writeBrowserStorage(key, text, storage), {once: true});
    return true;
  }

  restartPrerender();
  try {
    if (text === undefined) getStorage(storage).removeItem(`headroom.${key}`);
    else getStorage(storage).setItem(`headroom.${key}`, text);
    return true;
  } catch {
    return false; // Storage is blocked or full. The page still works without it.
  }
}

/** Several sites can share an origin, and each has its own document. */
const toSiteKey = (key: string): string => `${key}:${location.pathname.replace(/(pages\/)?[^/]*$/, "")}`;

/** Reads the site's last plan. Up to release 0.10.0, all sites of an origin shared one. */
export const readLastPlan = (): string => readBrowserStorage(toSiteKey("last")) || readBrowserStorage("last");

export const writeLastPlan = (query: string): boolean => writeBrowserStorage(toSiteKey("last"), query);

/** Reads text that the site's pages share within one tab. */
export const readTabStorage = (key: string): string => readBrowserStorage(toSiteKey(key), "sessionStorage");

/** Writes such text, and returns whether it fits. If it does not, the outdated text is removed. */
export function writeTabStorage(key: string, text: string): boolean {
  if (text === readTabStorage(key) || writeBrowserStorage(toSiteKey(key), text, "sessionStorage")) return true;
  writeBrowserStorage(toSiteKey(key), undefined, "sessionStorage");
  return false;
}
