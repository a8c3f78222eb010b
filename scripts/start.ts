// `npm start` builds the site if its sources have changed, and serves it. It accepts `--port` and `--host`.

import {spawnSync} from "node:child_process";
import {parseArgs} from "node:util";
import {serveSite} from "../src/system/serve-site.js";
import {isBuildCurrent} from "./build-stamp.js";

const DEFAULT_PORT = 3000;

try {
  const {port, host} = readOptions();

  if (isBuildCurrent()) console.log("The site in dist/ is up to date.");
  else if (spawnSync("npm run --silent build", {shell: true, stdio: "inherit"}).status !== 0)
    throw new Error("the build failed.");

  const address = await serveSite({port, host}).catch((error) => {
    if (error.cause?.code !== "EADDRINUSE") throw error;
    console.log(`Port ${port} is in use, so Headroom uses another.`);
    return serveSite({port: 0, host});
  });
  console.log(`Press Ctrl+C to stop. Headroom is running at ${address}`);
} catch (error) {
  console.error(`npm start: ${(error as Error).message}`);
  process.exitCode = 1;
}

/** Reads the flags, or else the PORT and HOST variables. `--host` without an address means every interface. */
function readOptions(): {port: number; host: string} {
  const args = process.argv.slice(2).map((arg, index, all) => {
    const lacksValue = all[index + 1]?.startsWith("-") ?? true;
    return arg === "--host" && lacksValue ? "--host=0.0.0.0" : arg;
  });
  const {values} = parseArgs({args, options: {port: {type: "string", short: "p"}, host: {type: "string", short: "H"}}});

  const port = values.port ?? process.env.PORT ?? String(DEFAULT_PORT);
  if (!/^\d+$/.test(port) || Number(port) > 65_535)
    throw new Error(`--port must be a number from 0 to 65535, such as 8080, got "${port}"`);
  return {port: Number(port), host: values.host ?? process.env.HOST ?? "localhost"};
}
