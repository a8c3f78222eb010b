import {sort} from "d3-array";
import {html} from "htl";
import type {Catalog} from "../lib/catalog/tables.js";
import {detectScenarioFromFiles} from "../lib/operations/detected-scenario.js";
import type {NamedTextFile} from "../lib/operations/health-check/snapshot-history.js";
import {detectMeasurementFileKind, parseMeasurementFiles} from "../lib/operations/health-check/measurements.js";
import {MAX_OBJECT_LIST_BYTES} from "../lib/operations/health-check/objects.js";
import type {HealthCheckData} from "../lib/operations/health-check/tables.js";
import type {ScenarioInput} from "../lib/scenario/fields.js";
import {formatScenarioFile} from "../lib/scenario/file.js";
import {formatLink, parseLink} from "../lib/scenario/link.js";
import {scaleTierPresets} from "../lib/scenario/scale-tiers.js";
import {formatCount, formatList} from "../lib/text/format.js";
import {formatTruncatedList} from "../lib/text/message-template.js";
import {getErrorMessage} from "../lib/text/parse.js";
import {readText} from "./files.js";
import {type Changes, change, openScenario} from "./scenario.js";
import {remember, remembered} from "./storage.js";

const KEPT = "measured";
/** A list of objects can be larger than what a browser keeps for its pages. */
const MOST_KEPT = 1_000_000;

/** What is of one cluster alone: of the next one it may not be known. */
const ofCluster = {
  ...{machines: undefined, workersIn: undefined, machineDeployments: undefined},
  ...{classes: undefined, measured: undefined, ownNodes: undefined},
  ...{platform: undefined, capiVersion: undefined, providerVersion: undefined}
};

/**
 * A box for what was measured of a running management cluster, as an input for `view`: files of headroom-cluster.sh, fio,
 * Prometheus and kubectl, chosen or dropped anywhere on the page. The scenario becomes that of the cluster, also where a page
 * is opened without one and the same tab has read the files before.
 */
export function ownCluster(tables: HealthCheckData, catalog: Catalog) {
  let files: readonly NamedTextFile[] = JSON.parse(remembered(KEPT, "sessionStorage") || "[]");
  const input = html<HTMLInputElement>`<input type="file" multiple id="own-files">`;
  const said = html`<p role="status"></p>`;
  const forget = html<HTMLButtonElement>`<button type="button" onclick=${() => put([])}>Clear files</button>`;
  const again = html<HTMLButtonElement>`<button type="button" onclick=${() => planFor()}>Plan for this cluster</button>`;
  const root = html`<div class="drop"><label for="own-files">Drop files or a directory here, or choose files</label> ${input} ${again} ${forget}${said}</div>`;
  const whole = Object.assign(root, {value: parseMeasurementFiles(files, tables), read});

  function put(next: readonly NamedTextFile[]): void {
    files = next;
    const text = JSON.stringify(files);
    remember(KEPT, files.length && text.length < MOST_KEPT ? text : undefined, "sessionStorage");
    whole.value = parseMeasurementFiles(files, tables);
    say();
    planFor();
    whole.dispatchEvent(new Event("input", {bubbles: true}));
  }

  function planFor(): void {
    const found = detectScenarioFromFiles(whole.value, tables, catalog);
    const {clusters, machines} = found;
    if (!clusters) return;

    const size = [formatCount(clusters, "clusters"), machines && formatCount(machines, "machines")].filter(Boolean);
    const message = `The plan now matches your fleet: ${size.join(", ")}.`;
    const linked = readLinkedPlan(catalog);
    if (!linked) {
      openScenario(found, message);
      return;
    }
    const replaced = whole.value.own && {...ofCluster, ...inOneRegion(linked)};
    change({...replaced, ...found, ...(found.mode && {to: undefined, growthPercent: undefined})}, message);
  }

  function say(): void {
    const {problems, own, answers} = whole.value;
    const unread = own?.unread.length ? `Missing from the snapshot: ${formatList(own.unread)}.` : "";
    const names = files.length ? `Loaded: ${formatTruncatedList([...new Set(files.map(({name}) => name))])}.` : "";
    said.textContent = [...problems.map((problem) => `${problem}.`), names, unread].filter(Boolean).join(" ");
    forget.hidden = !files.length;
    again.hidden = !own && !answers;
  }

  async function read(chosen: ArrayLike<File> | Promise<File[]> | undefined | null): Promise<void> {
    try {
      const opened = async (file: File) => ({name: file.name, text: await readText(file, MAX_OBJECT_LIST_BYTES)});
      const added = await Promise.all(Array.from((await chosen) ?? [], opened));
      const isReplaced = (old: NamedTextFile) =>
        added.some((file) => file.name === old.name && takenOf(file) === takenOf(old));
      const kept = files.filter((old) => !isReplaced(old));
      const isFirst = !files.length && added.some((file) => detectMeasurementFileKind(file) === "looks");
      if (added.length) put([...(isFirst ? openPlan(catalog) : []), ...kept, ...added]);
    } catch (error) {
      said.textContent = `${getErrorMessage(error)}. Previously loaded files are still in use.`;
    }
    input.value = "";
  }

  input.addEventListener("input", (event) => event.stopPropagation());
  input.addEventListener("change", () => read(input.files));
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    read(filesIn(event.dataTransfer));
  });
  say();
  if (!readLinkedPlan(catalog)) planFor();
  return whole;
}

/** The files that are dropped, and those right in a folder that is, as `--cluster` takes them. */
async function filesIn(dropped: DataTransfer | null): Promise<File[]> {
  const each = Array.from(dropped?.items ?? [], async (item) => {
    const entry = item.webkitGetAsEntry();
    if (!entry?.isDirectory) return item.getAsFile() ?? [];
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    const rest = async (): Promise<FileSystemEntry[]> => {
      const some = await new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail));
      return some.length ? [...some, ...(await rest())] : []; // a browser hands out a hundred at a time
    };
    const inside = (await rest()).filter(({isFile, name}) => isFile && !name.startsWith("."));
    const sorted = sort(inside as FileSystemFileEntry[], ({name}) => name);
    return Promise.all(sorted.map((one) => new Promise<File>((done, fail) => one.file(done, fail))));
  });
  return (await Promise.all(each)).flat();
}

/** The file of next month has the same name, and takes the place of none. */
const takenOf = ({text}: NamedTextFile) => /^taken (\d+)/m.exec(text)?.[1];

/** The plan that the page was opened with, as by the link in the README of its configuration, unless it is a running cluster. */
function openPlan(catalog: Catalog): NamedTextFile[] {
  const input = readLinkedPlan(catalog) ?? {};
  const isPlan = Object.keys(input).some((key) => key !== "basis") && !input.ownNodes && !input.measured;
  return isPlan ? [{name: "the open plan", text: formatScenarioFile(input)}] : [];
}

/** Returns the user's plan from the page's address, or `undefined` if the address has no query or only an example fleet. */
function readLinkedPlan(catalog: Catalog): ScenarioInput | undefined {
  if (!location.search) return undefined;
  const {input} = parseLink(location.search, catalog);
  const link = formatLink(input, catalog);
  return scaleTierPresets.some((preset) => formatLink(preset.input, catalog) === link) ? undefined : input;
}

/** A snapshot covers one management cluster, so its fleet must not be split across the regions of an earlier plan. */
function inOneRegion({regions = []}: ScenarioInput): Changes {
  const [first] = regions;
  if (!first || regions.length === 1) return {};
  return {regions: [{...first, share: 1}], layout: undefined, managementClusters: undefined, residency: undefined};
}
