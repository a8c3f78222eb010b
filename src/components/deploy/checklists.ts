// Renders the rollout plan and the checklists. The browser stores the completed steps under each scenario's name.

import {upperFirst} from "../../lib/common/text/format.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import {
  type ChecklistPhase,
  getChecklistStorageKey,
  parseCompletedStepIds,
  serializeCompletedStepIds
} from "../../operations/checklists/checklists.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderCopyableCode} from "../files.js";
import {readBrowserStorage, writeBrowserStorage} from "../state/browser-storage.js";
import {renderExplainableNumber} from "../table.js";
import {countNewClusters, findDeployed} from "./change-sheet.js";

type Step = ChecklistPhase["steps"][number];

/** The titles of the checklist groups that the user has expanded, so that they stay open after a re-render. */
const openGroups = new Set<string>();

/** Lays out the phases of a rollout side by side, in order. Returns "" if no management cluster is new. */
export function renderRolloutPlan(groups: readonly ChecklistPhase[], bomPlan: BomPlan): HTMLElement | string {
  if (!countNewClusters(bomPlan)) return "";

  const phases = groups.map((group) => {
    const {list, progress} = stepList(group, bomPlan);
    return el(
      "section",
      "",
      el("p", "", el("b", "", upperFirst(group.when)), progress),
      el("h3", "", group.title),
      list
    );
  });
  const title = findDeployed(bomPlan) ? "Rollout plan for a new management cluster" : "Rollout plan";
  return el("section", "card", el("h2", "", title), dimElementWhenStale(el("div", "phases", phases)));
}

/** Renders a checklist as collapsible groups of steps. Each group's summary shows its title and progress. */
export function renderCollapsibleChecklist(groups: readonly ChecklistPhase[], bomPlan: BomPlan): HTMLElement {
  const sections = groups.map((group) => {
    const {title, when} = group;
    const {list, progress} = stepList(group, bomPlan);
    const summary = el("summary", "", el("b", "", title), when && ` (${when})`, " ", progress);
    const details = el("details", {open: openGroups.has(title) && ""}, summary, list);
    details.addEventListener("toggle", () => (details.open ? openGroups.add(title) : openGroups.delete(title)));
    return details;
  });
  return dimElementWhenStale(el("div", "checklist", sections));
}

function stepList({steps}: ChecklistPhase, bomPlan: BomPlan): {list: HTMLElement; progress: HTMLElement} {
  const key = getChecklistStorageKey(bomPlan.today);
  const readCompleted = () => new Set(parseCompletedStepIds(readBrowserStorage(key)));
  const items = steps.map((step) => stepItem(step, readCompleted().has(step.id)));
  const list = el("ul", "step-list", items);
  const progress = el("small", "");

  function showProgress(): void {
    progress.textContent = `${list.querySelectorAll(":checked").length} of ${steps.length} done`;
  }

  list.addEventListener("change", ({target}) => {
    const {checked, value: id} = target as HTMLInputElement;
    const completed = readCompleted(); // the other lists on the page save under the same key
    if (checked) completed.add(id);
    else completed.delete(id);
    writeBrowserStorage(key, serializeCompletedStepIds(completed));
    showProgress();
  });
  showProgress();
  return {list, progress};
}

function stepItem({id, title, text, command}: Step, isCompleted: boolean): HTMLElement {
  const checkbox = el("input", {type: "checkbox", value: id, checked: isCompleted && ""});
  const description = text.map(({text, path}) => (path ? renderExplainableNumber(1, path, () => text) : text));
  return el(
    "li",
    "",
    el("label", "", checkbox, el("b", "", title)),
    el("p", "", description),
    command && renderCopyableCode(command, title)
  );
}
