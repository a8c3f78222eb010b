// Maps the pages that have moved to their current locations.

/** Maps each removed page under pages/ to the section that replaced it, written as "page#id". */
export const movedPages: Readonly<Record<string, string>> = {
  growth: "orders#forecast",
  uncertainty: "cost#uncertainty",
  compare: "memo#options",
  tour: "memo#order",
  sources: "measurements#sources",
  operations: "configuration#troubleshooting",
  rollout: "configuration#upgrade"
};
