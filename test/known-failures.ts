/**
 * Inputs that break a property because of a sizing rule that has not been corrected yet.
 *
 * A property skips only the exact inputs listed here. Each entry also becomes a test that expects the failure, so
 * correcting the rule fails that test until the entry is removed.
 */
import {isDeepStrictEqual} from "node:util";
import {describe, expect, test} from "vitest";

export interface KnownFailure {
  /** The name that the property passes to `exemptKnownFailures`. */
  readonly property: string;
  readonly title: string;
  readonly cause: string;
  /** Text in the message of the failing assertion, so that an unrelated error does not count as this failure. */
  readonly failsWith: string;
  /** The property's arguments, exactly as generated (before shrinking). */
  readonly input: readonly unknown[];
}

const knownFailures: readonly KnownFailure[] = [
  {
    property: "hardware never shrinks as the fleet grows",
    title: "dedicated controller nodes lower total memory",
    cause:
      "Controllers move to dedicated nodes when they nearly fill a worker (dedicatedTiers in node-sizes.ts), " +
      "even if dedicated nodes would have needed less hardware earlier. Here the larger fleet crosses that " +
      "threshold, and two 16 GiB controller nodes replace two 32 GiB workers. Drawn with SEED=3.",
    failsWith: "memoryGiB.plan",
    input: [
      {
        clusters: 156,
        machines: 34788,
        controlPlaneMachines: 3,
        components: {},
        applicationsPerCluster: 20,
        headroomPercent: 50,
        hostedFigures: {nodeVolumes: 10},
        ownTenant: {},
        machineSizes: {},
        quota: {"azure/family-vcpu": 350, "aws/vcpu": 5000},
        quotaEach: {},
        machineDeployments: 30,
        crsPayloadKB: 1000,
        provider: "vsphere",
        shards: "auto",
        syncPeriodMin: 1,
        scrapeSeconds: 60,
        prometheusRetentionDays: 1,
        centraliseMetrics: true,
        seriesPerCluster: 0,
        seriesChurn: 5.5,
        upgradeWindowHours: 72,
        reactionMinutes: 120,
        policyCap: 1855,
        ipAddresses: "none",
        provisioningWindowHours: 24,
        priceBook: "hetzner",
        commitment: "1yr",
        architecture: "any",
        managedControlPlane: true,
        oneTimeCosts: {},
        regions: [
          {name: "-?-", share: 0.176864},
          {name: "aY./=YZ", share: 0.007648},
          {name: "aY", share: 0.118547},
          {name: "ß_#é", share: 0.260038},
          {name: "é.%/Y.1#Y", share: 0.077438},
          {name: "/", share: 0.283939},
          {name: "Y0 &ß10#", share: 0.052581},
          {name: "é0&cb =é9?a", share: 0.022945}
        ],
        layout: "regional",
        managementClusters: "auto",
        edition: "starter",
        basis: "demand",
        rttMs: 496
      },
      1,
      1231
    ]
  }
];

/**
 * Registers a test for each known failure of `property`, and returns a predicate for `fc.property` that runs `check` on
 * every other input. Call it outside of a test.
 */
export function exemptKnownFailures<Input extends unknown[]>(
  property: string,
  check: (...input: Input) => void
): (...input: Input) => void {
  const failures = knownFailures.filter((failure) => failure.property === property);

  for (const {title, failsWith, input} of failures) {
    describe(`known failure: ${property}`, () => {
      test(title, () => {
        const hint = "If this input now passes, move it from test/known-failures.ts to an example test";
        expect(() => check(...(input as Input)), hint).toThrow(failsWith);
      });
    });
  }

  return (...input) => {
    // fast-check generates some objects without a prototype. Cloning makes them comparable to object literals.
    const generated = structuredClone(input);
    if (!failures.some((failure) => isDeepStrictEqual(failure.input, generated))) check(...input);
  };
}
