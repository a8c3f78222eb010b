import {html} from "htl";
import type {Scenario} from "../lib/scenario/fields.js";
import {decodeTextFile, findFileSizeProblem, isGzip, MAX_FILE_BYTES} from "../lib/text/files.js";

const REVOKE_MS = 10_000;

export function save(name: string, content: BlobPart, type = ""): void {
  const url = URL.createObjectURL(new Blob([content], {type}));
  html`<a href=${url} download=${name}></a>`.click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_MS);
}

/** Creates a Download menu: `downloads(download("BOM (CSV)", …), download("Plan (JSON)", …))`. */
export const downloads = (...files: readonly HTMLElement[]): HTMLElement => menu("Download", ...files);

/** Creates a button that opens a list of commands. Escape or a click elsewhere closes it. */
export function menu(title: string, ...commands: readonly HTMLElement[]): HTMLDetailsElement {
  const menu = html<HTMLDetailsElement>`<details class="downloads"><summary>${title}</summary><div>${commands}</div></details>`;
  const close = (event: Event) => {
    const isEscape = event instanceof KeyboardEvent && event.key === "Escape";
    if (isEscape) menu.querySelector("summary")?.focus();
    if (isEscape || !event.composedPath().includes(menu)) menu.open = false;
  };
  menu.addEventListener("toggle", () => {
    for (const type of ["pointerdown", "keyup"])
      if (menu.open) addEventListener(type, close);
      else removeEventListener(type, close);
  });
  return menu;
}

/** A button that asks for a file; the same one may be chosen again. */
export function fileButton(text: string, name: string, use: (file: File) => void, accept = ""): HTMLElement {
  const input = html<HTMLInputElement>`<input type="file" accept=${accept || false} hidden aria-label=${name}>`;
  input.addEventListener("change", () => {
    const [chosen] = input.files ?? [];
    input.value = "";
    if (chosen) use(chosen);
  });
  return html`<span><button type="button" onclick=${() => input.click()}>${text}</button>${input}</span>`;
}

export const TABLE_FILES = ".csv,.tsv,.txt,.xlsx,text/csv";

/** "headroom-bill-300-clusters.csv". */
export function fileName(what: string, {name, clusters}: Pick<Scenario, "name" | "clusters">, ending: string): string {
  const of = (name || `${clusters} clusters`)
    .toLowerCase()
    .normalize("NFC")
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, "-")
    .replace(/^-|-$/g, "");
  return `headroom-${what}${of && `-${of}`}.${ending}`;
}

/** @throws Error that says which size a file may have; a small file can hold a large one */
export async function readBytes(file: File, most = MAX_FILE_BYTES): Promise<Uint8Array> {
  refuse(file.size, most);
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (!isGzip(bytes)) return bytes;
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  const reader = file.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    size += part.value.length;
    if (size > most) refuse(Number.POSITIVE_INFINITY, most);
    parts.push(part.value);
  }
  return new Uint8Array(await new Blob(parts).arrayBuffer());
}

export const readText = async (file: File, most?: number) => decodeTextFile(await readBytes(file, most));

function refuse(bytes: number, most: number): void {
  const problem = findFileSizeProblem(bytes, most);
  if (problem) throw new Error(problem);
}

/** Copies a text, and says so or what to do where the browser refuses. */
export async function copy(text: string, what: string): Promise<string> {
  try {
    await navigator.clipboard.writeText(text);
    return `${what} copied.`;
  } catch {
    return "Your browser blocked clipboard access. Select the text and copy it manually."; // refused, or a page over plain http
  }
}

export function copyable(code: string, name: string): HTMLElement {
  const said = html`<span role="status"></span>`;
  const press = async () => {
    said.textContent = await copy(code, "Text");
  };
  return html`<div class="copyable"><pre tabindex="0" role="group" aria-label=${name}><code>${code}</code></pre>
    <span class="row"><button type="button" aria-label=${`Copy: ${name}`} onclick=${press}>Copy</button>${said}</span></div>`;
}
