import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {buildForecastHeadline} from "../../../../src/lib/analyses/growth/headline.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../../../src/lib/inputs/scenario/file.js";
import {
  formatFieldAsEditableText,
  formatScenarioQuery,
  parseScenarioQuery
} from "../../../../src/lib/inputs/scenario/link.js";
import {parseFieldText} from "../../../../src/lib/inputs/scenario/parse.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {
  checkExistingHostCapacity,
  describeExistingHostCapacityCheck
} from "../../../../src/lib/notices/existing-host-fit.js";
import {onprem} from "../../../support/priced.js";

const checkFit = (ownHosts: NonNullable<ScenarioInput["ownHosts"]>) =>
  checkExistingHostCapacity(plan({clusters: 60, ownHosts}, onprem), onprem);

const parseHosts = (ownHosts: string) => validateScenario({ownHosts}).ownHosts ?? {};

describe("checking whether the VMs fit on existing hosts", () => {
  test("passes N+1 on four hosts that are 60% utilized", () => {
    // Three hosts carry the 2.4 hosts' worth of load, which leaves a fifth of 3 × 512 GiB.
    expect(checkFit({hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 60})).toMatchObject({
      fits: true,
      fitsWithOneLost: true,
      needed: 4,
      lack: "",
      free: {memoryGiB: 307, storageGB: null}
    });
  });

  test("needs a fifth host for N+1 when four hosts are 80% utilized", () => {
    // Three hosts would carry 3.2 hosts' worth of load, so nothing is left.
    expect(checkFit({hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 80})).toMatchObject({
      fits: true,
      fitsWithOneLost: false,
      needed: 5,
      free: {vcpu: 0, memoryGiB: 0}
    });
  });

  test("fails for three etcd members on two hosts", () => {
    expect(checkFit({hosts: 2, cores: 64, memoryGiB: 512})).toMatchObject({fits: false});
  });

  test("is skipped when the scenario lists no hosts", () => {
    expect(checkExistingHostCapacity(plan({clusters: 60}, onprem), onprem)).toBeUndefined();
  });

  test("reports whether the VMs fit, which resource is short and how many hosts to add", () => {
    const describeFit = (ownHosts: NonNullable<ScenarioInput["ownHosts"]>, overrides: ScenarioInput = {}) => {
      const planned = plan({clusters: 8, provider: "vsphere", headroomPercent: 0, ownHosts, ...overrides}, onprem);
      const fit = checkExistingHostCapacity(planned, onprem);
      return fit && describeExistingHostCapacityCheck(fit, planned, onprem);
    };
    // The 12 vCPU fit on the 2 × 8 cores left by storage and hypervisor, but etcd members cannot share a host.
    // A host costs $4,000 + 16 × $85 + 128 × $35 + 3.84 × $750.
    expect(describeFit({hosts: 2, cores: 16, memoryGiB: 128})).toBe(
      "The VMs do not fit on your 2 hosts: not enough separate hosts for 3 etcd members. Add 1 host (about $12,720)."
    );
    const regions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));
    expect(describeFit({hosts: 2, cores: 16, memoryGiB: 128}, {clusters: 24, layout: "regional", regions})).toContain(
      // Each region needs one more host.
      "Add 3 hosts (about $38,160)"
    );
    expect(describeFit({hosts: 3, cores: 16, memoryGiB: 128}, {clusters: 24, layout: "regional", regions})).toContain(
      "The VMs fit on your 3 hosts per region (9 total), even with one host down (N+1). Disk space was not checked."
    );
    expect(describeFit({hosts: 3, cores: 16, memoryGiB: 128})).toContain(
      "The VMs fit on your 3 hosts, even with one host down (N+1). Disk space was not checked."
    );
    expect(describeFit({hosts: 3, cores: 4, memoryGiB: 128})).toBe(
      "The VMs do not fit on your 3 hosts: not enough CPU."
    );
  });

  test("checks that object storage fits on the hosts' disks", () => {
    const regions = ["us-west", "us-east", "eu"].map((name) => ({name, share: 1 / 3}));
    const fleet = {
      clusters: 1_800,
      machines: 45_000,
      regions,
      basis: "demand",
      centraliseMetrics: true,
      seriesEstimate: "openshift",
      tieredRetention: false
    } as const;
    const objectsFit = (diskTB?: number, prices = {}) => {
      const ownHosts = {hosts: 12, cores: 96, memoryGiB: 1_024, usedPercent: 50, ...(diskTB && {diskTB})};
      return checkExistingHostCapacity(plan({...fleet, ownHosts, prices}, onprem), onprem)?.objectsFit;
    };
    // The first region has about 235 TB of objects and 13 TB of VM disks. Of 11 hosts, six hosts' worth is in use,
    // so the usable space is 5 × 0.35 × the TB per host.
    expect([objectsFit(5), objectsFit(135), objectsFit(145), objectsFit()]).toEqual([false, false, true, false]);
    // With this price, object storage is bought as a service.
    expect(objectsFit(5, {"onprem/object-usd-per-tb-month": 3.6})).toBe(true);
  });
});

describe("parsing a description of existing hosts", () => {
  const read = (text: string) => parseFieldText(scenarioFields.ownHosts, text);
  test("accepts both free text and the URL parameter format", () => {
    const expected = {value: {hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 60}};
    for (const text of [
      "4 x 64 cores, 512 GiB, 60 % used",
      "4x64 cores,512GB,60%",
      "4 hosts with 64 cores, 512 GiB and 60 % full",
      "hosts:4,cores:64,memoryGiB:512,usedPercent:60"
    ])
      expect([text, read(text)]).toEqual([text, expected]);
  });

  test("rejects an unknown unit and shows a valid example", () => {
    expect(read("4 x 64 bananas")).toEqual({
      problem: 'must use a format such as "4 x 64 cores, 512 GiB, 60% used", got "64 bananas"'
    });
  });

  test("reads several host sizes and round-trips them through URLs and form text", () => {
    const ownHosts = {hosts: 3, cores: 64, memoryGiB: 1024, hosts2: 1, cores2: 24, memoryGiB2: 256};
    for (const separator of [";", ",", " +", " and"])
      expect(parseHosts(`3 x 64 cores, 1024 GiB${separator} 1 x 24 cores, 256 GiB`), separator).toEqual(ownHosts);
    expect(parseHosts(formatFieldAsEditableText("ownHosts", {ownHosts}))).toEqual(ownHosts);
    expect(parseScenarioQuery(formatScenarioQuery({ownHosts}, onprem), onprem).input.ownHosts).toEqual(ownHosts);
  });

  test("rejects a list of host types in which only some specify a property, such as cores", () => {
    expect(() => parseHosts("4 x 2 x 32 cores")).toThrow(
      "must specify the same properties for every host type, but type 1 is missing cores"
    );
  });

  test("rejects more than 10 host sizes", () => {
    expect(() => parseHosts("1 x 8 cores;".repeat(11))).toThrow("must have at most 10 host types");
  });
});

describe("the N+1 check on existing hosts of mixed sizes", () => {
  // The 60 clusters require three control plane VMs of 4 cores and 16 GiB, and 44 vCPU and 176 GiB in total. Storage
  // and hypervisor reserve 8 cores and 40 GiB of each host.
  test.each([
    // The hosts have 2,400 GiB in use, and only 2,304 GiB remain if a large host fails.
    ["3 x 64 cores, 1024 GiB, 71.875 %; 1 x 24 cores, 256 GiB, 75 %", {fits: true, needed: 5, free: {memoryGiB: 0}}],
    // The hosts have 1,664 of those 2,304 GiB in use. The order of the sizes does not matter.
    ["1 x 24 cores, 256 GiB, 50 %; 3 x 64 cores, 1024 GiB, 50 %", {needed: 4, free: {memoryGiB: 640}}],
    // Losing the host with the most memory leaves 3 × 88 GiB. Losing the one with the most cores leaves 3 × 8 cores,
    // which is less than 12 + 32 / 2.
    [
      "1 x 16 cores, 1024 GiB; 1 x 96 cores, 128 GiB; 2 x 16 cores, 128 GiB",
      {fits: true, lack: "CPU", free: {memoryGiB: 264}}
    ],
    // The load uses 230.4 cores, and only 192 remain.
    ["4 x 64 cores, 512 GiB, 0 % used, 90 % of CPU", {lack: "CPU", free: {vcpu: 0, memoryGiB: 3 * 472}}],
    // The 8 GiB left on a small host cannot hold a control plane VM. An added host has the large size.
    ["2 x 64 cores, 512 GiB; 9 x 64 cores, 48 GiB", {fits: false, more: 1, lack: "separate hosts for 3 etcd members"}],
    ["2 x 64 cores, 512 GiB; 1 x 64 cores, 64 GiB", {fitsWithOneLost: true, hosts: 3}]
  ])("calculates capacity after the worst single host failure (hosts: %s)", (hosts, expected) => {
    expect(checkFit(parseHosts(hosts))).toMatchObject(expected);
  });
});

describe("the forecast summary for existing hosts", () => {
  // In https://github.com/openshift/release/issues/71507, a host with 96 CPUs and 512 GB holds five clusters of six
  // machines.
  test("warns that new workload machines need extra capacity if the hosts are full", () => {
    const fleet = {clusters: 15, machines: 90, provider: "openstack", platform: "cluster-api"} as const;
    const ownHosts = parseHosts("3 x 96 cores, 512 GiB, 94 % used");
    const {heading, lead} = buildForecastHeadline(forecastGrowth({...fleet, ownHosts}, onprem, "2026-12-26"));
    expect(`${heading} ${lead}`).toMatch(
      /does not fit on your existing hosts.*New workload machines need additional host capacity/
    );
  });
});
