import type {ConfigComponent} from "../../catalog/flags.js";

/** Its values are those that it was made of, and those left out because the version already has them. */
export interface ConfigFile {
  /** Where it goes below the output folder, such as controllers/kustomization.yaml. */
  readonly path: string;
  readonly language: (typeof languages)[keyof typeof languages];
  readonly text: string;
  /** What it is and how it is applied, in a sentence or two. */
  readonly about: string;
  readonly values: readonly ConfigValue[];
  /** Whether only the owner may read the file, because it can contain secrets. */
  readonly isPrivate?: boolean;
}

/** By the ending of the file's name. */
const languages = {yaml: "yaml", sh: "shell", json: "json", md: "markdown"} as const;

type NewFile = Pick<ConfigFile, "path" | "text" | "about"> & Partial<Pick<ConfigFile, "values">>;

export function configFile({path, text, about, values = []}: NewFile): ConfigFile {
  const ending = path.slice(path.lastIndexOf(".") + 1) as keyof typeof languages;
  return {path, language: languages[ending], text, about, values};
}

export const joinedFile = (path: string, about: string, files: readonly ConfigFile[]) =>
  configFile({
    path,
    about,
    text: files.map(({text}) => text).join("---\n"),
    values: files.flatMap(({values}) => values)
  });

/** A script of data/scripts, with the values of the plan in the lines that begin with their names. */
export function withPlanned(script: string, values: Readonly<Record<string, string | number>>): string {
  return Object.entries(values).reduce((text, [name, value]) => {
    const line = new RegExp(`^${name}=(?:\\([^)]*\\)|.*)$`, "m");
    if (!line.test(text)) throw new Error(`the script does not assign the variable ${name}`);
    return text.replace(line, () => `${name}=${value}`);
  }, script);
}

export const bashList = (words: readonly string[]) => `(${words.map((word) => `\n  ${word}`).join("")}\n)`;

/** A flag or field with the value this plan asks for, held against the default of the version. */
export interface ConfigValue {
  /** The flag with its dashes, or the path of the field: --kube-api-qps, spec.limited.nominalConcurrencyShares. */
  readonly name: string;
  readonly component: ConfigComponent;
  /** The Deployment it is of, where several have a value of the same name. */
  readonly of?: string;
  readonly value: string | number | boolean;
  readonly default: string | number | boolean | null;
  /** A value that is the default already is left out of the file's text. */
  readonly isDefault: boolean;
  /** The formula with its values put in, or the reason. */
  readonly why: string;
  /** An id of sources.csv. */
  readonly source: string;
  /** A path that explain() follows, where the value stands in the plan. */
  readonly explain?: string;
}

/** A value that no version has a default for. */
export const plannedValue = ({
  name,
  component,
  value,
  ...rest
}: Omit<ConfigValue, "default" | "isDefault">): ConfigValue => ({
  name,
  component,
  value,
  default: null,
  isDefault: false,
  ...rest
});
