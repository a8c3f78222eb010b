import fc from "fast-check";
import {tries} from "./tries.js";

/** Properties are tried with the same inputs on every machine, so that a change is judged by itself; SEED=7 tries others. */
fc.configureGlobal({seed: Number(process.env.SEED ?? 1), numRuns: tries(100)});
