// Lists the site's pages, which the menu, the search index and the build share.

/** A page of the site, with its title and the question that it answers. */
export interface SitePage {
  /** The page's URL path, relative to the site's root and without an extension. It is "" for the Overview. */
  readonly path: string;
  /** The navigation menu entry that the page belongs to. Pages with the same entry appear as tabs. */
  readonly menu?: string;
  readonly title: string;
  readonly question: string;
}

/** Lists every page of the site in menu order. Tests and the benchmark iterate over this list. */
export const sitePages: readonly SitePage[] = [
  {path: "", menu: "Overview", title: "Overview", question: "What does this fleet need, and when?"},
  {
    path: "pages/scale",
    menu: "Scale map",
    title: "Scale map",
    question: "At which fleet sizes does the design change?"
  },
  {path: "pages/bill", menu: "BOM", title: "BOM", question: "What exactly do you need to order?"},
  {
    path: "pages/targets",
    menu: "BOM",
    title: "Storage and network",
    question: "How fast must the disks and network be?"
  },
  {
    path: "pages/layouts",
    menu: "Layouts",
    title: "Layouts",
    question: "Do you need one management cluster or several?"
  },
  {path: "pages/cost", menu: "Cost", title: "Cost", question: "What does it cost, and what drives the cost?"},
  {path: "pages/orders", menu: "Orders", title: "Orders", question: "What do you order, and when?"},
  {
    path: "pages/limits",
    menu: "Limits",
    title: "Limits",
    question: "What is the bottleneck, and when will you reach it?"
  },
  {
    path: "pages/workload",
    menu: "Limits",
    title: "Workload cluster",
    question: "What does a single workload cluster need?"
  },
  {
    path: "pages/configuration",
    menu: "Deploy",
    title: "Deploy",
    question: "Which files, flags and alerts do you need to apply?"
  },
  {
    path: "pages/verification",
    menu: "Health check",
    title: "Health check",
    question: "Is your existing management cluster healthy and large enough?"
  },
  {
    path: "pages/measurements",
    menu: "Sources",
    title: "Sources",
    question: "How accurate is the model, and where do its numbers come from?"
  },
  {path: "pages/memo", title: "Decision memo", question: "How do the options compare?"}
];

/** Returns the page at a URL path such as "/headroom/pages/limits.html", or the Overview if no page matches. */
export function findPageByUrl(address: string): SitePage {
  const [home, ...others] = sitePages;
  const found = others.find(({path}) => new RegExp(`/${path}(\\.html)?$`).test(address)) ?? home;
  if (!found) throw new Error("a site without pages");
  return found;
}
