import {describe, expect, test} from "vitest";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {summarizeLargestFailures} from "../../../../src/lib/analyses/failure/largest.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {inCities} from "../../../support/places.js";
import {onprem} from "../../../support/priced.js";

const fleet: ScenarioInput = {clusters: 90, provider: "vsphere", ...inCities(["Frankfurt", "Munich", "Berlin"])};
const loseFrankfurt = (changes: ScenarioInput) =>
  analyzeZoneClusterAndRegionOutages(plan({...fleet, ...changes}, onprem), onprem).rows.find(
    ({scope, region}) => scope === "region" && region === "Frankfurt"
  );

const hostsIn = (region: string, usedPercent: number) =>
  Object.fromEntries(
    Object.entries({hosts: 6, cores: 64, memoryGiB: 1_024, usedPercent}).map(([key, value]) => [
      `${key}@${region}`,
      value
    ])
  );

/** The default lead time is three months. */
const WAIT_DAYS = 91;

describe("the loss of the only hub", () => {
  test.each<[string, ScenarioInput, string[]]>([
    ["listed hosts", {ownHosts: {hosts: 40, cores: 64, memoryGiB: 1_024, usedPercent: 50}}, ["Munich", "Berlin"]],
    ["free capacity", {free: {vcpu: 1_000, memoryGiB: 4_000}}, ["Munich", "Berlin"]],
    [
      "the one region whose hosts have room",
      {ownHosts: {...hostsIn("Frankfurt", 50), ...hostsIn("Munich", 100), ...hostsIn("Berlin", 50)}},
      ["Berlin"]
    ],
    [
      "hosts within the residency group",
      {free: {vcpu: 1_000, memoryGiB: 4_000}, residency: ["Frankfurt+Berlin"]},
      ["Berlin"]
    ],
    ["listed hosts under an RTO", {free: {vcpu: 1_000, memoryGiB: 4_000}, rtoMinutes: 240}, ["Munich", "Berlin"]]
  ])("is restored without a wait onto %s", (_, changes, regions) => {
    expect(loseFrankfurt(changes)).toMatchObject({hardwareWaitDays: 0, spareHosts: {regions, isChecked: true}});
  });

  test("states the capacity that unknown hosts need", () => {
    const row = loseFrankfurt({});
    const {vcpu} = plan(fleet, onprem).provisioned?.totals ?? {};
    expect(row).toMatchObject({hardwareWaitDays: 0, spareHosts: {isChecked: false}});
    expect(row?.takes).toMatch(new RegExp(`must have room for .*${vcpu?.plan} vCPU`));
  });

  test.each<[string, ScenarioInput]>([
    [
      "the other hosts are full",
      {ownHosts: {...hostsIn("Frankfurt", 50), ...hostsIn("Munich", 100), ...hostsIn("Berlin", 100)}}
    ],
    ["only the lost region has hosts", {ownHosts: hostsIn("Frankfurt", 50)}],
    ["an RTO would rest on unknown hosts", {rtoMinutes: 240}],
    ["its servers are new", {hosts: "new"}],
    ["its data must stay in the region", {residency: ["Frankfurt"]}]
  ])("waits for hardware if %s", (_, changes) => {
    const row = loseFrankfurt(changes);
    expect([row?.hardwareWaitDays, row?.spareHosts]).toEqual([WAIT_DAYS, undefined]);
  });

  test("gives its row the restore time", () => {
    const {brief, recoveryMinutes} = summarizeLargestFailures(plan(fleet, onprem), onprem).regionFailure;
    expect(brief).toBe(`Restored in ${Math.round(recoveryMinutes)} min`);
  });
});
