// Tells from its contents whether a file is a plan, a cluster list or a measurement, and opens it. It loads on demand.

import {FileAttachment} from "observablehq:stdlib";
import {decodeTextFile, InvalidUtf8Error, isExcelFile} from "../lib/common/text/files.js";
import {getErrorMessage} from "../lib/common/text/parse.js";
import {type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../lib/inputs/scenario/file.js";
import {isFleetText, isWebPage, isYaml} from "../lib/inputs/scenario/file-kinds.js";
import type {ParsedScenarioQuery, ScenarioWithAlternatives} from "../lib/inputs/scenario/link.js";
import {readUploadedBytes} from "./files.js";
import {openFleetTable} from "./fleet/open.js";

/** Opens a document, and reports any parsing errors. */
export type OpenDocument = (opened: ParsedScenarioQuery, message: string) => Promise<void>;

import type {HealthCheckFileInput} from "./snapshot-input.js";
import {readSavedPriceBook, savePriceBook} from "./state/storage.js";
import type {ScenarioStore} from "./state/store.js";

const LIST_FILE = /\.(?:csv|tsv|xlsx?|md)$/i;
/** The marks of a snapshot or object list from headroom-cluster.sh, of fio's results and of Prometheus results. */
const MEASUREMENT = /^\ufeff?\s*headroom-cluster |^objects \d|^\S+\/v\d\w* \S+ |"fio version"|"resultType"|=> \S+ @\[/;

/** Opens one file, or the several files of a health check. A file that cannot be opened is reported. */
export async function readFiles(store: ScenarioStore, open: OpenDocument, files: readonly File[]): Promise<void> {
  const [file] = files;
  if (!file) return;

  try {
    if (files.length > 1) {
      if (files.every(({name}) => LIST_FILE.test(name))) return store.notify("Import one cluster list at a time.");
      return await readMeasurements(store, files);
    }

    const text = await readText(file);
    if (text === undefined) return await openFleetTable(store, file);
    if (!isWebPage(text) && MEASUREMENT.test(text)) return await readMeasurements(store, files);
    if (isFleetText(text)) return await openFleetTable(store, file);

    const json = isYaml(text) ? (await import("../importers/scenario-yaml.js")).convertYamlScenario(text) : text;
    const parsed = parseScenarioFile(json, store.catalog);
    await open({...parsed, input: importBook(parsed), problems: []}, `Opened ${file.name}.`);
  } catch (error) {
    store.notify(`${file.name}: ${getErrorMessage(error)}. No settings were changed.`);
  }
}

/** Returns `undefined` for a file that is left to the importer, which reads Excel files and older encodings. */
async function readText(file: File): Promise<string | undefined> {
  if (LIST_FILE.test(file.name)) return undefined;
  const bytes = await readUploadedBytes(file);
  try {
    return isExcelFile(bytes) ? undefined : decodeTextFile(bytes);
  } catch (error) {
    if (error instanceof InvalidUtf8Error && !/\.(?:json|ya?ml|html)$/i.test(file.name)) return undefined;
    throw error;
  }
}

/** Gives files to the health check's box, which is added below the title of a page that has none. */
async function readMeasurements({catalog}: ScenarioStore, files: readonly File[]): Promise<void> {
  const [tables, {createHealthCheckFileInput}] = await Promise.all([
    FileAttachment("../data/verify.json").json(),
    import("./snapshot-input.js")
  ]);
  const box = document.querySelector<HealthCheckFileInput>(".drop") ?? createHealthCheckFileInput(tables, catalog);
  if (!box.isConnected) document.querySelector("main :is(.title, h1)")?.after(box);
  await box.read(files);
}

/** Stores the price book of a saved web page. Another book with its name stays, because other plans may use it. */
function importBook({input, book}: ScenarioWithAlternatives): ScenarioInput {
  if (!book) return input;
  for (let copy = 1; ; copy++) {
    const name = copy > 1 ? `${book.name.slice(0, scenarioFields.ownBook.maxLength - 6)} (${copy})` : book.name;
    const stored = readSavedPriceBook(name);
    if (!stored) savePriceBook(name, book.text);
    if (!stored || stored === book.text) return {...input, ownBook: name};
  }
}
