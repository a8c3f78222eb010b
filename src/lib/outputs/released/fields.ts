// Lists the fields of a released format explicitly. A new internal property then stays out of the format, and renaming
// one is a type error.

/** Copies the named properties in the given order, and skips those that are absent. */
export function pickFields<Source extends object, const Key extends keyof Source>(
  source: Source,
  keys: readonly Key[]
): Pick<Source, Key> {
  return Object.fromEntries(keys.flatMap((key) => (key in source ? [[key, source[key]]] : []))) as Pick<Source, Key>;
}
