import {Document, isCollection, isNode, isPair, isScalar, Scalar, visit, type YAMLSeq} from "yaml";
import {type ConfigComponent, configRuleRow, fileIn} from "../../catalog/flags.js";
import type {ConfigTables} from "../../catalog/tables.js";
import {hasReached} from "../../catalog/versions.js";
import {type ConfigFile, type ConfigValue, configFile, plannedValue, withPlanned} from "./config-file.js";
import type {ConfigContext} from "./context.js";
import {setting} from "./flags.js";

/** Documents as YAML, separated by three dashes; pages load this lazily, as the serialiser is heavy. */
export function toYaml(...documents: readonly object[]): string {
  return yamlText(documents.map(yamlDocument));
}

const WIDTH = 110;

const isFlow = (node: unknown) => isCollection(node) && node.flow;

/**
 * Returns whether Go's YAML parser, which Kubernetes uses, reads the text as a number. It accepts more than either YAML
 * version: underscores anywhere, and a base prefix in either case or with a sign.
 */
function isGoNumber(text: string): boolean {
  const number = /^[-+]?(?:0x[\da-f]+|0o[0-7]+|0b[-+]?[01]+|(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?)$/i;
  return number.test(text.replaceAll("_", ""));
}

/**
 * What fits a line stands in one, in brackets; never a whole document, which Kustomize would take for JSON. Readers of YAML 1.1
 * take no colon or question mark there without quotes.
 */
function yamlDocument(content: object): Document {
  // Kubernetes reads YAML 1.1, where an unquoted no, on, 1_000, 1:30 or 2026-01-01 is not a string.
  const document = new Document(content, {aliasDuplicateObjects: false, compat: "yaml-1.1"});
  visit(document, (_, node, path) => {
    if (isScalar(node) && typeof node.value === "string" && isGoNumber(node.value)) node.type = Scalar.QUOTE_DOUBLE;
    if (isScalar(node) && /[:?]/.test(String(node.value)) && path.some(isFlow)) node.type = Scalar.QUOTE_DOUBLE;
    if (!isCollection(node) || path.length < 2) return;
    const text = JSON.stringify(node).replaceAll('"', "");
    node.flow = path.length + text.length <= WIDTH && !/\\n|stringData:|:=/.test(text) && !isInSecret(path);
  });
  return document;
}

const isInSecret = (path: readonly unknown[]) =>
  path.some((part) => isPair(part) && isScalar(part.key) && part.key.value === "stringData");

function yamlText(documents: readonly Document[]): string {
  return documents.map((document) => document.toString({lineWidth: 0, flowCollectionPadding: false})).join("---\n");
}

/** What stands in place of variables that clusterctl shall not fill in. */
type Placeholders = Readonly<Record<string, string>>;

/** Variables stand in quotes, so that they stay text, but for numbers and lists, which have a default; in Secrets as blocks, for their own quotes. */
export function templateYaml(
  documents: readonly object[],
  {
    comments = [],
    placeholders = {},
    once
  }: {comments?: readonly string[]; placeholders?: Placeholders; once?: true} = {}
): string {
  const written = documents.map(yamlDocument);
  for (const document of written) quoteVariables(document, placeholders);
  if (once) written.forEach(listOnce);
  const first = written[0]?.contents;
  if (comments.length && isNode(first)) first.commentBefore = comments.map((line) => ` ${line}`).join("\n");
  return yamlText(written);
}

/** A list of several lines that stands twice is named the second time. */
function listOnce(document: Document): void {
  const seen = new Map<string, YAMLSeq>();
  visit(document, {
    Seq(_, node) {
      const first = seen.get(JSON.stringify(node));
      if (!first && !node.flow) seen.set(JSON.stringify(node), node);
      return first && document.createAlias(first, "shared");
    }
  });
}

function quoteVariables(document: Document, placeholders: Placeholders): void {
  visit(document, {
    Scalar(key, node, path) {
      if (key === "key" || typeof node.value !== "string") return;
      if (isInSecret(path)) node.type = Scalar.BLOCK_LITERAL;
      else if (node.value.startsWith("${") && !/\n|:=/.test(node.value)) node.type = Scalar.QUOTE_DOUBLE;
      node.value = filled(node.value, placeholders);
    }
  });
}

function filled(text: string, placeholders: Placeholders): string {
  return Object.entries(placeholders).reduce((so, [name, value]) => so.replaceAll(name, value), text);
}

export function kustomization(folder: string, fields: object, about: string, values: ConfigValue[] = []): ConfigFile {
  const text = toYaml({apiVersion: "kustomize.config.k8s.io/v1beta1", kind: "Kustomization", ...fields});
  return configFile({path: `${folder}/kustomization.yaml`, text, about, values});
}

export type TemplateParams = Readonly<Record<string, unknown>>;

interface Filling extends Partial<Pick<ConfigFile, "path" | "values">> {
  readonly places?: TemplateParams;
}

type Source = Pick<ConfigContext, "tables" | "labels">;

/** A file of data/manifests with the values of the plan in its places. */
export function manifestFile(name: string, context: Source, filling: Filling = {}): ConfigFile {
  const {path = name, places = {}, values = []} = filling;
  const about = aboutText(fileIn(context.tables.manifests, name).about, places);
  return configFile({path, text: manifestText(name, context, places), about, values});
}

export function manifestText(name: string, {tables, labels}: Source, places: TemplateParams): string {
  const objects = renderObjectTemplate(fileIn(tables.manifests, name).documents, places) as {
    metadata?: {labels?: object};
  }[];
  const labelled = (one: (typeof objects)[number]) => ({...one.metadata, labels: {...one.metadata?.labels, ...labels}});
  return templateYaml(labels ? objects.map((one) => ({...one, metadata: labelled(one)})) : objects);
}

const aboutText = (comment: string, places: TemplateParams) =>
  String(renderObjectTemplate(comment, places)).replace(/\s+/g, " ").trim();

/** A script of data/scripts, whose first comment says what it is. `planned` are values of its variables. */
export function scriptFile(
  name: string,
  {tables}: Source,
  {path = name, places, planned = {}, values = []}: Filling & {planned?: Parameters<typeof withPlanned>[1]} = {}
): ConfigFile {
  const [, first = "", comment = "", rest = ""] =
    /^(#!.*\n)?((?:# .*\n)+)#\n([\s\S]*)/.exec(fileIn(tables.scripts, name)) ?? [];
  const text = withPlanned(first + (places ? renderTextTemplate(rest, places) : rest), planned);
  return configFile({path, text, about: aboutText(comment.replace(/^# /gm, ""), places ?? {}), values});
}

/** Objects of data/flags/objects.yaml with the values of the plan in their places. */
export function objectsOf({objects}: Pick<ConfigTables, "objects">, id: string, places: TemplateParams): object[] {
  const row = objects.find((one) => one.id === id);
  if (!row) throw new Error(`flags/objects.yaml: no row ${id}`);
  return renderObjectTemplate(row.objects, places) as object[];
}

export const plannedValues = ({tables}: Source, id: string, places: TemplateParams) =>
  (objectsOf(tables, `planned/${id}`, places) as ConfigValue[]).map(plannedValue);

/** The values that data/flags/settings.yaml has for a component, each held against the default of its version. */
export function settingsOf(
  component: ConfigComponent,
  context: ConfigContext,
  places: TemplateParams = {}
): ConfigValue[] {
  const rows = context.tables.settings.filter((row) => row.component === component);
  return rows
    .filter(({when}) => !when || placeValue(when, places))
    .map(({id, when, rule, of, value, why, ...row}) => {
      const own = rule ? configRuleRow(context, rule) : undefined;
      const filled = {...places, rule: own?.value, reason: own?.why};
      return setting(context, {
        ...row,
        ...(of ? {of} : {}),
        value: renderObjectTemplate(value, filled) as ConfigValue["value"],
        why: String(renderObjectTemplate(why, filled))
      });
    });
}

const PLACE = /\(\((\w+)( as text)?\)\)/g;
const ALONE = /^\(\(\w+\)\)$/;
const CONDITION = /^\(\((if|since|before) (!?[\w.]+)\)\)$/;
const EACH = /^\(\(each (\w+)\)\)$/;
const PHRASE = /\(\(if (!?\w+): (.*?)\)\)/gs;

/**
 * ((name)) stands for a value: a list joins the one around it, and a field without value goes. What stands below
 * ((if name)) belongs to the object around it where that value holds, and goes otherwise; so does text in
 * ((if name: text)), with !name where it does not hold, and what stands below ((since v1.8)) or ((before v1.8)), by the version among the places. Fields
 * below << belong there always. An item below ((each name)) is there for each of that list, with its fields as places.
 */
export function renderObjectTemplate(template: unknown, places: TemplateParams): unknown {
  if (typeof template === "string") return inPlaces(template, places);
  if (Array.isArray(template))
    return template.flatMap((item) => each(item, places) ?? joined(item, renderObjectTemplate(item, places)));
  if (typeof template !== "object" || template === null) return template;
  const fields = Object.entries(template).flatMap(([key, value]) => {
    const [, word, condition = ""] = CONDITION.exec(key) ?? [];
    if (!word && key !== "<<") return [[key, renderObjectTemplate(value, places)] as const];
    return word && !holds(word, condition, places) ? [] : Object.entries(renderObjectTemplate(value, places) ?? {});
  });
  const isGone = !fields.length && Object.keys(template).length > 0;
  return isGone ? undefined : Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

function each(item: unknown, places: TemplateParams): unknown[] | undefined {
  const [[key = "", body] = []] = typeof item === "object" ? Object.entries(item ?? {}) : [];
  const [, name] = EACH.exec(key) ?? [];
  if (!name) return undefined;
  return (placeValue(name, places) as TemplateParams[]).map((own) => renderObjectTemplate(body, {...places, ...own}));
}

const joined = (item: unknown, value: unknown) =>
  value === undefined ? [] : typeof item === "string" && ALONE.test(item) ? value : [value];

/** Without a version the newest counts. */
function holds(word: string, condition: string, places: TemplateParams): boolean {
  if (word === "if") return Boolean(placeValue(condition, places));
  const version = String(placeValue("version", places));
  return (version === "" || hasReached(version, condition)) === (word === "since");
}

/**
 * The same in Markdown and scripts: a line behind ((if name)) stands only where that value holds, as does all that follows
 * a heading, and a list has a line for each item.
 */
export function renderTextTemplate(template: string, places: TemplateParams): string {
  const stands = (text: string) => {
    const [, name] = GUARD.exec(text) ?? [];
    return name === undefined || Boolean(placeValue(name, places));
  };
  const linesOf = (part: string) =>
    part.split("\n").flatMap((line) => (stands(line) ? (inPlaces(line.replace(GUARD, ""), places) ?? []) : []));
  const parts = template.split(/^(?=(?:\(\(if !?\w+\)\) )?##+ )/m).filter(stands);
  const text = parts.map((part) => linesOf(part).join("\n")).join("");
  return `${text.replace(/\n{3,}/g, "\n\n").trimEnd()}\n`;
}

const GUARD = /^\(\(if (!?\w+)\)\) /;

function inPlaces(text: string, places: TemplateParams): unknown {
  const [whole, name = "", asText] = [...text.matchAll(PLACE)][0] ?? [];
  if (whole === text && !asText) return placeValue(name, places);
  return text
    .replace(PLACE, (_, one: string) => String(placeValue(one, places)))
    .replace(PHRASE, (_, condition: string, phrase: string) => (placeValue(condition, places) ? phrase : ""));
}

function placeValue(name: string, places: TemplateParams): unknown {
  if (name.startsWith("!")) return !placeValue(name.slice(1), places);
  if (!Object.hasOwn(places, name)) throw new Error(`no value for ((${name}))`);
  return places[name];
}

export const namesIn = (text: string) => [...text.matchAll(/\$\{([A-Z][A-Z0-9_]+)\}/g)].map(([, name = ""]) => name);
