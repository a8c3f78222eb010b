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
  {path: "", menu: "Plan", title: "Overview", question: "What does this fleet need, and when?"},
  {
    path: "pages/growth",
    menu: "Plan",
    title: "Growth",
    question: "When does it run out, and what do we order by when?"
  },
  {path: "pages/cost", menu: "Cost", title: "Cost", question: "Where does the money go, and what would change it?"},
  {path: "pages/bill", menu: "Cost", title: "Bill", question: "What exactly do we order?"},
  {path: "pages/memo", menu: "Decide", title: "Decide", question: "What do we propose to decide?"},
  {path: "pages/layouts", menu: "Decide", title: "Layouts", question: "One management cluster, or one in each region?"},
  {path: "pages/limits", menu: "Limits", title: "Limits", question: "What breaks first, and what if something fails?"},
  {path: "pages/workload", menu: "Limits", title: "One cluster", question: "What does one workload cluster need?"},
  {
    path: "pages/configuration",
    menu: "Build",
    title: "Configuration",
    question: "Which files, flags and alerts do we apply?"
  },
  {path: "pages/targets", menu: "Build", title: "Disks", question: "How fast must disks and network be?"},
  {
    path: "pages/verification",
    menu: "My cluster",
    title: "My cluster",
    question: "Is the management cluster that I run big enough, and what is wrong with it?"
  },
  {
    path: "pages/measurements",
    title: "Evidence",
    question: "Does the model agree with what was measured, and where is each number from?"
  }
];

/** The page at an address, such as "/headroom/pages/limits.html"; home where there is none. */
export function pageAt(address: string): SitePage {
  const [home, ...others] = sitePages;
  const found = others.find(({path}) => new RegExp(`/${path}(\\.html)?$`).test(address)) ?? home;
  if (!found) throw new Error("a site without pages");
  return found;
}
