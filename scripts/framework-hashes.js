// Makes Framework hash each module once per build. It otherwise looks up all of a module's dependencies again for every
// import of that module. The build preloads this file. The preview must not, because its files change.

import {LoaderResolver} from "@observablehq/framework/dist/loader.js";

const methods = ["getSourceFileHash", "getOutputFileHash", "getModuleHash", "getLocalModuleHash", "resolveImportPath"];

for (const name of methods) {
  const compute = LoaderResolver.prototype[name];
  /** @type {Map<string, string | Promise<string>>} */
  const results = new Map();

  /** @param {string} path */
  LoaderResolver.prototype[name] = function (path) {
    if (!results.has(path)) results.set(path, compute.call(this, path));
    return results.get(path);
  };
}
