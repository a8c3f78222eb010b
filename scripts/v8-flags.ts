// Lists the V8 flags of the build's and the tests' processes, which allocate many short-lived objects.

/** A larger young generation is collected less often. src/start.ts explains the flags for Node 20. */
export const v8Flags: readonly string[] = [
  "--min-semi-space-size=64",
  "--max-semi-space-size=64",
  ...(process.version.startsWith("v20.")
    ? ["--interrupt-budget=400000", "--max-inlined-bytecode-size-cumulative=200", "--no-parallel-scavenge"]
    : [])
];
