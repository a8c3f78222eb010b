// Gives property tests a fixed seed, so that every machine tries the same inputs. Set SEED=7 to try others.

import * as fc from "fast-check";
import {tries} from "./tries.js";

fc.configureGlobal({seed: Number(process.env.SEED ?? 1), numRuns: tries(100)});
