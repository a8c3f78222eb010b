// Defines a generated configuration file and the settings that it contains.

import type {ConfigurableComponentId} from "../../lib/inputs/catalog/flags.js";

/** A generated manifest, script or document, with the settings that went into it. */
export interface ConfigFile {
  /** The path relative to the output directory, such as controllers/kustomization.yaml. */
  readonly path: string;
  readonly language: (typeof languages)[keyof typeof languages];
  readonly text: string;
  /** A short description of the file and how to apply it. */
  readonly about: string;
  /** The settings in the file, including those omitted from its text because they equal the default. */
  readonly values: readonly ConfigSettingWithRationale[];
  /** Whether only the owner may read the file, because it can contain secrets. */
  readonly isPrivate?: boolean;
}

/** Maps file extensions to languages. */
const languages = {yaml: "yaml", sh: "shell", json: "json", md: "markdown"} as const;

type NewFile = Pick<ConfigFile, "path" | "text" | "about"> & Partial<Pick<ConfigFile, "values">>;

/** Creates a generated file, and derives its language from the file extension. */
export function createConfigFile({path, text, about, values = []}: NewFile): ConfigFile {
  const extension = path.slice(path.lastIndexOf(".") + 1) as keyof typeof languages;
  return {path, language: languages[extension], text, about, values};
}

/** Concatenates YAML files into one multi-document file. */
export const joinYamlFiles = (path: string, about: string, files: readonly ConfigFile[]): ConfigFile =>
  createConfigFile({
    path,
    about,
    text: files.map(({text}) => text).join("---\n"),
    values: files.flatMap(({values}) => values)
  });

/** Replaces the value in each variable's first assignment in a shell script. Throws if a variable is not assigned. */
export function setScriptVariables(script: string, values: Readonly<Record<string, string | number>>): string {
  return Object.entries(values).reduce((text, [name, value]) => {
    const line = new RegExp(`^${name}=(?:\\([^)]*\\)|.*)$`, "m");
    if (!line.test(text)) throw new Error(`the script does not assign the variable ${name}`);
    return text.replace(line, () => `${name}=${value}`);
  }, script);
}

export const formatBashArray = (items: readonly string[]): string =>
  `(${items.map((word) => `\n  ${word}`).join("")}\n)`;

/** A flag or field with its planned value, its default in the target version, and the reason for the value. */
export interface ConfigSettingWithRationale {
  /** The flag or field path, such as --kube-api-qps or spec.limited.nominalConcurrencyShares. */
  readonly name: string;
  readonly component: ConfigurableComponentId;
  /** The Deployment or other object that has this setting. It tells apart settings with the same name. */
  readonly of?: string;
  readonly value: string | number | boolean;
  readonly default: string | number | boolean | null;
  /** Whether the value equals the default, in which case the file's text omits it. */
  readonly isDefault: boolean;
  /** The reason for the value, which may include the formula with its operands. */
  readonly why: string;
  /** The id of the value's source in sources.csv. */
  readonly source: string;
  /** The dotted path to the same value in the plan, such as `scenario.rttMs`, if the plan contains it. */
  readonly explain?: string;
}

/** Creates a setting that has no default in any version, such as an alert threshold. */
export const createSettingWithoutDefault = ({
  name,
  component,
  value,
  ...rest
}: Omit<ConfigSettingWithRationale, "default" | "isDefault">): ConfigSettingWithRationale => ({
  name,
  component,
  value,
  default: null,
  isDefault: false,
  ...rest
});

/** Returns the text of a file in the output directory, or undefined if the file does not exist. */
export type OutputFileReader = (path: string) => string | undefined;
