// Parses, formats and validates the list of environments, such as production and test.

import {sum} from "d3-array";
import {parseLocalizedNumber} from "../../common/text/numbers.js";
import {
  findInvalidNameError,
  isObject,
  joinCommaSeparatedList,
  splitCommaSeparatedList
} from "../../common/text/parse.js";
import type {EnvironmentsField, FleetDeploymentEnvironment} from "./field-kinds.js";

type EnvironmentsResult = {readonly value: readonly FleetDeploymentEnvironment[]} | {readonly problem: string};

const SYNTAX = "name[:share or clusters][@region+region][/profile+profile][=environment]";
const ENTRY_PATTERN = /^([^:@/=]*)(?::([^:@/=]*))?(?:@([^:@/=]*))?(?:\/([^:@/=]*))?(?:=([^:@/=]*))?$/;
const SIZE_REQUIREMENT = "must be sized by share (such as 70%) or by cluster count (1 to 50000)";

/** Parses and validates a list of environments, such as "production:70%,test:30%@eu,edge/shops=test". */
export function parseEnvironments(field: EnvironmentsField, text: string): EnvironmentsResult {
  const environments: object[] = [];
  for (const entry of text.trim() === "" ? [] : splitCommaSeparatedList(text)) {
    const [, name, size, regions, classes, sharesWith] = ENTRY_PATTERN.exec(entry)?.map((piece) => piece?.trim()) ?? [];
    if (name === undefined)
      return {
        problem: `must be a comma-separated list of ${SYNTAX}, such as production:70%,test:30%, got ${JSON.stringify(entry)}`
      };

    const isShare = size !== undefined && /%$|^0?\./.test(size);
    const number = size === undefined ? undefined : parseLocalizedNumber(size, {percent: isShare, written: "program"});
    if (number && "problem" in number)
      return {problem: `${SIZE_REQUIREMENT}, got ${JSON.stringify(size)} for "${name}"`};

    const splitNames = (list?: string) => list?.split("+").map((item) => item.trim());
    const properties = {
      name,
      [isShare ? "share" : "clusters"]: number?.value,
      regions: splitNames(regions),
      classes: splitNames(classes)
    };
    environments.push(
      Object.fromEntries(Object.entries({...properties, sharesWith}).filter(([, value]) => value !== undefined))
    );
  }
  return validateEnvironments(field, environments);
}

/** Rounds a fraction to 12 significant digits, so that converting it to a percentage and back does not change it. */
const roundShare = (share: number) => Number(share.toPrecision(12));

export function formatEnvironments(environments: readonly FleetDeploymentEnvironment[]): string {
  const withPrefix = (prefix: string, value?: string | number) => (value ? prefix + value : "");
  return joinCommaSeparatedList(
    environments.map(
      ({name, share, clusters, regions, classes, sharesWith}) =>
        name +
        withPrefix(":", share ? `${roundShare(share * 100)}%` : clusters) +
        withPrefix("@", regions?.join("+")) +
        withPrefix("/", classes?.join("+")) +
        withPrefix("=", sharesWith)
    )
  );
}

export function validateEnvironments({maxItems: maxCount}: EnvironmentsField, value: unknown): EnvironmentsResult {
  if (!Array.isArray(value) || !value.every(isEnvironment))
    return {
      problem: "must be a list of environments with the fields name, share or clusters, regions, classes and sharesWith"
    };
  if (value.length > maxCount) return {problem: `must have at most ${maxCount} environments, got ${value.length}`};
  const problem = value.map(findEnvironmentProblem).find(Boolean) ?? findSizeProblem(value);
  return problem
    ? {problem}
    : {
        value: value.map((environment) =>
          environment.share ? {...environment, share: roundShare(environment.share)} : environment
        )
      };
}

function isEnvironment(value: unknown): value is FleetDeploymentEnvironment {
  if (!isObject(value)) return false;
  const {name, share = 1, clusters = 1, regions = [""], classes = [""], sharesWith = "", ...unknown} = value;
  const isStringList = (list: unknown) =>
    Array.isArray(list) && list.length && list.every((item) => typeof item === "string");
  const areNumbers = typeof share === "number" && typeof clusters === "number";
  return areNumbers && [[name, sharesWith], regions, classes].every(isStringList) && !Object.keys(unknown).length;
}

function findEnvironmentProblem(
  environment: FleetDeploymentEnvironment,
  index: number,
  all: readonly FleetDeploymentEnvironment[]
): string | undefined {
  const {name, share = 1, clusters = 1, regions = [], classes = [], sharesWith} = environment;
  const invalidName = [name, ...regions, ...classes]
    .map((text) => findInvalidNameError(text, ", ; : @ / = +"))
    .find(Boolean);
  if (invalidName) return invalidName;
  if (all.findIndex((other) => other.name === name) < index) return `must have unique names, got "${name}" twice`;

  if (!(share > 0 && share <= 1)) return `${SIZE_REQUIREMENT}, got ${roundShare(share * 100)}% for "${name}"`;
  if (!Number.isInteger(clusters) || clusters < 1 || clusters > 50_000)
    return `${SIZE_REQUIREMENT}, got ${clusters} for "${name}"`;

  if (sharesWith === undefined || all.some((other) => other.name === sharesWith && other.sharesWith === undefined))
    return undefined;
  return `must share only with an environment that has its own management clusters, got ${JSON.stringify(sharesWith)} for "${name}"`;
}

function findSizeProblem(environments: readonly FleetDeploymentEnvironment[]): string | undefined {
  const shares = environments.flatMap(({share}) => share ?? []);
  const clusterCounts = environments.flatMap(({clusters}) => clusters ?? []);
  const sizedCount = shares.length + clusterCounts.length;
  if (sizedCount && (sizedCount !== environments.length || (shares.length && clusterCounts.length)))
    return "must all use shares, all use cluster counts, or all omit the size";

  if (sum(clusterCounts) > 50_000) return `must have at most 50000 clusters in total, got ${sum(clusterCounts)}`;
  if (!shares.length || Math.abs(sum(shares) - 1) <= 1e-3) return undefined;
  return `must have shares that add up to 100%, got ${roundShare(sum(shares) * 100)}%`;
}
