export interface SitePage {
  /** Below the root of the site, without its ending; "" is home. */
  readonly path: string;
  /** Its name in the menu, which it may share with another page. */
  readonly menu?: string;
  readonly title: string;
  readonly question: string;
}

/** Every page of the site, in the order of a meeting; tests, the bench and the weight check walk through it. */
export const sitePages: readonly SitePage[] = [
  {path: "", menu: "Overview", title: "Overview", question: "What does this fleet need, and when?"},
  {
    path: "pages/growth",
    menu: "Overview",
    title: "Forecast",
    question: "When will capacity run out, and when should you order more?"
  },
  {path: "pages/cost", menu: "Cost", title: "Cost", question: "What does it cost, and what drives the cost?"},
  {path: "pages/bill", menu: "Cost", title: "BOM", question: "What exactly do you need to order?"},
  {path: "pages/memo", menu: "Decision memo", title: "Decision memo", question: "How do the options compare?"},
  {
    path: "pages/layouts",
    menu: "Decision memo",
    title: "Layouts",
    question: "Do you need one management cluster or several?"
  },
  {
    path: "pages/limits",
    menu: "Limits",
    title: "Limits",
    question: "What is the bottleneck, and what happens in a failure?"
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
    path: "pages/targets",
    menu: "Deploy",
    title: "Storage targets",
    question: "How fast must the disks and network be?"
  },
  {
    path: "pages/verification",
    menu: "Health check",
    title: "Health check",
    question: "Is your existing management cluster healthy and large enough?"
  },
  {
    path: "pages/measurements",
    title: "Sources",
    question: "How accurate is the model, and where do its numbers come from?"
  }
];

/** The page at an address, such as "/headroom/pages/limits.html"; home where there is none. */
export function pageAt(address: string): SitePage {
  const [home, ...others] = sitePages;
  const found = others.find(({path}) => new RegExp(`/${path}(\\.html)?$`).test(address)) ?? home;
  if (!found) throw new Error("a site without pages");
  return found;
}
