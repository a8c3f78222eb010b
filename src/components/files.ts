// Handles files in the browser: downloads, file pickers, reading uploads and copying to the clipboard.

import {decodeTextFile, findFileTooLargeError, isGzip, MAX_FILE_BYTES} from "../lib/common/text/files.js";
import type {Scenario} from "../lib/inputs/scenario/fields.js";
import {createButton, el} from "./dom.js";
import {closeMenuOnDismiss} from "./menu.js";

const REVOKE_MS = 10_000;

/** Downloads content as a file. The browser takes its type from the name's extension. */
export function downloadFile(name: string, content: BlobPart): void {
  const url = URL.createObjectURL(new Blob([content]));
  el("a", {href: url, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_MS);
}

/** Creates the menu of the files that have no button of their own. */
export const createDownloadMenu = (...files: readonly HTMLElement[]): HTMLElement =>
  createDropdownMenu("Other files", ...files);

/** Creates a button that opens a dropdown menu. Pressing Escape or clicking elsewhere closes the menu. */
export function createDropdownMenu(title: string, ...commands: readonly HTMLElement[]): HTMLDetailsElement {
  const menu = el("details", "menu", el("summary", "button", title), el("div", "", commands));
  closeMenuOnDismiss(menu);
  return menu;
}

/** Creates a button that opens a file picker. Choosing the same file again also calls `onChoose`. */
export function createFilePickerButton(
  text: string,
  name: string,
  onChoose: (file: File) => void,
  accept = ""
): HTMLElement {
  const input = el("input", {type: "file", accept: accept || false, hidden: "", "aria-label": name});
  return createPickerButton(text, input, ([file]) => file && onChoose(file));
}

/** Creates a button that opens a folder picker. `onChoose` gets the files of the folder and its subfolders. */
export function createFolderPickerButton(text: string, name: string, onChoose: (files: File[]) => void): HTMLElement {
  return createPickerButton(
    text,
    el("input", {type: "file", webkitdirectory: "", hidden: "", "aria-label": name}),
    onChoose
  );
}

function createPickerButton(text: string, input: HTMLInputElement, onChoose: (files: File[]) => void): HTMLElement {
  input.addEventListener("change", () => {
    const files = [...(input.files ?? [])];
    input.value = "";
    onChoose(files);
  });
  return el(
    "span",
    "",
    createButton(text, () => input.click()),
    input
  );
}

/** The `accept` attribute for file pickers that import tabular data. */
export const ACCEPTED_SPREADSHEET_FILE_TYPES = ".csv,.tsv,.txt,.xlsx,text/csv";

/** Formats a download's file name from the scenario's name or size, such as "headroom-bom-300-clusters.csv". */
export function formatDownloadFileName(
  fileKind: string,
  {name, clusters}: Pick<Scenario, "name" | "clusters">,
  extension: string
): string {
  const stem = `headroom ${fileKind} ${name || `${clusters} clusters`}`
    .toLowerCase()
    .normalize("NFC")
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, "-")
    .replace(/-$/, "");
  return `${stem}.${extension}`;
}

/**
 * Reads a file and decompresses it if it is gzipped. Throws if it exceeds `maxBytes`, before or after decompression.
 */
export async function readUploadedBytes(file: File, maxBytes = MAX_FILE_BYTES): Promise<Uint8Array> {
  assertFileSize(file.size, maxBytes);
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (!isGzip(bytes)) return bytes;

  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  const reader = file.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    size += chunk.value.length;
    if (size > maxBytes) assertFileSize(Number.POSITIVE_INFINITY, maxBytes);
    chunks.push(chunk.value);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/** Reads a file as text and decompresses it if it is gzipped. Throws if it exceeds `maxBytes`. */
export const readUploadedText = async (file: File, maxBytes?: number): Promise<string> =>
  decodeTextFile(await readUploadedBytes(file, maxBytes));

function assertFileSize(bytes: number, maxBytes: number): void {
  const problem = findFileTooLargeError(bytes, maxBytes);
  if (problem) throw new Error(problem);
}

/** Copies text to the clipboard. Returns a confirmation message, or instructions if the browser blocks access. */
export async function copyToClipboard(text: string, subject: string): Promise<string> {
  try {
    await navigator.clipboard.writeText(text);
    return `${subject} copied.`;
  } catch {
    // The user denied access, or the page is served over plain HTTP.
    return "Your browser blocked clipboard access. Select the text and copy it manually.";
  }
}

/** Renders a code block with a Copy button. `name` is the block's accessible name. */
export function renderCopyableCode(code: string, name: string): HTMLElement {
  const status = el("span", {role: "status"});
  const onClick = async () => {
    status.textContent = await copyToClipboard(code, "Text");
  };
  const copy = Object.assign(createButton("Copy", onClick), {ariaLabel: `Copy: ${name}`});
  const text = el("pre", {tabindex: "0", role: "group", "aria-label": name}, el("code", "", code));
  return el("div", "copyable", text, el("span", "row", copy, status));
}
