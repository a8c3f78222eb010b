// Maps the pages and sections that have moved to their current locations.

/** Maps each removed page under pages/ to the section that replaced it, written as "page#id". */
export const movedPages: Readonly<Record<string, string>> = {
  growth: "orders#forecast",
  uncertainty: "cost#uncertainty",
  compare: "memo#figures",
  tour: "memo#order",
  sources: "measurements#sources",
  operations: "configuration#troubleshooting",
  rollout: "configuration#upgrade"
};

/**
 * The redirects for links to old page sections. Each key is a destination ("page#id", or "#id" on the Overview), and
 * its value lists the old locations, separated by spaces. A trailing hyphen is a wildcard: "configuration#alert-"
 * matches every ID that starts with "alert-".
 */
const movedSections: Readonly<Record<string, string>> = {
  "#bill": "#where #beside #architecture",
  "#notices": "#missing bill#notices cost#notices growth#notices layouts#notices limits#notices",
  "#steps": "growth#steps",
  "bill#layout": "bill#by-role-and-by-region",
  "bill#nodes": "bill#lines",
  "configuration#files": "configuration#alerts configuration#alert- configuration#lab",
  "configuration#troubleshooting":
    "configuration#diagrams configuration#reading configuration#tools configuration#trouble- configuration#fix-",
  "configuration#upgrade":
    "configuration#assumptions configuration#batches configuration#limits configuration#provisioning",
  "cost#lines": "cost#fits cost#hosts",
  "cost#payments": "cost#growth growth#cost growth#payments",
  "cost#uncertainty": "cost#chances cost#detail cost#limits cost#parameters cost#results cost#turning",
  "layouts#failures": "limits#failures layouts#rtt",
  "layouts#layouts":
    "layouts#designs layouts#diagram layouts#figures layouts#options layouts#places layouts#regions layouts#scatter layouts#step",
  "limits#chances": "growth#chances",
  "limits#limits": "growth#limits",
  "limits#quotas": "configuration#providers",
  "limits#room": "limits#nodes",
  "measurements#beside": "bill#beside cost#bases",
  "measurements#figures":
    "configuration#measured configuration#setups measurements#as-measured measurements#compared measurements#sizes",
  "measurements#ladder": "bill#ladder measurements#ladder-beyond",
  "measurements#not-predicted": "measurements#others measurements#own measurements#upstream",
  "measurements#stated": "bill#stated",
  "measurements#tables":
    "measurements#rules measurements#table-editions measurements#table-prism-central measurements#tiers measurements#about-",
  "memo#figures": "memo#inputs memo#notices memo#parts memo#totals",
  "orders#forecast": "growth#fleet growth#growth limits#forecast",
  "orders#have": "limits#inverse",
  "orders#purchases": "limits#purchases",
  "targets#disks": "targets#hardware targets#published",
  "targets#etcd": "targets#control-plane",
  "verification#queries": "configuration#queries configuration#query- verification#query-",
  "workload#control-plane":
    "workload#addresses workload#assumptions workload#cost workload#dns workload#federation workload#hpa workload#metrics " +
    "workload#network workload#nodes workload#scheduler workload#tenancy workload#tracing workload#volumes workload#vpa",
  "workload#limits": "workload#full"
};

/** Returns the current location of a section such as "cost#books", or the same value if the section has not moved. */
export function resolveMovedSection(section: string): string {
  const found = Object.entries(movedSections).find(([, formerSections]) =>
    formerSections.split(" ").some((pattern) => matchesSection(pattern, section))
  );
  return found?.[0] ?? section;
}

const matchesSection = (pattern: string, section: string) =>
  pattern.endsWith("-") ? section.startsWith(pattern) : section === pattern;

/**
 * Where to scroll if a link's target is missing, by ID prefix. For example, a "#file-…" link leads to the "files"
 * section if the plan does not generate that file.
 */
const fallbackSections = {"file-": "files"};

/** Returns the section to scroll to if the page has no element with this ID, or "" if there is no fallback. */
export const findFallbackSectionForAnchor = (id: string): string =>
  Object.entries(fallbackSections).find(([pattern]) => matchesSection(pattern, id))?.[1] ?? "";

/**
 * Returns the section ("page#id") that a link to a removed page should redirect to, taking the link's `hash` into
 * account.
 */
export function resolveMovedPage(page: string, hash: string): string {
  const target = movedPages[page] ?? "";
  if (!hash) return target;
  const moved = resolveMovedSection(page + hash);
  return moved === page + hash ? resolveMovedSection(target.replace(/#.*/, "") + hash) : moved;
}
