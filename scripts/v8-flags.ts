// Lists the V8 flags of the build's and the tests' processes, which allocate many short-lived objects.

/** A larger young generation is collected less often. */
export const v8Flags: readonly string[] = ["--min-semi-space-size=64", "--max-semi-space-size=64"];
