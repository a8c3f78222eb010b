// Creates the Health check page's controls: the sample toggle and the script download buttons.

import type {ParsedHealthCheckFiles} from "../../operations/detected-scenario.js";
import {buildPromqlScript} from "../../operations/health-check/prometheus.js";
import type {HealthCheckDefinitions} from "../../operations/health-check/tables.js";
import {createButton, el} from "../dom.js";
import {createDownloadButton} from "../download.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/**
 * Creates a button that shows or hides a demo health check of synthetic data. Its `value` is true while the demo is
 * shown. Any change to `fileInput` closes the demo.
 */
export function createSampleHealthCheckToggle(
  fileInput: HTMLElement & {value: ParsedHealthCheckFiles}
): HTMLElement & {value: boolean} {
  const note = el("span", "");
  const toggle = createButton("", () => update(!root.value));
  const root = Object.assign(el("div", "", note, toggle), {value: false});

  function update(isShown: boolean): void {
    root.value = isShown;
    root.className = isShown ? "caveats" : "row";
    toggle.className = isShown || fileInput.value.snapshot ? "" : "primary";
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

function scriptButton(text: string, name: string, buildScript: () => string, source?: PlanRenderContext): HTMLElement {
  return createDownloadButton(text, () => ({name, content: buildScript()}), {source});
}

export function createSnapshotScriptDownloadButton({clusterScript}: HealthCheckDefinitions): HTMLElement {
  return scriptButton("Download script", "headroom-cluster.sh", () => clusterScript);
}

export function createMetricsScriptDownloadButtons(
  live: PlanRenderContext,
  tables: HealthCheckDefinitions
): HTMLElement {
  const {plan, catalog} = live;
  return el(
    "div",
    "row",
    scriptButton(
      "Download Prometheus script",
      "headroom-promql.sh",
      () => buildPromqlScript(plan, tables, catalog),
      live
    ),
    scriptButton("Download object inventory script", "headroom-objects.sh", () => tables.objectsScript)
  );
}
