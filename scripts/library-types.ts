// Writes the types of the library from its comments and the published schemas: for build-package.ts.

import {readFileSync} from "node:fs";
import {limitClasses} from "../src/lib/catalog/vocabulary.js";

/** Files whose interfaces the library gives back as they are. */
const shared: Readonly<Record<string, readonly string[]>> = {
  "src/lib/engine/value.ts": ["Explanation"],
  "src/lib/risk/summary.ts": ["Summary", "Chance"],
  "src/lib/risk/risk.ts": ["LimitRisk"]
};

/** The types of the library, without a package that a user would have to install. */
export function declarations(): string {
  const classes = limitClasses.map((name) => JSON.stringify(name)).join(" | ");
  const others = Object.entries(shared).flatMap(([file, names]) =>
    documentedIn(readFileSync(file, "utf8")).filter(({name}) => names.includes(name))
  );
  const exported = [...documentedIn(readFileSync("src/library.ts", "utf8")), ...others];
  return [
    `/** What differs from the defaults. */\nexport interface ScenarioInput ${typeOf(schemaOf("scenario"))}`,
    `/** A plan; its JSON Schema is headroom.plan/2. */\nexport interface PlanFile ${typeOf(schemaOf("plan"))}`,
    `/** hard: it fails when passed; advice: a published maximum; policy: a cap of one's own. */\nexport type LimitClass = ${classes};`,
    ...exported.map(({comment, code, isFunction}) => `${comment}\nexport ${isFunction ? "declare " : ""}${code}`)
  ].join("\n\n");
}

/** The published schema of what the library takes or gives; the version of a file is none of a scenario's fields. */
function schemaOf(what: "scenario" | "plan"): JsonSchema {
  const schema: JsonSchema = JSON.parse(readFileSync(`schema/headroom.${what}.2.json`, "utf8"));
  if (what === "plan") return schema;
  const {schema: _, ...properties} = schema.properties ?? {};
  return {...schema, properties};
}

/** An exported function or interface of a source file, with what its comment says. */
interface Documented {
  readonly name: string;
  readonly isFunction: boolean;
  /** The comment as it stands. */
  readonly comment: string;
  /** The declaration without body and default values. */
  readonly code: string;
}

const declaration = /(\/\*\*(?:(?!\*\/).)*\*\/)\nexport ((?:function|interface) (\w+).*?\n\}\n)/gs;

/** The exported functions and interfaces of a source file that have a comment. */
export function documentedIn(source: string): Documented[] {
  return [...source.matchAll(declaration)].map(([, comment = "", text = "", name = ""]) => {
    const isFunction = text.startsWith("function");
    return {name, isFunction, comment, code: isFunction ? signatureOf(text) : text.trimEnd()};
  });
}

/** A parameter with a default is one that may be missing. */
function signatureOf(text: string): string {
  const [signature = ""] = text.split(" {\n", 1);
  return `${signature.replace(/(\w+): (\w+) = \{\}/g, "$1?: $2")};`;
}

/** The part of JSON Schema that Headroom's own schemas use. */
interface JsonSchema {
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly $comment?: string;
  /** Read in what was stored, and never written. */
  readonly deprecated?: boolean;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly JsonSchema[];
  readonly items?: JsonSchema;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: JsonSchema | boolean;
}

const plain: Readonly<Record<string, string>> = {
  integer: "number",
  number: "number",
  string: "string",
  boolean: "boolean",
  null: "null"
};

/** The comment of what stored plans may lack, and the library always gives. */
export const WRITTEN_TODAY = "Plans that were stored before this field came lack it.";

/**
 * The type of TypeScript that a JSON Schema describes, with its descriptions as comments.
 *
 * @throws Error where the schema says something that is not known here
 */
export function typeOf(schema: JsonSchema, indent = ""): string {
  if ("const" in schema) return JSON.stringify(schema.const);
  if (schema.enum) return schema.enum.map((value) => JSON.stringify(value)).join(" | ");
  if (schema.anyOf) {
    const written = schema.anyOf.filter(({deprecated}) => !deprecated);
    return [...new Set(written.map((one) => typeOf(one, indent)))].join(" | ");
  }
  if (schema.type === "array") return `readonly (${typeOf(schema.items ?? {}, indent)})[]`;
  if (schema.type === "object") return objectType(schema, indent);
  if (typeof schema.type === "string" && Object.hasOwn(plain, schema.type)) return plain[schema.type] ?? "";
  if (typeof schema.type === "object") return schema.type.map((type) => typeOf({...schema, type}, indent)).join(" | ");
  throw new Error(`no type for ${JSON.stringify(schema)}`);
}

function objectType({properties, required = [], additionalProperties}: JsonSchema, indent: string): string {
  if (!properties && typeof additionalProperties === "object")
    return `Readonly<Record<string, ${typeOf(additionalProperties, indent)}>>`;
  const inner = `${indent}  `;
  const lines = Object.entries(properties ?? {}).map(([key, schema]) => {
    const comment = schema.description ? `${inner}/** ${schema.description.replaceAll("*/", "* /")} */\n` : "";
    const isThere = required.includes(key) || schema.$comment === WRITTEN_TODAY;
    return `${comment}${inner}readonly ${nameOf(key)}${isThere ? "" : "?"}: ${typeOf(schema, inner)};\n`;
  });
  return `{\n${lines.join("")}${indent}}`;
}

function nameOf(key: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(key) ? key : JSON.stringify(key);
}
