import {sum} from "d3-array";
import {readNumber} from "../text/numbers.js";
import {isObject, joinList, nameProblem, splitList} from "../text/parse.js";
import type {Environment, EnvironmentsField} from "./field-kinds.js";

type Checked = {readonly value: readonly Environment[]} | {readonly problem: string};

const FORM = "name[:share or clusters][@region+region][/profile+profile][=environment]";
const PARTS = /^([^:@/=]*)(?::([^:@/=]*))?(?:@([^:@/=]*))?(?:\/([^:@/=]*))?(?:=([^:@/=]*))?$/;
const SIZES = "must be sized by share (such as 70%) or by cluster count (1 to 50000)";

/** Reads "production:70%,test:30%@eu,edge/shops=test". */
export function parseEnvironments(field: EnvironmentsField, text: string): Checked {
  const read: object[] = [];
  for (const part of text.trim() === "" ? [] : splitList(text)) {
    const [, name, size, regions, classes, sharesWith] = PARTS.exec(part)?.map((piece) => piece?.trim()) ?? [];
    if (name === undefined)
      return {
        problem: `must be a comma-separated list of ${FORM}, such as production:70%,test:30%, got ${JSON.stringify(part)}`
      };
    const isShare = size !== undefined && /%$|^0?\./.test(size);
    const number = size === undefined ? undefined : readNumber(size, {percent: isShare, written: "program"});
    if (number && "problem" in number) return {problem: `${SIZES}, got ${JSON.stringify(size)} for "${name}"`};
    const names = (list?: string) => list?.split("+").map((one) => one.trim());
    const all = {
      name,
      [isShare ? "share" : "clusters"]: number?.value,
      regions: names(regions),
      classes: names(classes)
    };
    read.push(Object.fromEntries(Object.entries({...all, sharesWith}).filter(([, value]) => value !== undefined)));
  }
  return checkEnvironments(field, read);
}

/** Shares keep twelve digits, so that they are the same after they were written in per cent. */
const rounded = (share: number) => Number(share.toPrecision(12));

export function formatEnvironments(environments: readonly Environment[]): string {
  const after = (sign: string, part?: string | number) => (part ? sign + part : "");
  return joinList(
    environments.map(
      ({name, share, clusters, regions, classes, sharesWith}) =>
        name +
        after(":", share ? `${rounded(share * 100)}%` : clusters) +
        after("@", regions?.join("+")) +
        after("/", classes?.join("+")) +
        after("=", sharesWith)
    )
  );
}

export function checkEnvironments({most}: EnvironmentsField, value: unknown): Checked {
  if (!Array.isArray(value) || !value.every(isEnvironment))
    return {
      problem: "must be a list of environments with the fields name, share or clusters, regions, classes and sharesWith"
    };
  if (value.length > most) return {problem: `must have at most ${most} environments, got ${value.length}`};
  const problem = value.map(environmentProblem).find(Boolean) ?? sizesProblem(value);
  return problem ? {problem} : {value: value.map((one) => (one.share ? {...one, share: rounded(one.share)} : one))};
}

function isEnvironment(value: unknown): value is Environment {
  if (!isObject(value)) return false;
  const {name, share = 1, clusters = 1, regions = [""], classes = [""], sharesWith = "", ...unknown} = value;
  const areTexts = (list: unknown) =>
    Array.isArray(list) && list.length && list.every((one) => typeof one === "string");
  const areNumbers = typeof share === "number" && typeof clusters === "number";
  return areNumbers && [[name, sharesWith], regions, classes].every(areTexts) && !Object.keys(unknown).length;
}

function environmentProblem(environment: Environment, index: number, all: readonly Environment[]): string | undefined {
  const {name, share = 1, clusters = 1, regions = [], classes = [], sharesWith} = environment;
  const unnamed = [name, ...regions, ...classes].map((one) => nameProblem(one, ", ; : @ / = +")).find(Boolean);
  if (unnamed) return unnamed;
  if (all.findIndex((other) => other.name === name) < index) return `must have unique names, got "${name}" twice`;
  if (!(share > 0 && share <= 1)) return `${SIZES}, got ${rounded(share * 100)}% for "${name}"`;
  if (!Number.isInteger(clusters) || clusters < 1 || clusters > 50_000)
    return `${SIZES}, got ${clusters} for "${name}"`;
  if (sharesWith === undefined || all.some((other) => other.name === sharesWith && other.sharesWith === undefined))
    return undefined;
  return `must share only with an environment that has its own management clusters, got ${JSON.stringify(sharesWith)} for "${name}"`;
}

function sizesProblem(environments: readonly Environment[]): string | undefined {
  const [shares, numbers] = [
    environments.flatMap(({share}) => share ?? []),
    environments.flatMap(({clusters}) => clusters ?? [])
  ];
  const given = shares.length + numbers.length;
  if (given && (given !== environments.length || (shares.length && numbers.length)))
    return "must all use shares, all use cluster counts, or all omit the size";
  if (sum(numbers) > 50_000) return `must have at most 50000 clusters in total, got ${sum(numbers)}`;
  if (!shares.length || Math.abs(sum(shares) - 1) <= 1e-3) return undefined;
  return `must have shares that add up to 100%, got ${rounded(sum(shares) * 100)}%`;
}
