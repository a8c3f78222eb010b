import {describe, expect, test} from "vitest";
import {getProviderMetadata} from "../src/lib/inputs/catalog/vocabulary.js";
import {checkFlagUse} from "../src/operations/config/check/check.js";
import {computeNominalApfSeats} from "../src/operations/config/control-plane.js";
import {
  findFlagDefault,
  findFlagDefinitionForVersion,
  isFlagDeprecated,
  isFlagSupportedInVersion
} from "../src/operations/config/flags.js";
import golden from "./golden/config.json" with {type: "json"};
import {newest, tables} from "./support/config-context.js";
import {catalog} from "./support/library.js";

interface Case {
  readonly id: string;
  readonly kind: string;
  readonly input: Readonly<Record<string, unknown>>;
  readonly expected: Readonly<Record<string, unknown>>;
  readonly source: string;
}

const checks: Readonly<Record<string, (input: Case["input"], expected: Case["expected"]) => void>> = {
  G38: expectSeats,
  G39: expectSeats,
  G71: ({capi}, {qps, burst, machine_concurrency}) => {
    const at = (name: string) => findFlagDefault({catalog, tables}, "core", name, String(capi));
    const given = [at("--kube-api-qps"), at("--kube-api-burst"), at("--machine-concurrency")];
    expect(given).toEqual([qps, burst, machine_concurrency]);
    const flag = findFlagDefinitionForVersion(tables, "cabpk", "--cluster-concurrency", String(capi));
    expect(flag && isFlagDeprecated(flag, String(capi))).toBe(true);
  },
  G73: ({flag}, {valid, replacement}) => {
    for (const provider of getProviderMetadata("nutanix").versions) {
      const use = {component: "capx", name: String(flag), value: "50", line: 0, isGuess: false} as const;
      expect(isFlagSupportedInVersion(tables, "capx", use.name, provider)).toBe(valid);
      expect(checkFlagUse(use, {...newest, provider}, tables).finding).toMatchObject({replacement});
    }
  }
};

function expectSeats({max_inflight, max_mutating, shares, sum_shares}: Case["input"], {nominal}: Case["expected"]) {
  const total = Number(max_inflight) + Number(max_mutating);
  expect(computeNominalApfSeats(total, Number(shares), Number(sum_shares))).toBe(nominal);
}

describe("generated configuration against published values", () => {
  for (const {id, input, expected, source} of golden.cases as unknown as Case[])
    test(`matches ${source} for ${JSON.stringify(input)} (${id})`, () => {
      expect(checks[id]).toBeDefined();
      checks[id]?.(input, expected);
    });
});
