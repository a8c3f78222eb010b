// Runs more random tests than the suites do.
//
//   npm run fuzz -- 100000 42                    Gives the link and file parsers this many texts, with this seed.
//   npm run fuzz -- walks 30 42                  Holds this many meetings in a browser, from this seed onward.
//   npm run fuzz -- walks "Bank; provider aws"   Replays the steps of one.

import {spawnSync} from "node:child_process";
import * as fc from "fast-check";
import {mutated} from "../test/fuzz/mutated.js";
import {findReaderFault} from "../test/fuzz/reader-fault.js";
import {readers} from "../test/fuzz/readers.js";

const args = process.argv.slice(2);
const newSeed = Date.now() % 1e9;

if (args[0] === "walks") fuzzSite(...args.slice(1));
else await fuzzParsers(...args.map(Number));

function fuzzSite(walks = "30", seed = String(newSeed)): void {
  const command = [
    "node_modules/vitest/vitest.mjs",
    "run",
    "--project=deep-site",
    "--reporter=verbose",
    "random-walks"
  ];
  const env = {...process.env, WALKS: walks, SEED: seed};
  process.exitCode = spawnSync(process.execPath, command, {env, stdio: "inherit"}).status ?? 1;
}

async function fuzzParsers(inputs = 100_000, seed = newSeed): Promise<void> {
  const numRuns = Math.ceil(inputs / readers.length);
  console.log(`${numRuns * readers.length} texts, seed ${seed}`);

  for (const reader of readers) {
    const property = fc.property(mutated(reader.texts), (text) => {
      const fault = findReaderFault(reader, text);
      if (fault) throw new Error(fault);
    });
    try {
      await fc.assert(property, {seed, numRuns, endOnFailure: true});
      console.log(`${reader.name}: no finding`);
    } catch (error) {
      const {message, cause} = error as Error;
      console.log(`${reader.name}: ${(cause as Error).message}\n${message.slice(0, 3_000)}`);
      process.exitCode = 1;
    }
  }
}
