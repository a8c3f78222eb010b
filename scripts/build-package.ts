// Builds the CLI, the library and its type declarations for `npm pack`. Given a directory, it compiles only the CLI
// into that directory, which bin/headroom.js uses as a cache.

import {mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {build} from "esbuild";
import {bundleCli, bundleLibrary} from "./bundle.js";
import {generateLibraryDeclarations} from "./library-types.js";
import {formatThirdPartyNotices} from "./licenses.js";

const out = "build";
const DAY_MS = 86_400_000;

const [folder] = process.argv.slice(2);
if (folder) await compileInto(folder);
else await buildPackage();

async function buildPackage(): Promise<void> {
  rmSync(out, {recursive: true, force: true});
  mkdirSync(`${out}/command`, {recursive: true});

  const cliPackages = await bundleCli(`${out}/command`, {minify: true});
  await build({entryPoints: ["src/comment.ts"], outdir: out, format: "esm", minify: true});
  const libraryPackages = await bundleLibrary(`${out}/index.js`);

  writeFileSync(`${out}/index.d.ts`, `${generateLibraryDeclarations()}\n`);
  writeFileSync(
    `${out}/third-party-notices.txt`,
    formatThirdPartyNotices("package", [...cliPackages, ...libraryPackages])
  );
}

/** Compiles the CLI into a temporary directory and renames it when complete. It removes builds over a day old. */
async function compileInto(folder: string): Promise<void> {
  const partial = `${folder}.${process.pid}`;
  mkdirSync(partial, {recursive: true});

  for (const name of readdirSync(dirname(folder))) {
    const path = join(dirname(folder), name);
    if (Date.now() - statSync(path).mtimeMs > DAY_MS) rmSync(path, {recursive: true, force: true});
  }

  await bundleCli(partial);
  try {
    renameSync(partial, folder);
  } catch {
    rmSync(partial, {recursive: true}); // Another process finished the same build first.
  }
}
