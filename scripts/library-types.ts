// Generates the library's type declarations from its source comments and the published JSON Schemas.

import {readFileSync} from "node:fs";
import {buildTypedSchema, listStoredFieldSchemas} from "../src/data/scenario-schema.js";
import {capacityLimitSeverities} from "../src/lib/inputs/catalog/vocabulary.js";

/** Lists, per source file, the internal interfaces that the library returns unchanged. */
const reexportedInterfaces: Readonly<Record<string, readonly string[]>> = {
  "src/lib/common/engine/value.ts": ["Explanation"],
  "src/lib/analyses/risk/summary.ts": ["Summary", "Chance"],
  "src/lib/analyses/risk/risk.ts": ["LimitRisk"],
  "src/lib/analyses/regions/rows.ts": ["RegionRow", "LinkRow"],
  "src/lib/outputs/assumption-rows.ts": ["AssumptionRow"],
  "src/lib/outputs/notebook-rows.ts": [
    "CostColumns",
    "HardwareColumns",
    "FleetColumns",
    "BomRow",
    "ForecastRow",
    "DesignRow",
    "SweepRow",
    "TcoColumns"
  ]
};

/** Generates the text of the library's index.d.ts, which imports no other package. */
export function generateLibraryDeclarations(): string {
  const classes = capacityLimitSeverities.map((name) => JSON.stringify(name)).join(" | ");
  const others = Object.entries(reexportedInterfaces).flatMap(([file, names]) =>
    extractDocumentedExports(readFileSync(file, "utf8")).filter(({name}) => names.includes(name))
  );
  const exported = [...extractDocumentedExports(readFileSync("src/library.ts", "utf8")), ...others];
  return [
    ...declareScenarioTypes(),
    declarePlanType(),
    `/** A limit is "hard" if exceeding it causes a failure, "advice" if it is a published maximum, and "policy" if you set it. */\nexport type LimitClass = ${classes};`,
    // The source calls this type LimitSeverity, and its published name must not change.
    "type LimitSeverity = LimitClass;",
    ...exported.map(
      ({comment, code, isFunction}) => `${comment}\nexport ${isFunction ? "declare " : ""}${selectScenarioTypes(code)}`
    )
  ].join("\n\n");
}

function declarePlanType(): string {
  const schema: JsonSchema = JSON.parse(readFileSync("schema/headroom.plan.3.json", "utf8"));
  const scenario = {...schema.properties?.scenario, typeName: "StoredScenario"};
  const type = convertJsonSchemaToType({...schema, properties: {...schema.properties, scenario}});
  return `/** A plan; its JSON Schema is headroom.plan/3. */\nexport interface PlanFile ${type}`;
}

/** Declares the types of a scenario: as programs write it, and as Headroom returns it. */
function declareScenarioTypes(): string[] {
  const written = buildTypedSchema() as JsonSchema;
  const stored = {type: "object", properties: {...written.properties, ...listStoredFieldSchemas()}} as JsonSchema;
  const schema = {type: "string", description: "The schema ID of a scenario file."};
  const classes = {...written.properties?.classes, items: {typeName: "FleetRow"}};
  const settings = {...written, properties: {...written.properties, schema, classes}};
  return [
    `/** The settings that differ from the defaults, in any form that a scenario file allows. */\nexport interface ScenarioInput ${convertJsonSchemaToType(settings)}`,
    "/** Another name for `ScenarioInput`. */\nexport type ScenarioSettings = ScenarioInput;",
    `/** Settings as Headroom returns them, without short forms. */\nexport interface StoredScenario ${convertJsonSchemaToType(stored)}`,
    '/** A row of the fleet table: a group of similar clusters. */\nexport type FleetRow = Omit<StoredRow, "machineDeployments"> & Partial<Pick<StoredRow, "machineDeployments">>;',
    'type StoredRow = NonNullable<StoredScenario["classes"]>[number];'
  ];
}

/** Makes a declaration return the stored form of a scenario. */
function selectScenarioTypes(code: string): string {
  return code.replace(/(readonly scenario|\)): ScenarioInput/g, "$1: StoredScenario");
}

/** An exported function or interface in a source file, with its doc comment. */
interface DocumentedExport {
  readonly name: string;
  readonly isFunction: boolean;
  /** The doc comment is verbatim, including its delimiters. */
  readonly comment: string;
  /** The declaration has no function body or default values. */
  readonly code: string;
}

const declaration = /(\/\*\*(?:(?!\*\/).)*\*\/)\nexport ((?:function|interface) (\w+).*?\n\}\n)/gs;

/** Extracts the exported functions and interfaces that have a doc comment from TypeScript source text. */
export function extractDocumentedExports(source: string): DocumentedExport[] {
  return [...source.matchAll(declaration)].map(([, comment = "", text = "", name = ""]) => {
    const isFunction = text.startsWith("function");
    return {name, isFunction, comment, code: isFunction ? extractSignature(text) : text.trimEnd()};
  });
}

/** Returns a function's signature, in which each parameter that defaults to `{}` becomes optional. */
function extractSignature(text: string): string {
  const [signature = ""] = text.split(" {\n", 1);
  return `${signature.replace(/(\w+): (\S+) = \{\}/g, "$1?: $2")};`;
}

/** The subset of JSON Schema that Headroom's schemas use. */
interface JsonSchema {
  /** A declared type to use instead of the schema. It is not part of JSON Schema. */
  readonly typeName?: string;
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly $comment?: string;
  /** A deprecated form is accepted in stored files, but is never written. */
  readonly deprecated?: boolean;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly JsonSchema[];
  readonly items?: JsonSchema;
  readonly prefixItems?: readonly JsonSchema[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: JsonSchema | boolean;
}

const primitiveTypes: Readonly<Record<string, string>> = {
  integer: "number",
  number: "number",
  string: "string",
  boolean: "boolean",
  null: "null"
};

/**
 * Converts a JSON Schema to the source text of a TypeScript type, with its descriptions as doc comments.
 *
 * @throws Error if the schema has an unsupported type
 */
export function convertJsonSchemaToType(schema: JsonSchema, indent = ""): string {
  if (schema.typeName) return schema.typeName;
  if (Object.keys(schema).every((key) => key === "description" || key === "$comment")) return "unknown";
  if ("const" in schema) return JSON.stringify(schema.const);
  if (schema.enum) return schema.enum.map((value) => JSON.stringify(value)).join(" | ");
  if (schema.anyOf) {
    const currentForms = schema.anyOf.filter(({deprecated}) => !deprecated);
    return [...new Set(currentForms.map((form) => convertJsonSchemaToType(form, indent)))].join(" | ");
  }
  if (schema.prefixItems)
    return `readonly [${schema.prefixItems.map((item) => convertJsonSchemaToType(item, indent)).join(", ")}]`;
  if (schema.type === "array") return `readonly (${convertJsonSchemaToType(schema.items ?? {}, indent)})[]`;
  if (schema.type === "object") return convertObjectSchema(schema, indent);
  if (typeof schema.type === "string" && Object.hasOwn(primitiveTypes, schema.type))
    return primitiveTypes[schema.type] ?? "";
  if (typeof schema.type === "object")
    return schema.type.map((type) => convertJsonSchemaToType({...schema, type}, indent)).join(" | ");
  throw new Error(`no type for ${JSON.stringify(schema)}`);
}

function convertObjectSchema({properties, required = [], additionalProperties}: JsonSchema, indent: string): string {
  if (!properties && typeof additionalProperties === "object") {
    const allowsAnyValue = !Object.keys(additionalProperties).length;
    return `Readonly<Record<string, ${allowsAnyValue ? "unknown" : convertJsonSchemaToType(additionalProperties, indent)}>>`;
  }
  const inner = `${indent}  `;
  const lines = Object.entries(properties ?? {}).map(([key, schema]) => {
    const comment = schema.description ? `${inner}/** ${schema.description.replaceAll("*/", "* /")} */\n` : "";
    const isRequired = required.includes(key);
    return `${comment}${inner}readonly ${formatPropertyName(key)}${isRequired ? "" : "?"}: ${convertJsonSchemaToType(schema, inner)};\n`;
  });
  return `{\n${lines.join("")}${indent}}`;
}

function formatPropertyName(key: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(key) ? key : JSON.stringify(key);
}
