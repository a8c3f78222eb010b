import {pageAt} from "./site-pages.js";

/** Pages of before, below pages/, with the page and the section that took them over. */
export const movedPages: Readonly<Record<string, string>> = {
  growth: "limits#forecast",
  uncertainty: "cost#uncertainty",
  compare: "memo#figures",
  tour: "memo#order",
  sources: "measurements#sources",
  operations: "configuration#troubleshooting",
  rollout: "configuration#upgrade"
};

/** Sections with those that they took over, each by its page; home has none. A hyphen at the end stands for all rows that begin so. */
const movedSections: Readonly<Record<string, string>> = {
  "#bill": "#where #beside",
  "#notices": "#missing bill#notices cost#notices growth#notices layouts#notices limits#notices",
  "#steps": "growth#steps",
  "bill#layout": "bill#by-role-and-by-region",
  "configuration#files": "configuration#alerts configuration#alert- configuration#lab",
  "configuration#troubleshooting":
    "configuration#diagrams configuration#reading configuration#tools configuration#trouble- configuration#fix-",
  "configuration#upgrade":
    "configuration#assumptions configuration#batches configuration#limits configuration#provisioning",
  "cost#lines": "cost#fits cost#hosts",
  "cost#payments": "cost#growth growth#cost growth#payments",
  "cost#uncertainty": "cost#chances cost#detail cost#limits cost#parameters cost#results cost#turning",
  "layouts#failures": "limits#failures",
  "layouts#layouts": "layouts#diagram layouts#scatter layouts#step",
  "limits#forecast": "growth#fleet growth#growth",
  "limits#quotas": "configuration#providers",
  "measurements#beside": "bill#beside cost#bases",
  "measurements#figures":
    "configuration#measured configuration#setups measurements#as-measured measurements#compared measurements#sizes",
  "measurements#ladder": "bill#ladder measurements#ladder-beyond",
  "measurements#not-predicted": "measurements#others measurements#own measurements#upstream",
  "measurements#stated": "bill#stated",
  "measurements#tables":
    "measurements#rules measurements#table-editions measurements#table-prism-central measurements#tiers measurements#about-",
  "memo#figures": "memo#inputs memo#notices memo#parts memo#totals",
  "targets#disks": "targets#hardware targets#published",
  "targets#etcd": "targets#control-plane",
  "verification#queries": "configuration#queries configuration#query- verification#query-",
  "workload#control-plane":
    "workload#addresses workload#assumptions workload#cost workload#dns workload#federation workload#hpa workload#metrics " +
    "workload#network workload#nodes workload#scheduler workload#tenancy workload#tracing workload#volumes workload#vpa",
  "workload#limits": "workload#full"
};

/** The section that took over another, both as "cost#books"; the same one where none did. */
export function sectionNow(section: string): string {
  const found = Object.entries(movedSections).find(([, before]) =>
    before.split(" ").some((one) => names(one, section))
  );
  return found?.[0] ?? section;
}

const names = (one: string, section: string) => (one.endsWith("-") ? section.startsWith(one) : section === one);

/** What only some plans have, with the section in its place for the others. */
const standIns = {"file-": "files"};

export const standInFor = (id: string) => Object.entries(standIns).find(([one]) => names(one, id))?.[1] ?? "";

/** Returns the section that took over a moved page, or the part of it that `hash` names. */
export function sectionOfMovedPage(page: string, hash: string): string {
  const target = movedPages[page] ?? "";
  if (!hash) return target;
  const moved = sectionNow(page + hash);
  return moved === page + hash ? sectionNow(target.replace(/#.*/, "") + hash) : moved;
}

/** Returns the address of a section with the current scenario. `root` is the relative path to the Overview. */
export function addressOf(section: string, root: string): string {
  const [page = "", id] = section.split("#");
  return `${root}${page && `pages/${page}.html`}${location.search}#${id}`;
}

export function followSection(): void {
  const page = pageAt(location.pathname).path.replace("pages/", "");
  const asked = page + location.hash;
  const now = sectionNow(asked);
  if (now === asked) return;
  const [next, section] = now.split("#");
  location.replace(next === page ? `#${section}` : addressOf(now, page ? "../" : "./"));
}
