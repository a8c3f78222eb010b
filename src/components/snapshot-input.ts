// Loads snapshots and measurements of a running management cluster, and updates the scenario to match them.

import {sort} from "d3-array";
import {html} from "htl";
import {formatCount, formatList} from "../lib/common/text/format.js";
import {formatTruncatedList} from "../lib/common/text/message-template.js";
import {getErrorMessage} from "../lib/common/text/parse.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {getOwnedHardware} from "../lib/inputs/scenario/approval.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {formatScenarioFile} from "../lib/inputs/scenario/file.js";
import type {ScenarioChanges} from "../lib/inputs/scenario/forms/form.js";
import {formatScenarioQuery, parseScenarioQuery} from "../lib/inputs/scenario/link.js";
import {findResult} from "../lib/inputs/scenario/saved-result.js";
import {exampleFleets, scaleTierPresets} from "../lib/inputs/scenario/scale-tiers.js";
import {inferScenarioFromHealthCheckFiles} from "../operations/detected-scenario.js";
import {
  detectMeasurementFileFormat,
  type ParsedHealthCheckFiles,
  parseMeasurementFiles
} from "../operations/health-check/measurements.js";
import {MAX_OBJECT_LIST_BYTES} from "../operations/health-check/objects.js";
import type {NamedTextFile} from "../operations/health-check/snapshot-history.js";
import type {HealthCheckDefinitions} from "../operations/health-check/tables.js";
import {readUploadedText} from "./files.js";
import {changeScenario, replaceScenarioAndResetBaseline} from "./page-scenario.js";
import {readQuery} from "./state/address.js";
import {readBrowserStorage, writeBrowserStorage} from "./state/browser-storage.js";
import {previewPlan} from "./state/preview-plan.js";
import {hasLinkedPlan, readSitePlan} from "./state/site-plan.js";

const STORAGE_KEY = "measured";
/**
 * Loaded files are kept in session storage only if their total length is below this, because a Kubernetes object list
 * can exceed the browser's storage quota.
 */
const MAX_STORED_CHARACTERS = 1_000_000;

/**
 * The settings to clear before applying a new cluster snapshot. Otherwise, a value that the snapshot lacks, such as the
 * platform, would carry over from the previous cluster.
 */
const clusterSpecificResets = {
  machines: undefined,
  workersIn: undefined,
  machineDeployments: undefined,
  classes: undefined,
  measured: undefined,
  ownNodes: undefined,
  platform: undefined,
  capiVersion: undefined,
  providerVersion: undefined
};

/** An Observable input whose value holds the parsed snapshots and measurements of a running management cluster. */
export interface HealthCheckFileInput extends HTMLElement {
  value: ParsedHealthCheckFiles;
  /** Adds files as if the user had chosen them. */
  readonly read: (files: ArrayLike<File> | Promise<File[]> | undefined | null) => Promise<void>;
}

/**
 * Creates a file input for the output of headroom-cluster.sh, fio, Prometheus and kubectl. Users choose files or drop
 * them anywhere on the page, and the scenario is updated to match the measured cluster. If the URL has no scenario, it
 * is restored from the files loaded earlier in the same browser tab.
 */
export function createHealthCheckFileInput(tables: HealthCheckDefinitions, catalog: Catalog): HealthCheckFileInput {
  let files: readonly NamedTextFile[] = JSON.parse(readBrowserStorage(STORAGE_KEY, "sessionStorage") || "[]");
  const input = html<HTMLInputElement>`<input type="file" multiple id="own-files" hidden>`;
  const chooseButton = html`<button type="button" onclick=${() => input.click()}>Choose files</button>`;
  const status = html`<p role="status"></p>`;
  const clearButton = html<HTMLButtonElement>`<button type="button" onclick=${() => setFiles([])}>Clear files</button>`;
  const planButton = html<HTMLButtonElement>`<button type="button" onclick=${() => applyDetectedScenario()}>Plan for this cluster</button>`;
  const root = html`<div class="drop">Drop files or a directory here. ${input}${chooseButton} ${planButton} ${clearButton}${status}</div>`;
  const snapshotInput = Object.assign(root, {value: parseMeasurementFiles(files, tables, catalog), read});

  function setFiles(next: readonly NamedTextFile[]): void {
    files = next;
    const text = JSON.stringify(files);
    writeBrowserStorage(
      STORAGE_KEY,
      files.length && text.length < MAX_STORED_CHARACTERS ? text : undefined,
      "sessionStorage"
    );
    snapshotInput.value = parseMeasurementFiles(files, tables, catalog);
    showStatus();
    applyDetectedScenario();
    snapshotInput.dispatchEvent(new Event("input", {bubbles: true}));
  }

  function applyDetectedScenario(): void {
    const detected = inferScenarioFromHealthCheckFiles(snapshotInput.value, tables, catalog);
    const {clusters, machines} = detected;
    if (!clusters) return;

    const size = [formatCount(clusters, "clusters"), machines && formatCount(machines, "machines")].filter(Boolean);
    const message = `The plan now matches your fleet: ${size.join(", ")}.`;
    const linked = readLinkedPlan(catalog);
    if (!linked) {
      replaceScenarioAndResetBaseline(detected, message);
      return;
    }
    const resets = snapshotInput.value.snapshot && {...clusterSpecificResets, ...reduceToFirstRegion(linked)};
    // The measured nodes replace the recorded ones, which would otherwise take precedence.
    const recorded = detected.ownNodes && getOwnedHardware(linked);
    const owned = recorded && {owned: {...recorded, clusters: [], globalTier: []}};
    changeScenario(
      {...resets, ...owned, ...detected, ...(detected.mode && {to: undefined, growthPercent: undefined})},
      message
    );
  }

  function showStatus(): void {
    const {problems, snapshot, answers} = snapshotInput.value;
    const unread = snapshot?.missingData.length
      ? `Missing from the snapshot: ${formatList(snapshot.missingData)}.`
      : "";
    const names = files.length ? `Loaded: ${formatTruncatedList([...new Set(files.map(({name}) => name))])}.` : "";
    status.textContent = [...problems.map((problem) => `${problem}.`), names, unread].filter(Boolean).join(" ");
    clearButton.hidden = !files.length;
    planButton.hidden = !snapshot && !answers;
  }

  async function read(chosen: ArrayLike<File> | Promise<File[]> | undefined | null): Promise<void> {
    try {
      const readNamedFile = async (file: File) => ({
        name: file.name,
        text: await convertScenario(await readUploadedText(file, MAX_OBJECT_LIST_BYTES))
      });
      const added = await Promise.all(Array.from((await chosen) ?? [], readNamedFile));
      const isReplaced = (old: NamedTextFile) =>
        added.some((file) => file.name === old.name && readSnapshotTime(file) === readSnapshotTime(old));
      const retained = files.filter((old) => !isReplaced(old));
      const isFirst = !files.length && added.some((file) => detectMeasurementFileFormat(file) === "looks");
      if (added.length) setFiles([...(isFirst ? exportLinkedPlan(catalog) : []), ...retained, ...added]);
    } catch (error) {
      status.textContent = `${getErrorMessage(error)}. Previously loaded files are still in use.`;
    }
    input.value = "";
  }

  input.addEventListener("input", (event) => event.stopPropagation());
  input.addEventListener("change", () => read(input.files));
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    read(listDroppedFiles(event.dataTransfer));
  });

  showStatus();
  if (!readLinkedPlan(catalog)) applyDetectedScenario();
  return snapshotInput;
}

/** Lists the dropped files. Like the CLI's `--cluster` flag, it includes the files directly inside a directory. */
async function listDroppedFiles(dropped: DataTransfer | null): Promise<File[]> {
  const filesPerItem = Array.from(dropped?.items ?? [], async (item) => {
    const entry = item.webkitGetAsEntry();
    if (!entry?.isDirectory) return item.getAsFile() ?? [];

    const reader = (entry as FileSystemDirectoryEntry).createReader();
    const readRemainingEntries = async (): Promise<FileSystemEntry[]> => {
      const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      return batch.length ? [...batch, ...(await readRemainingEntries())] : []; // Browsers return at most 100 entries per call.
    };
    const fileEntries = (await readRemainingEntries()).filter(({isFile, name}) => isFile && !name.startsWith("."));
    const sorted = sort(fileEntries as FileSystemFileEntry[], ({name}) => name);
    return Promise.all(
      sorted.map((fileEntry) => new Promise<File>((resolve, reject) => fileEntry.file(resolve, reject)))
    );
  });
  return (await Promise.all(filesPerItem)).flat();
}

/** Returns a snapshot's timestamp, which distinguishes snapshots that have the same file name. */
const readSnapshotTime = ({text}: NamedTextFile) => /^taken (\d+)/m.exec(text)?.[1];

/**
 * Returns the plan in the page's URL as a scenario file, to load together with the user's first cluster snapshot. Such
 * a URL can come from a generated README. Returns an empty list if the URL has no plan or already describes a running
 * cluster.
 */
function exportLinkedPlan(catalog: Catalog): NamedTextFile[] {
  const input = readLinkedPlan(catalog) ?? {};
  const isPlan = Object.keys(input).some((key) => key !== "basis") && !input.ownNodes && !input.measured;
  return isPlan ? [{name: "the open plan", text: formatScenarioFile(input, findResult(input, catalog))}] : [];
}

/**
 * Returns the user's plan from the page's address or the team's site, or `undefined` if there is only an example fleet.
 */
function readLinkedPlan(catalog: Catalog): ScenarioInput | undefined {
  if (!hasLinkedPlan(readQuery())) return readSitePlan(catalog);
  const input = previewPlan(parseScenarioQuery(readQuery(), catalog).input, catalog);
  const link = formatScenarioQuery(input, catalog);
  return [...exampleFleets, ...scaleTierPresets].some((preset) => formatScenarioQuery(preset.input, catalog) === link)
    ? undefined
    : input;
}

/** Returns the changes that reduce a plan to its first region, because a snapshot covers one management cluster. */
function reduceToFirstRegion({regions = []}: ScenarioInput): ScenarioChanges {
  const [first] = regions;
  if (!first || regions.length === 1) return {};
  return {regions: [{...first, share: 1}], layout: undefined, managementClusters: undefined, residency: undefined};
}

/** Converts a YAML scenario to JSON, and leaves any other text as it is. */
async function convertScenario(text: string): Promise<string> {
  if (!/^schema: ["']?headroom[.]/m.test(text)) return text;
  return (await import("../importers/scenario-yaml.js")).convertYamlScenario(text);
}
