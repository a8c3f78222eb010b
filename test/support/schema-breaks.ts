// Detects breaking changes between two versions of a JSON schema.

/** The JSON Schema keywords that the published schemas use and that consumers rely on. */
interface Schema {
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly anyOf?: readonly Schema[];
}

/**
 * Lists the breaking changes by path: a field that was removed, changed type, became optional or lost an enum value.
 * Additions are not breaking.
 */
export function schemaBreaks(before: Schema, after: Schema | undefined, path = ""): string[] {
  if (!after) return [`${path} is gone`];
  if (before.anyOf) return before.anyOf.flatMap((option) => optionBreaks(option, after, path));
  if (after.anyOf) return optionBreaks(before, after, path);
  if ([before.type].flat().some((type) => ![after.type].flat().includes(type)))
    return [`${path} was ${before.type} and is ${after.type}`];
  if (before.const !== after.const) return [`${path} was ${before.const} and is ${after.const}`];
  const removedValues = (before.enum ?? []).filter((value) => !after.enum?.includes(value));
  const optional = (before.required ?? []).filter(
    (name) => after.properties?.[name] && !after.required?.includes(name)
  );
  const properties = Object.entries(before.properties ?? {});
  return [
    ...removedValues.map((value) => `${path} no longer knows ${value}`),
    ...optional.map((name) => `${path}/${name} may be missing`),
    ...properties.flatMap(([name, schema]) => schemaBreaks(schema, after.properties?.[name], `${path}/${name}`)),
    ...(before.items ? schemaBreaks(before.items, after.items, `${path}/*`) : []),
    ...valueBreaks(before, after, path)
  ];
}

/** Compares the value schemas of a map with arbitrary keys. */
function valueBreaks({additionalProperties: before}: Schema, {additionalProperties: after}: Schema, path: string) {
  if (typeof before !== "object") return [];
  return schemaBreaks(before, typeof after === "object" ? after : undefined, `${path}/*`);
}

/** Checks that one alternative still exists, and reports the differences from the closest new alternative. */
function optionBreaks(option: Schema, {anyOf, ...only}: Schema, path: string): string[] {
  const breaks = (anyOf ?? [only]).map((form) => schemaBreaks(option, form, path));
  return breaks.toSorted((a, b) => a.length - b.length)[0] ?? [];
}
