// Lists the site's pages, which the menu, the search index and the build share.

/** A page of the site, with its title and the question that it answers. */
export interface SitePage {
  /** The page's URL path, relative to the site's root and without an extension. It is "" for the Overview. */
  readonly path: string;
  /** Where the navigation lists the page: in the header itself, or under More. The decision memo has its own button. */
  readonly menu?: "main" | "more";
  readonly title: string;
  readonly question: string;
}

/** Lists every page of the site in menu order. Tests and the benchmark iterate over this list. */
export const sitePages: readonly SitePage[] = [
  {path: "", menu: "main", title: "Overview", question: "What does this fleet need, and when?"},
  {path: "pages/bill", menu: "main", title: "BOM", question: "What exactly do you need to order?"},
  {path: "pages/targets", menu: "main", title: "IOPS and network", question: "How fast must the disks and network be?"},
  {path: "pages/layouts", menu: "main", title: "Layouts", question: "Do you need one management cluster or several?"},
  {path: "pages/cost", menu: "main", title: "Cost", question: "What does it cost, and what drives the cost?"},
  {path: "pages/orders", menu: "main", title: "Orders", question: "What do you order, and when?"},
  {path: "pages/scale", menu: "main", title: "Scale map", question: "At which fleet sizes does the design change?"},
  {path: "pages/notebook", menu: "main", title: "Notebook", question: "What do your own services add to the bill?"},
  {
    path: "pages/limits",
    menu: "more",
    title: "Limits",
    question: "What is the bottleneck, and when will you reach it?"
  },
  {
    path: "pages/workload",
    menu: "more",
    title: "Workload cluster",
    question: "What does a single workload cluster need?"
  },
  {
    path: "pages/configuration",
    menu: "more",
    title: "Deploy",
    question: "Which files, flags and alerts do you need to apply?"
  },
  {
    path: "pages/verification",
    menu: "more",
    title: "Health check",
    question: "Is your existing management cluster healthy and large enough?"
  },
  {
    path: "pages/guide",
    menu: "more",
    title: "NKP guide",
    question: "Why does this sizing differ from the NKP guide's?"
  },
  {
    path: "pages/measurements",
    menu: "more",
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
