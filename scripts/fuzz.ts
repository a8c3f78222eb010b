// Fuzzes every link and file parser with mutated text. `npm run fuzz -- 100000 42` sets the input count and the seed.

import fc from "fast-check";
import {mutated} from "../test/fuzz/mutated.js";
import {findReaderFault} from "../test/fuzz/reader-fault.js";
import {readers} from "../test/fuzz/readers.js";

const [inputs = 100_000, seed = Date.now() % 1e9] = process.argv.slice(2).map(Number);
const numRuns = Math.ceil(inputs / readers.length);
console.log(`${numRuns * readers.length} texts, seed ${seed}`);

for (const reader of readers) {
  const property = fc.property(mutated(reader.texts), (text) => {
    const fault = findReaderFault(reader, text);
    if (fault) throw new Error(fault);
  });
  const {failed, counterexample, errorInstance} = fc.check(property, {seed, numRuns, endOnFailure: true});
  console.log(
    `${reader.name}: ${failed ? `${(errorInstance as Error).message}\nfor ${JSON.stringify(counterexample)?.slice(0, 3_000)}` : "no finding"}`
  );
  if (failed) process.exitCode = 1;
}
