/** Holds random meetings. `npm run fuzz -- walks` sets WALKS to a number of longer ones, or to steps to replay. */

import {range} from "d3-array";
import {test} from "vitest";
import {isFullRun, tries} from "../support/tries.js";
import {replay, walk} from "./walk/walk.js";

const {WALKS = String(tries(3, 3)), SEED = "1"} = process.env;
const options = {retry: 0, timeout: 1_800_000};

if (Number.isNaN(Number(WALKS))) test(WALKS, options, () => replay(WALKS));
else
  test.for(range(Number(SEED), Number(SEED) + Number(WALKS)))("walk %i finds no fault", options, async (seed) => {
    await walk(seed, isFullRun ? 20 : 8);
  });
