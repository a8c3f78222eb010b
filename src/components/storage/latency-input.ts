// Creates the input for a disk's fsync latency, which the user types or loads from a fio result.

import {max} from "d3-array";
import type {UserDisk} from "../../lib/analyses/bom/disk-verdict.js";
import {roundToThreeDigits} from "../../lib/common/text/format.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {scenarioFields} from "../../lib/inputs/scenario/fields.js";
import type {HealthCheckMessages} from "../../operations/health-check/tables.js";
import {el} from "../dom.js";
import {createFilePickerButton, readUploadedText} from "../files.js";
import type {ScenarioStore} from "../state/store.js";
import {createValidatedTextBox} from "../text-box.js";

type DiskResult = Omit<UserDisk, "measurements">;

/**
 * Creates an input for `Generators.input()`. Its value is `null` until the plan has a latency. The plan keeps only the
 * latency of a fio result, whose other findings last until the page is left.
 */
export function createDiskLatencyInput(
  store: ScenarioStore,
  texts: HealthCheckMessages
): HTMLElement & {value: DiskResult | null} {
  const box = createValidatedTextBox(scenarioFields.etcdDiskMs, (etcdDiskMs) =>
    store.answer({etcdDiskMs: etcdDiskMs as number | undefined})
  );
  const picker = createFilePickerButton("Load fio result", "fio result", loadFioResult);
  const label = el("label", "", "Your disk's p99 fsync latency (ms) ", box.control);
  const input = Object.assign(el("div", "row disk-latency", label, picker, box.message), {
    value: null as DiskResult | null
  });

  function show(loaded = input.value): void {
    const latencyMs = store.value.etcdDiskMs;
    const isSet = typeof latencyMs === "number";
    box.write(isSet ? String(latencyMs) : "");
    if (loaded === input.value && loaded?.latencyMs === latencyMs) return;

    input.value = loaded && loaded.latencyMs === latencyMs ? loaded : isSet ? {latencyMs} : null;
    input.dispatchEvent(new Event("input", {bubbles: true}));
  }

  async function loadFioResult(file: File): Promise<void> {
    try {
      const result = await readFioResult(file, texts);
      box.reset();
      const problem = store.answer({etcdDiskMs: result.latencyMs});
      if (problem) throw new Error(problem);
      show(result);
    } catch (error) {
      box.message.textContent = `${file.name}: ${getErrorMessage(error)}`;
    }
  }

  store.on("change", () => show());
  show();
  return input;
}

async function readFioResult(file: File, texts: HealthCheckMessages): Promise<DiskResult> {
  const {getFsyncP99LatencyMs, listFioMisses, parseFioResults} = await import("../../operations/health-check/fio.js");
  const results = parseFioResults(await readUploadedText(file));
  const jobs = results.flatMap(({wal}) => wal);
  const ms = max(jobs, getFsyncP99LatencyMs);
  if (!ms) throw new Error("no job reports a p99 fsync latency. Run the acceptance test on this page.");
  return {latencyMs: roundToThreeDigits(ms), listMisses: (bomPlan) => listFioMisses(results, bomPlan, texts)};
}
