import {expect, test} from "vitest";
import {checkExistingHostFit, describeExistingHostFit} from "../../../src/lib/cost/existing-hosts.js";
import {forecastGrowth} from "../../../src/lib/growth/forecast.js";
import {buildForecastVerdict} from "../../../src/lib/growth/headline.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {fields} from "../../../src/lib/scenario/fields.js";
import {checkScenario} from "../../../src/lib/scenario/file.js";
import {formatLink, parseLink, formatFieldForInput} from "../../../src/lib/scenario/link.js";
import {parseFieldText} from "../../../src/lib/scenario/parse.js";
import {onprem} from "../../priced.js";

const judged = (ownHosts: NonNullable<ScenarioInput["ownHosts"]>) =>
  checkExistingHostFit(plan({clusters: 60, ownHosts}, onprem), onprem);

test("ownHostsOf(plan) tells whether the machines fit with one host lost, by hand", () => {
  // three hosts carry what four did, 2.4 hosts' worth: a fifth of 3 × 512 GiB is left
  expect(judged({hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 60})).toMatchObject({
    ...{fits: true, fitsWithOneLost: true, needed: 4, lack: ""},
    free: {memoryGiB: 307, storageGB: null}
  });
  // at 80 % three hosts carry 3.2 hosts' worth: nothing is left
  expect(judged({hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 80})).toMatchObject({
    ...{fits: true, fitsWithOneLost: false, needed: 5},
    free: {vcpu: 0, memoryGiB: 0}
  });
  expect(judged({hosts: 2, cores: 64, memoryGiB: 512})).toMatchObject({fits: false}); // three members of etcd
  expect(checkExistingHostFit(plan({clusters: 60}, onprem), onprem)).toBeUndefined();
});

test("ownHostsOf(plan) says what the hosts lack: a third one for three members of etcd, by hand", () => {
  const small = (ownHosts: NonNullable<ScenarioInput["ownHosts"]>, more: ScenarioInput = {}) => {
    const planned = plan({clusters: 8, provider: "vsphere", ownHosts, ...more}, onprem);
    const own = checkExistingHostFit(planned, onprem);
    return own && describeExistingHostFit(own, onprem);
  };
  // 12 vCPU on 2 × 8 cores that storage and hypervisor leave, but no two of three members on one host
  expect(small({hosts: 2, cores: 16, memoryGiB: 128})).toBe(
    "The VMs do not fit on your 2 hosts: not enough separate hosts for 3 etcd members. Add 1 host (about $14,700)."
  );
  const regions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));
  expect(small({hosts: 2, cores: 16, memoryGiB: 128}, {clusters: 24, layout: "regional", regions})).toContain(
    "Add 3 hosts (about $44,100)" // one in each region
  );
  expect(small({hosts: 3, cores: 16, memoryGiB: 128}, {clusters: 24, layout: "regional", regions})).toBe(
    "The VMs fit on your 3 hosts per region (9 total), even with one host down (N+1)."
  );
  expect(small({hosts: 3, cores: 16, memoryGiB: 128})).toBe(
    "The VMs fit on your 3 hosts, even with one host down (N+1)."
  );
  expect(small({hosts: 3, cores: 4, memoryGiB: 128})).toBe("The VMs do not fit on your 3 hosts: not enough CPU.");
});

test("ownHostsOf(plan) counts the object storage that the hosts carry, by hand", () => {
  const regions = ["us-west", "us-east", "eu"].map((name) => ({name, share: 1 / 3}));
  const fleet = {clusters: 1_800, machines: 45_000, regions, basis: "demand", centraliseMetrics: true} as const;
  const fitting = (diskTB?: number, prices = {}) => {
    const ownHosts = {hosts: 12, cores: 96, memoryGiB: 1_024, usedPercent: 50, ...(diskTB && {diskTB})};
    return checkExistingHostFit(plan({...fleet, ownHosts, prices}, onprem), onprem)?.objectsFit;
  };
  // 213.3 TB of objects and 5.8 TB of machines in the first region; eleven hosts, six hosts' worth of them taken, hold 5 × 0.35 of their TB
  expect([fitting(5), fitting(120), fitting(130), fitting()]).toEqual([false, false, true, false]);
  expect(fitting(5, {"onprem/object-usd-per-tb-month": 3.6})).toBe(true); // bought elsewhere
});

test("the hosts one has are read as one says them, and as links have them", () => {
  const read = (text: string) => parseFieldText(fields.ownHosts, text);
  const four = {value: {hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 60}};
  for (const text of [
    "4 x 64 cores, 512 GiB, 60 % used",
    "4x64 cores,512GB,60%",
    "4 hosts with 64 cores, 512 GiB and 60 % full",
    "hosts:4,cores:64,memoryGiB:512,usedPercent:60"
  ])
    expect([text, read(text)]).toEqual([text, four]);
  expect(read("4 x 64 bananas")).toEqual({
    problem: 'must use a format such as "4 x 64 cores, 512 GiB, 60% used", got "64 bananas"'
  });
});

const typed = (ownHosts: string) => checkScenario({ownHosts}).ownHosts ?? {};

test("hosts of several sizes are typed with the one after the other, and come back from a link and from their box", () => {
  const ownHosts = {hosts: 3, cores: 64, memoryGiB: 1024, hosts2: 1, cores2: 24, memoryGiB2: 256};
  for (const mark of [";", ",", " +", " and"])
    expect(typed(`3 x 64 cores, 1024 GiB${mark} 1 x 24 cores, 256 GiB`), mark).toEqual(ownHosts);
  expect(typed(formatFieldForInput("ownHosts", {ownHosts}))).toEqual(ownHosts);
  expect(parseLink(formatLink({ownHosts}, onprem), onprem).input.ownHosts).toEqual(ownHosts);
  expect(() => typed("4 x 2 x 32 cores")).toThrow(
    "must specify the same properties for every host size, but size 1 is missing cores"
  );
  expect(() => typed("1 x 8 cores;".repeat(11))).toThrow("must have at most 10 host sizes");
});

// 60 clusters take three control-plane machines of 4 cores and 16 GiB, and 44 vCPU with 176 GiB in all.
// Storage and hypervisor keep 8 cores and 40 GiB of each host.
test.each([
  // 2,400 GiB are taken, and without a large host there are 2,304
  ["3 x 64 cores, 1024 GiB, 71.875 %; 1 x 24 cores, 256 GiB, 75 %", {fits: true, needed: 5, free: {memoryGiB: 0}}],
  // 1,664 GiB are taken of these 2,304, in whichever order the sizes stand
  ["1 x 24 cores, 256 GiB, 50 %; 3 x 64 cores, 1024 GiB, 50 %", {needed: 4, free: {memoryGiB: 640}}],
  // the host with most memory leaves 3 × 88 GiB; that with most cores leaves 3 × 8 cores, too few for 12 + 32 / 2
  [
    "1 x 16 cores, 1024 GiB; 1 x 96 cores, 128 GiB; 2 x 16 cores, 128 GiB",
    {fits: true, lack: "CPU", free: {memoryGiB: 264}}
  ],
  // 230.4 cores are taken of 192
  ["4 x 64 cores, 512 GiB, 0 % used, 90 % of CPU", {lack: "CPU", free: {vcpu: 0, memoryGiB: 3 * 472}}],
  // 8 GiB of a small host hold no control-plane machine; a host that is added is a large one
  ["2 x 64 cores, 512 GiB; 9 x 64 cores, 48 GiB", {fits: false, more: 1, lack: "separate hosts for 3 etcd members"}],
  ["2 x 64 cores, 512 GiB; 1 x 64 cores, 64 GiB", {fitsWithOneLost: true, hosts: 3}]
])("ownHostsOf(plan) counts each size, with the host down that is missed most, by hand: %s", (hosts, expected) => {
  expect(judged(typed(hosts))).toMatchObject(expected);
});

// https://github.com/openshift/release/issues/71507: a host of 96 CPU and 512 GB holds five clusters of six machines
test("who buys hosts for workload clusters reads in the answer that their machines are not counted", () => {
  const fleet = {clusters: 15, machines: 90, provider: "openstack", platform: "cluster-api"} as const;
  const ownHosts = typed("3 x 96 cores, 512 GiB, 94 % used");
  const {heading, lead} = buildForecastVerdict(forecastGrowth({...fleet, ownHosts}, onprem, "2026-12-26"));
  expect(`${heading} ${lead}`).toMatch(
    /does not fit on your existing hosts.*New workload machines need additional host capacity/
  );
});
