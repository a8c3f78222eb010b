// Creates the Health check page's controls: the scenario bar, the sample toggle and the script download buttons.

import type {Catalog} from "../../lib/catalog/tables.js";
import type {LoadedFiles} from "../../lib/operations/detected-scenario.js";
import {buildPromqlScript} from "../../lib/operations/health-check/prometheus.js";
import type {HealthCheckData} from "../../lib/operations/health-check/tables.js";
import {button, el} from "../dom.js";
import {save} from "../files.js";
import type {LivePlan} from "../live-plan.js";
import {scenarioInput} from "../scenario.js";
import type {HealthCheck} from "./health-check.js";

/** Creates a scenario bar that starts hidden and has no example fleet, because the user's snapshot defines the plan. */
export function hiddenScenarioInput(catalog: Catalog): HTMLElement {
  return Object.assign(scenarioInput(catalog, {}), {hidden: true});
}

/** Shows the scenario bar if there is a health check of the user's own files, and hides it otherwise. */
export function updateScenarioBarVisibility(scenarioBar: HTMLElement, check: HealthCheck | undefined): void {
  scenarioBar.hidden = !check || check.isSample;
}

/**
 * Creates the button that shows or closes the sample health check. Any change to `fileInput` also closes the sample.
 */
export function sampleInput(fileInput: HTMLElement & {value: LoadedFiles}): HTMLElement & {value: boolean} {
  const note = el("span", "");
  const toggle = button("", () => update(!root.value));
  const root = Object.assign(el("div", "", note, toggle), {value: false});

  function update(isShown: boolean): void {
    root.value = isShown;
    root.className = isShown ? "caveats" : "row";
    toggle.className = isShown || fileInput.value.own ? "" : "primary";
    toggle.textContent = isShown ? "Close sample" : "Show sample result";
    note.hidden = !isShown;
    root.dispatchEvent(new Event("input", {bubbles: true}));
  }

  note.append(
    el("b", "", "This is a sample with synthetic data. "),
    "Do not run the commands that it recommends on a real cluster. Your plan and files are unchanged."
  );
  fileInput.addEventListener("input", () => update(false));
  update(false);
  return root;
}

function scriptButton(text: string, name: string, buildScript: () => string): HTMLElement {
  return button(text, () => save(name, buildScript(), "text/x-shellscript"));
}

export function snapshotScriptButton({clusterScript}: HealthCheckData): HTMLElement {
  return scriptButton("Download script", "headroom-cluster.sh", () => clusterScript);
}

export function metricScriptButtons({plan, catalog}: LivePlan, tables: HealthCheckData): HTMLElement {
  return el(
    "div",
    "row",
    scriptButton("Download Prometheus script", "headroom-promql.sh", () => buildPromqlScript(plan, tables, catalog)),
    scriptButton("Download object inventory script", "headroom-objects.sh", () => tables.objectsScript)
  );
}
