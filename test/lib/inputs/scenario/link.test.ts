import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {CURRENT_DEFAULTS_VERSION} from "../../../../src/lib/inputs/scenario/legacy-defaults.js";
import {
  extractPageSpecificQueryParams,
  formatScenarioQuery,
  parseSavedScenarioQuery,
  parseScenarioQuery
} from "../../../../src/lib/inputs/scenario/link.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";

describe("page-specific URL parameter extraction", () => {
  test("returns only parameters with a dotted prefix, such as w.nodes", () => {
    expect(extractPageSpecificQueryParams("?c.etcd=v3.5&clusters=3&w.nodes=5&w.pods=a%20b")).toBe(
      "c.etcd=v3.5&w.nodes=5&w.pods=a%20b"
    );
    expect(extractPageSpecificQueryParams("?clusters=3&b.rate=20")).toBe("b.rate=20"); // No page registers this prefix.
    expect(parseScenarioQuery("?clusters=3&b.rate=20", catalog)).toMatchObject({input: {clusters: 3}, problems: []});
    expect(extractPageSpecificQueryParams("?clusters=3")).toBe("");
    expect(extractPageSpecificQueryParams("")).toBe("");
  });
});

const read = (query: string) => parseScenarioQuery(query, catalog);

describe("scenario share links", () => {
  test("include only non-default values, in field order", () => {
    expect(formatScenarioQuery({}, catalog)).toBe(`?basis=demand&v=${CURRENT_DEFAULTS_VERSION}`);
    expect(formatScenarioQuery({clusters: 60, layout: "auto"}, catalog)).toBe(
      `?basis=demand&v=${CURRENT_DEFAULTS_VERSION}`
    );
    expect(formatScenarioQuery({machines: 6_000, clusters: 300}, catalog)).toBe(
      `?clusters=300&basis=demand&v=${CURRENT_DEFAULTS_VERSION}`
    );
    expect(formatScenarioQuery({clusters: 300, machines: 900, rttMs: 0.5}, catalog)).toBe(
      `?clusters=300&machines=900&basis=demand&rttMs=0.5&v=${CURRENT_DEFAULTS_VERSION}`
    );
  });

  test("percent-encode special characters in region names", () => {
    expect(
      formatScenarioQuery(
        {
          regions: [
            {name: "us east", share: 0.75},
            {name: "ü&=", share: 0.25, priceRegion: "x"}
          ]
        },
        catalog
      )
    ).toBe(`?regions=us+east:0.75,%C3%BC%26%3D:0.25@x&basis=demand&v=${CURRENT_DEFAULTS_VERSION}`);
  });

  test("accept both field keys and flag names", () => {
    expect(read(`?clusters=300&management-clusters=2&rtt-ms=5&basis=demand&v=${CURRENT_DEFAULTS_VERSION}`)).toEqual({
      input: {clusters: 300, managementClusters: 2, rttMs: 5, basis: "demand"},
      problems: []
    });
  });

  test("derive the machine count from the cluster count if it is omitted", () => {
    expect(completeScenario(read("?clusters=300").input, catalog).machines).toBe(6_000);
  });

  test("use the current defaults if they have no version, and offer the older defaults as an alternative", () => {
    const {input, readings: [{input: older, note} = {input: {}, note: ""}] = []} = read("?clusters=60");
    expect(input).toEqual({clusters: 60});
    expect(older).toMatchObject({
      clusters: 60,
      basis: "larger",
      platform: "cluster-api",
      headroomPercent: 0,
      hosts: "new"
    });
    expect(note).toBe(
      "If this plan was created before December 21, 2026, it used different defaults (Sizing method: Larger of the two, Platform: Cluster API only, Headroom: 0%, Hosts: New servers)"
    );
  });

  test("offer no switch to older defaults if their version is stated or can be inferred", () => {
    for (const query of [
      "",
      "?",
      "?w.nodes=500",
      "?clusters=60&platform=flux",
      "?basis=demand&to=200",
      `?clusters=60&v=${CURRENT_DEFAULTS_VERSION}`
    ])
      expect(read(query), query).not.toHaveProperty("readings");
  });

  test("report an error if their version is unsupported", () => {
    expect(read("?clusters=60&v=99").problems).toEqual([expect.stringContaining("v must be a version from 1 to")]);
  });

  test("use the defaults of their original version when loaded from browser storage", () => {
    const stored = (query: string) => parseSavedScenarioQuery(query, catalog).input;
    expect(stored("?clusters=60")).toMatchObject({clusters: 60, basis: "larger", headroomPercent: 0});
    expect(stored("?clusters=60&basis=demand")).toEqual({
      clusters: 60,
      basis: "demand",
      purchaseMonths: 3,
      vmManagerScope: "management-cluster",
      vmSizes: ["any"],
      components: {"nkp-autoscaler": 0},
      capiVersion: "v1.13",
      lookahead: "none",
      overrides: {"rule/dense-node-pods": 110},
      sizedFor: "today"
    });
    expect(stored("?clusters=60&provider=azure&v=4"), "no servers to buy").toEqual({
      clusters: 60,
      provider: "azure",
      capiVersion: "v1.13",
      lookahead: "none",
      sizedFor: "today"
    });
    expect(stored("?provider=metal3&v=6")).toEqual({
      provider: "metal3",
      capiVersion: "v1.13",
      lookahead: "none",
      minManagementClusters: 1,
      vmSizes: ["any"],
      sizedFor: "today"
    });
    expect(stored(formatScenarioQuery({}, catalog))).toEqual({basis: "demand"});
  });

  test("offer the older defaults if a stored link's version is ambiguous", () => {
    const query = "?name=Fleet+today&clusters=300&basis=demand";
    expect(parseSavedScenarioQuery(query, catalog)).toEqual(read(query));
    expect(read(query).readings).toMatchObject([
      {
        input: {platform: "cluster-api"},
        note: expect.stringMatching(/^If this plan was created before December 22, 2026, /)
      }
    ]);
    expect(parseSavedScenarioQuery("?clusters=300", catalog)).not.toHaveProperty("readings");
  });

  test("offer a switch to the former default server size if they set a server price but no version", () => {
    const {readings} = read("?clusters=300&provider=aws&prices=onprem/server-usd:38000");
    const prices = {"onprem/server-usd": 38_000};
    const server = {"onprem/cores": 128, "onprem/memory-gib": 480, "onprem/disk-tb": 24};
    expect(readings?.map(({input}) => [input.priceBook, input.prices])).toEqual([
      ["onprem", prices],
      ["onprem", {...prices, ...server}]
    ]);
  });

  test("yield a valid scenario for any query string", async () => {
    await fc.assert(
      fc.property(fc.string({unit: "binary", maxLength: 200}), (query) => {
        const {clusters, machines} = completeScenario(read(query).input, catalog);
        expect(machines).toBeGreaterThanOrEqual(clusters);
      })
    );
  });

  test("round-trip every scenario field", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        fc.pre(Math.abs((input.regions ?? []).reduce((sum, {share}) => sum + share, 0) - 1) < 1e-3);
        const named = {...input, name: "Q3: 50 % more & some"};
        const parsed = read(formatScenarioQuery(named, catalog));
        expect(parsed.problems).toEqual([]);
        expect(completeScenario(parsed.input, catalog)).toEqual(completeScenario(named, catalog));
      })
    );
  });
});
