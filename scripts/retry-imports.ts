// Makes the built site's dynamic imports retryable. Chromium remembers a failed import until the page is reloaded, so
// another attempt needs another URL.

import {transformSync} from "esbuild";

const DYNAMIC_IMPORT = /\bimport\((?="\.)/g;

// All chunks share the failure counts, so that they get the same instance of a module.
const {code: helper} = transformSync(
  `function importRetryably(path) {
    const {href} = new URL(path, import.meta.url);
    const failures = (globalThis.headroomImportFailures ??= {});
    const count = failures[href] ?? 0;
    return import(count ? href + "?retry=" + count : href).catch((error) => {
      failures[href] = count + 1;
      throw error;
    });
  }`,
  {minify: true}
);

/** Rewrites a bundled module, so that a dynamic import that has failed makes a new request when it next runs. */
export function makeImportsRetryable(source: string): string {
  const rewritten = source.replace(DYNAMIC_IMPORT, "importRetryably(");
  return rewritten === source ? source : `${rewritten}\n${helper}`;
}
