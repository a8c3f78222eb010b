// Locates the root of the site.

/** Returns the relative URL of the site's root, which works wherever the site is hosted. */
export const getSiteRootUrl = (): string => (location.pathname.includes("/pages/") ? "../" : "./");
