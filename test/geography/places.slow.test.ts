// Checks which names are places, and the round trips between them.

import {readFileSync} from "node:fs";
import {median, quantile} from "d3-array";
import {autoType, csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {measureDistanceKm} from "../../src/lib/inputs/catalog/distance.js";
import {labelPlace} from "../../src/lib/inputs/catalog/gazetteer.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {findRoundTripMs} from "../../src/lib/model/base/round-trips.js";
import {links, regions} from "../../src/library.js";
import {commandLine} from "../support/cli-files.js";
import {catalog, reference} from "../support/library.js";
import {findPlace, getMeasuredMs, inCities, sites} from "../support/places.js";

const label = (name: string) => {
  const {place} = findPlace(name);
  return place && labelPlace(place);
};

describe("the gazetteer", () => {
  test.each([
    ["Leeds DC2", "Leeds, GB"],
    ["fra1", "Frankfurt am Main, DE"],
    ["us-west", "US WEST"],
    ["Birmingham USA", "Birmingham, AL, US"],
    ["Valencia, Spain", "Valencia, ES"],
    ["Gyor Hungary", "Hungary"],
    ["prod", undefined],
    ["DC1", undefined]
  ])("locates %s", (name, expected) => {
    expect(label(name)).toBe(expected);
  });

  test("suggests the places that an ambiguous name could mean", () => {
    const {place, suggestions} = findPlace("Valencia");
    expect(place).toBeUndefined();
    expect(suggestions.map(labelPlace)).toEqual(expect.arrayContaining(["Valencia, ES", "Valencia, VE"]));
  });

  // The names are model-labelled. A row without coordinates is no place, or is ambiguous.
  test("places no name wrongly, and finds most", () => {
    type Row = {name: string; latitude: number | null; longitude: number; withinKm: number};
    const rows = csvParse(readFileSync("test/fixtures/places/names.csv", "utf8"), autoType) as unknown as Row[];
    const found = rows.flatMap((row) => {
      const {place} = findPlace(String(row.name));
      return place ? {...row, km: measureDistanceKm(place, {...row, latitude: row.latitude ?? Number.NaN})} : [];
    });
    expect(found.filter(({km, withinKm}) => !(km <= withinKm))).toEqual([]);
    expect(found.length / rows.filter(({latitude}) => latitude !== null).length).toBeGreaterThan(0.85);
  });
});

describe("a region's location", () => {
  const two = [
    {name: "prod", share: 0.5},
    {name: "Leeds", share: 0.5}
  ];

  test("can be a city or coordinates, which win over its name", () => {
    expect(regions({regions: two, regionLocations: ["prod:Tokyo", "Leeds:-33.9/151.2"]})).toMatchObject([
      {location: "Tokyo, JP", latitude: 35.7, longitude: 139.7},
      {latitude: -33.9, longitude: 151.2}
    ]);
  });

  test.each([
    ["prod:Valencia", /regionLocations.*"Valencia".*Did you mean "Valencia, ES"/],
    ["prod:95/10", /regionLocations.*latitude/],
    ["test:Tokyo", /regionLocations.*test/]
  ])("is refused as %s", (entry, message) => {
    expect(() => regions({regions: two, regionLocations: [entry]})).toThrow(message);
  });

  test("gets suggestions on the command line if the name is ambiguous", async () => {
    const {said} = await commandLine("plan --regions Leeds,Valencia");
    expect(said.join()).toMatch(/location of Valencia is unknown. It could be "Valencia, ES"/);
  });
});

describe("an estimated round trip", () => {
  // The anchors come from Microsoft's table, so IBM's is an independent check.
  test("agrees with IBM's measurements", () => {
    const rows = reference.regionLatency.map(({fromLatitude, fromLongitude, toLatitude, toLongitude, rttMs}) => {
      const regionLocations = [`a:${fromLatitude}/${fromLongitude}`, `b:${toLatitude}/${toLongitude}`];
      const scenario = completeScenario({...inCities(["a", "b"]), regionLocations}, catalog);
      return {rttMs, ms: findRoundTripMs("a", "b", scenario, catalog) ?? Number.NaN};
    });
    const errors = rows.map(({ms, rttMs}) => Math.abs(ms / rttMs - 1));
    expect(median(errors)).toBeLessThan(0.08);
    expect(quantile(errors, 0.9)).toBeLessThan(0.2);
    expect(rows.filter(({ms, rttMs}) => ms > 200 !== rttMs > 200).length).toBeLessThanOrEqual(2);
  });

  test.each(["city", "azure"] as const)("is within 30 ms of Microsoft's measurement for each %s name", (naming) => {
    const names = sites.map((site) => site[naming]);
    const scenario = completeScenario({...inCities(names), ...(naming === "azure" && {provider: "azure"})}, catalog);
    for (const a of names)
      for (const b of names)
        expect(
          Math.abs(Number(findRoundTripMs(a, b, scenario, catalog)) - getMeasuredMs(a, b)),
          `${a}/${b}`
        ).toBeLessThanOrEqual(30);
  });

  test.each([
    "--provider aws --regions eu-central-1,ap-northeast-1",
    "--provider azure --regions westeurope,japaneast",
    "--provider vsphere --regions London,Sydney"
  ])("fails the soft gate over 200 ms: %s", async (flags) => {
    const {output, over} = await commandLine(`plan ${flags} --fail-on soft --format json`);
    expect(JSON.parse(output).notices).toContainEqual(expect.objectContaining({code: "latency"}));
    expect(over).not.toBe("");
  });

  test("has a range, and gives way to an entered one", () => {
    const fleet = inCities(["London", "Sydney"]);
    const [link] = links(fleet);
    expect(link).toMatchObject({hub: "London", region: "Sydney", source: "routes", slow: true});
    expect(link?.lowMs).toBeLessThan(getMeasuredMs("London", "Sydney"));
    expect(link?.highMs).toBeGreaterThan(getMeasuredMs("London", "Sydney"));
    expect(links({...fleet, regionRtt: {"Sydney/London": 190}})).toMatchObject([
      {roundTripMs: 190, lowMs: 190, highMs: 190, source: "entered", slow: false}
    ]);
  });
});

describe("an unknown round trip", () => {
  test("has no number and no verdict", () => {
    expect(links(inCities(["London", "prod"]))).toMatchObject([
      {roundTripMs: null, lowMs: null, highMs: null, slow: null, source: "unknown"}
    ]);
  });

  test.each(["London,prod", "prod,London,Sydney"])(
    "fails the requirement that it leaves unchecked: %s",
    async (names) => {
      const {output, over} = await commandLine(
        `plan --regions ${names} --max-rtt-ms 50 --fail-on requirements --format table`
      );
      expect(over).toMatch(/cannot be checked.*Enter a location for prod/);
      expect(output).not.toContain("[latency]");
    }
  );
});
