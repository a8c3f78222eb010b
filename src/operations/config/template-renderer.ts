// Renders the templates in data/manifests, data/scripts and data/flags, and serializes objects as YAML.
//
// Template syntax
//
// Directives use double parentheses, so `${NAME}` and `{{ … }}` pass through to the shell, clusterctl and Helm.
// A directive that names a missing parameter throws an error; a parameter that is set to `undefined` is allowed.
//
// In any string:
//
//   ((name))            Inserts a parameter. If it is the entire string, the value keeps its type: a field whose value
//                       is `undefined` is omitted, and an array is spliced into the enclosing list.
//   ((name as text))    Inserts a parameter as a string, even if it is the entire string.
//   ((if name: text))   Inserts the text if the parameter is truthy.
//
// As a key in an object template (`renderParsedYamlTemplate`):
//
//   ((if name)):        Merges the nested fields into the enclosing object if the parameter is truthy.
//   ((since v1.8)):     Merges the nested fields if the `version` parameter is v1.8 or later. An empty version counts
//                       as the newest.
//   ((before v1.8)):    Merges the nested fields if the `version` parameter is earlier than v1.8.
//   <<:                 Always merges the nested fields, as in `<<: ((name))`.
//   - ((each name)):    Repeats the nested value for each element of an array, with the element's fields as additional
//                       parameters. It must be the only key of a list item.
//
//   An object whose keys are all false conditions is omitted.
//
// In a script or Markdown template (`renderTextTemplate`):
//
//   ((if name)) line    Keeps the line if the parameter is truthy. Before a `##` or deeper heading, the condition
//                       applies to everything up to the next such heading.
//   ((name))            On a line by itself, writes one line for each element of an array, and no line for `undefined`.
//
// Every form of `if` also accepts `!name`, which negates the condition.
//
// For example, with the parameters `{version: "v1.9", isLarge: false, pods: [{pod: "a"}, {pod: "b"}]}`, the template
//
//   ((if isLarge)):
//     replicas: 3
//   ((since v1.8)):
//     paused: false
//   targets:
//     - ((each pods)):
//         name: prometheus-((pod))
//
// renders as `{paused: false, targets: [{name: "prometheus-a"}, {name: "prometheus-b"}]}`.

import {Document, isNode, isPair, isScalar, Scalar, visit} from "yaml";
import {
  type ConfigurableComponentId,
  getBundledScriptOrManifest,
  getDeploymentConfigParameterRow
} from "../../lib/inputs/catalog/flags.js";
import {isVersionAtLeast} from "../../lib/inputs/catalog/versions.js";
import {
  type ConfigFile,
  type ConfigSettingWithRationale,
  createConfigFile,
  createSettingWithoutDefault,
  setScriptVariables
} from "./config-file.js";
import type {ConfigGenerationInputs} from "./context.js";
import {createFlagSetting} from "./flags.js";
import type {DeploymentConfigTables} from "./tables.js";

/**
 * Serializes objects as a multi-document YAML text. Pages import this module lazily, because the YAML library is large.
 */
export function toYaml(...documents: readonly object[]): string {
  return yamlText(documents.map(yamlDocument));
}

/**
 * Returns whether Go's YAML parser, which Kubernetes uses, reads the text as a number. It accepts more than either YAML
 * version: underscores anywhere, and a base prefix in either case or with a sign.
 */
function isGoNumber(text: string): boolean {
  const number = /^[-+]?(?:0x[\da-f]+|0o[0-7]+|0b[-+]?[01]+|(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?)$/i;
  return number.test(text.replaceAll("_", ""));
}

/** Creates a YAML document in block style, so that a change to one value is a one-line diff. */
function yamlDocument(content: object): Document {
  // Kubernetes reads YAML 1.1, where an unquoted no, on, 1_000, 1:30 or 2026-01-01 is not a string.
  const document = new Document(content, {aliasDuplicateObjects: false, compat: "yaml-1.1"});
  visit(document, (_, node) => {
    if (isScalar(node) && typeof node.value === "string" && isGoNumber(node.value)) node.type = Scalar.QUOTE_DOUBLE;
  });
  return document;
}

const isInSecret = (path: readonly unknown[]) =>
  path.some((ancestor) => isPair(ancestor) && isScalar(ancestor.key) && ancestor.key.value === "stringData");

function yamlText(documents: readonly Document[]): string {
  return documents.map((document) => document.toString({lineWidth: 0})).join("---\n");
}

/** Maps variable references, such as `${CLUSTER_NAME}`, to literal text that replaces them before clusterctl can. */
type Placeholders = Readonly<Record<string, string>>;

/**
 * Serializes objects as YAML that stays valid after clusterctl substitutes its `${NAME}` variables.
 *
 * Variables are quoted so that they remain strings, except those with a `:=` default, which hold numbers or lists.
 * Secret values use block scalars, because they can contain quotes.
 */
export function toClusterctlTemplateYaml(
  documents: readonly object[],
  {comments = [], placeholders = {}}: {comments?: readonly string[]; placeholders?: Placeholders} = {}
): string {
  const yamlDocuments = documents.map(yamlDocument);
  for (const document of yamlDocuments) quoteVariables(document, placeholders);

  const first = yamlDocuments[0]?.contents;
  if (comments.length && isNode(first)) first.commentBefore = comments.map((line) => ` ${line}`).join("\n");
  return yamlText(yamlDocuments);
}

function quoteVariables(document: Document, placeholders: Placeholders): void {
  visit(document, {
    Scalar(key, node, path) {
      if (key === "key" || typeof node.value !== "string") return;
      if (isInSecret(path)) node.type = Scalar.BLOCK_LITERAL;
      else if (node.value.startsWith("${") && !/\n|:=/.test(node.value)) node.type = Scalar.QUOTE_DOUBLE;
      node.value = replacePlaceholders(node.value, placeholders);
    }
  });
}

function replacePlaceholders(text: string, placeholders: Placeholders): string {
  return Object.entries(placeholders).reduce((result, [name, value]) => result.replaceAll(name, value), text);
}

export function createKustomizationFile(
  folder: string,
  fields: object,
  about: string,
  values: ConfigSettingWithRationale[] = []
): ConfigFile {
  const text = toYaml({apiVersion: "kustomize.config.k8s.io/v1beta1", kind: "Kustomization", ...fields});
  return createConfigFile({path: `${folder}/kustomization.yaml`, text, about, values});
}

/** The values that a manifest or script template can refer to by name. */
export type ManifestTemplateParams = Readonly<Record<string, unknown>>;

interface RenderOptions extends Partial<Pick<ConfigFile, "path" | "values">> {
  readonly params?: ManifestTemplateParams;
}

type TemplateSource = Pick<ConfigGenerationInputs, "tables" | "labels">;

/** Renders a template from data/manifests as a generated file. The output path defaults to the template's name. */
export function renderManifestFile(name: string, context: TemplateSource, options: RenderOptions = {}): ConfigFile {
  const {path = name, params = {}, values = []} = options;
  const about = renderDescription(getBundledScriptOrManifest(context.tables.manifests, name).about, params);
  return createConfigFile({path, text: renderManifestText(name, context, params), about, values});
}

export function renderManifestText(
  name: string,
  {tables, labels}: TemplateSource,
  params: ManifestTemplateParams
): string {
  const objects = renderParsedYamlTemplate(getBundledScriptOrManifest(tables.manifests, name).documents, params) as {
    metadata?: {labels?: object};
  }[];
  const withLabels = (object: (typeof objects)[number]) => ({
    ...object.metadata,
    labels: {...object.metadata?.labels, ...labels}
  });
  return toClusterctlTemplateYaml(
    labels ? objects.map((object) => ({...object, metadata: withLabels(object)})) : objects
  );
}

const renderDescription = (comment: string, params: ManifestTemplateParams) =>
  String(renderParsedYamlTemplate(comment, params)).replace(/\s+/g, " ").trim();

/**
 * Renders a script from data/scripts as a generated file, whose description is the script's opening comment. The
 * `planned` option maps shell variable names to values that replace those in the script.
 */
export function renderScriptFile(
  name: string,
  {tables}: TemplateSource,
  {
    path = name,
    params,
    planned = {},
    values = []
  }: RenderOptions & {planned?: Parameters<typeof setScriptVariables>[1]} = {}
): ConfigFile {
  const [, first = "", comment = "", rest = ""] =
    /^(#!.*\n)?((?:# .*\n)+)#\n([\s\S]*)/.exec(getBundledScriptOrManifest(tables.scripts, name)) ?? [];
  const text = setScriptVariables(first + (params ? renderTextTemplate(rest, params) : rest), planned);
  return createConfigFile({path, text, about: renderDescription(comment.replace(/^# /gm, ""), params ?? {}), values});
}

/** Renders the Kubernetes objects of the template named `id` in data/flags/objects.yaml. Throws if there is none. */
export function renderKubernetesObjectsByTemplateId(
  {objects}: Pick<DeploymentConfigTables, "objects">,
  id: string,
  params: ManifestTemplateParams
): object[] {
  const row = objects.find((candidate) => candidate.id === id);
  if (!row) throw new Error(`flags/objects.yaml: no row ${id}`);
  return renderParsedYamlTemplate(row.objects, params) as object[];
}

/**
 * Renders the Kubernetes objects of the template named `id` in data/flags/objects.yaml. Returns an empty list if there
 * is no such template, since some exist only for certain providers.
 */
export const renderObjectsIfTemplateExists: typeof renderKubernetesObjectsByTemplateId = (tables, id, params) =>
  tables.objects.some((row) => row.id === id) ? renderKubernetesObjectsByTemplateId(tables, id, params) : [];

/**
 * Returns the settings (name, value and reason) listed under `planned/<id>` in data/flags/objects.yaml, with `params`
 * filled in. These settings have no upstream default.
 */
export const renderSettingsWithoutDefaults = (
  {tables}: TemplateSource,
  id: string,
  params: ManifestTemplateParams
): ConfigSettingWithRationale[] =>
  (renderKubernetesObjectsByTemplateId(tables, `planned/${id}`, params) as ConfigSettingWithRationale[]).map(
    createSettingWithoutDefault
  );

/**
 * Renders a component's settings from data/flags/settings.yaml, and compares each with the target version's default.
 */
export function renderComponentFlagSettings(
  component: ConfigurableComponentId,
  context: ConfigGenerationInputs,
  params: ManifestTemplateParams = {}
): ConfigSettingWithRationale[] {
  const rows = context.tables.settings.filter((row) => row.component === component);
  return rows
    .filter(({when}) => !when || getParameter(when, params))
    .map(({id, when, rule, of: owner, value, why, ...row}) => {
      const ruleRow = rule ? getDeploymentConfigParameterRow(context, rule) : undefined;
      const rowParams = {...params, rule: ruleRow?.value, reason: ruleRow?.why};
      return createFlagSetting(context, {
        ...row,
        ...(owner ? {of: owner} : {}),
        value: renderParsedYamlTemplate(value, rowParams) as ConfigSettingWithRationale["value"],
        why: String(renderParsedYamlTemplate(why, rowParams))
      });
    });
}

const PARAMETER = /\(\((\w+)( as text)?\)\)/g;
const LONE_PARAMETER = /^\(\(\w+\)\)$/;
const CONDITION = /^\(\((if|since|before) (!?[\w.]+)\)\)$/;
const EACH = /^\(\(each (\w+)\)\)$/;
const CONDITIONAL_TEXT = /\(\(if (!?\w+): (.*?)\)\)/gs;

/** Renders a parsed YAML template by applying its `((…))` directives: substitutions, conditions and loops. */
export function renderParsedYamlTemplate(template: unknown, params: ManifestTemplateParams): unknown {
  if (typeof template === "string") return renderString(template, params);
  if (Array.isArray(template))
    return template.flatMap(
      (item) => expandEach(item, params) ?? toListItems(item, renderParsedYamlTemplate(item, params))
    );
  if (typeof template !== "object" || template === null) return template;

  const fields = Object.entries(template).flatMap(([key, value]) => {
    const [, keyword, condition = ""] = CONDITION.exec(key) ?? [];
    if (!keyword && key !== "<<") return [[key, renderParsedYamlTemplate(value, params)] as const];
    return keyword && !evaluateCondition(keyword, condition, params)
      ? []
      : Object.entries(renderParsedYamlTemplate(value, params) ?? {});
  });
  const isOmitted = !fields.length && Object.keys(template).length > 0;
  return isOmitted ? undefined : Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

function expandEach(item: unknown, params: ManifestTemplateParams): unknown[] | undefined {
  const [[key = "", body] = []] = typeof item === "object" ? Object.entries(item ?? {}) : [];
  const [, name] = EACH.exec(key) ?? [];
  if (!name) return undefined;
  return (getParameter(name, params) as ManifestTemplateParams[]).map((element) =>
    renderParsedYamlTemplate(body, {...params, ...element})
  );
}

const toListItems = (item: unknown, value: unknown) =>
  value === undefined ? [] : typeof item === "string" && LONE_PARAMETER.test(item) ? value : [value];

/**
 * Evaluates a template condition. `((if name))` tests whether a parameter is truthy. `((since v1.8))` and
 * `((before v1.8))` test `params.version`, where "" means the newest version.
 */
function evaluateCondition(keyword: string, condition: string, params: ManifestTemplateParams): boolean {
  if (keyword === "if") return Boolean(getParameter(condition, params));
  const version = String(getParameter("version", params));
  return (version === "" || isVersionAtLeast(version, condition)) === (keyword === "since");
}

/**
 * Renders a script or Markdown template. It fills in `((name))` placeholders, and drops lines and Markdown sections
 * whose `((if name))` condition is false.
 */
export function renderTextTemplate(template: string, params: ManifestTemplateParams): string {
  const isIncluded = (text: string) => {
    const [, name] = LINE_CONDITION.exec(text) ?? [];
    return name === undefined || Boolean(getParameter(name, params));
  };
  const renderLines = (section: string) =>
    section
      .split("\n")
      .flatMap((line) => (isIncluded(line) ? (renderString(line.replace(LINE_CONDITION, ""), params) ?? []) : []));

  const sections = template.split(/^(?=(?:\(\(if !?\w+\)\) )?##+ )/m).filter(isIncluded);
  const text = sections.map((section) => renderLines(section).join("\n")).join("");
  return `${text.replace(/\n{3,}/g, "\n\n").trimEnd()}\n`;
}

const LINE_CONDITION = /^\(\(if (!?\w+)\)\) /;

function renderString(text: string, params: ManifestTemplateParams): unknown {
  const [match, name = "", asText] = [...text.matchAll(PARAMETER)][0] ?? [];
  if (match === text && !asText) return getParameter(name, params);
  return text
    .replace(PARAMETER, (_, key: string) => String(getParameter(key, params)))
    .replace(CONDITIONAL_TEXT, (_, condition: string, phrase: string) =>
      getParameter(condition, params) ? phrase : ""
    );
}

function getParameter(name: string, params: ManifestTemplateParams): unknown {
  if (name.startsWith("!")) return !getParameter(name.slice(1), params);
  if (!Object.hasOwn(params, name)) throw new Error(`no value for ((${name}))`);
  return params[name];
}

/** Returns the name in each `${NAME}` reference in a text, including repeats. */
export const findVariableReferences = (text: string): string[] =>
  [...text.matchAll(/\$\{([A-Z][A-Z0-9_]+)\}/g)].map(([, name = ""]) => name);
