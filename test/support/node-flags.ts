// Lists the Node.js flags of the processes that run tests. Their paths are relative to the repository.

/** With these flags, Node imports the TypeScript sources. */
export const TYPESCRIPT_FLAGS: readonly string[] = ["--import", "./scripts/register-typescript.js"];

/** With these flags, it also reads the frozen coefficients. */
export const FROZEN_DATA_FLAGS: readonly string[] = [...TYPESCRIPT_FLAGS, "--import", "./test/support/freeze.ts"];
