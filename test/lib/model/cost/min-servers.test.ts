// Checks Nutanix's minimum cluster sizes: three servers, two with a witness, or five with RF3.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {listPrerequisites} from "../../../../src/lib/analyses/bom/prerequisites.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {getOrder} from "../../../../src/lib/analyses/growth/orders/schedule.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {describeUndersizedServers} from "../../../../src/lib/notices/server-notices.js";
import {planScenario} from "../../../sizing-properties/fleets.js";
import {onprem} from "../../../support/priced.js";

const small: ScenarioInput = {clusters: 10, hosts: "new", growthPercent: 0};
const oneNode: ScenarioInput = {...small, platform: "cluster-api", managementTopology: "single-node"};
const rf3: ScenarioInput = {prices: {"onprem/replication-factor": 3}};
const rf3WithOneSpare: ScenarioInput = {prices: {...rf3.prices, "onprem/reserve-hosts": 1}};

describe("the fewest servers", () => {
  test.each<[string, ScenarioInput, number, boolean]>([
    ["RF3 with one spare", {...small, ...rf3WithOneSpare}, 5, false],
    ["RF3 with one spare on vSphere", {...small, ...rf3WithOneSpare, provider: "vsphere"}, 4, false],
    ["one node", oneNode, 3, false],
    ["one node on vSphere", {...oneNode, provider: "vsphere"}, 2, false],
    ["two chosen servers", {...oneNode, serverCount: ["2"]}, 2, true],
    ["two owned servers", {...oneNode, ownHosts: {hosts: 2, cores: 32, memoryGiB: 256, diskTB: 7.68}}, 2, true]
  ])("for %s", (_, input, servers, hasWitness) => {
    const planned = planScenario(input);
    expect(planned.cost?.hosts).toMatchObject([{hosts: {plan: servers}, required: servers}]);
    expect(listPrerequisites(planned).some(({name}) => name.includes("witness"))).toBe(hasWitness);
    expect(planned.evaluation.hosts.filter(({isExceeded}) => isExceeded)).toEqual([]);
  });

  test("leave four chosen servers as they are with RF3, and report them", () => {
    const planned = planScenario({...small, ...rf3WithOneSpare, serverCount: ["4"]});
    expect(planned.cost?.hosts).toMatchObject([{hosts: {plan: 4}, required: 5}]);
    expect(describeUndersizedServers(planned, onprem)).toHaveLength(1);
  });

  test("add a fifth server to four approved ones that move to RF3", () => {
    const forecast = (input: ScenarioInput) => forecastGrowth(input, onprem, "2026-12-30");
    const roomy = {...small, server: ["32x256:15.36TB"]};
    const order = getOrder(forecast({...roomy, ...approvePlan(forecast(roomy)), ...rf3}), 0);
    expect(order.filter(({kind}) => kind === "server")).toMatchObject([{quantity: 1, total: 5}]);
  });
});

// Nutanix's sizing course advises N+2 with RF3.
describe("spare servers", () => {
  test.each<[string, ScenarioInput, number]>([
    ["RF2", {}, 1],
    ["RF3", rf3, 2],
    ["RF3 and the user's own number", rf3WithOneSpare, 1]
  ])("with %s are in addition to three for the control plane", (_, input, spares) => {
    const {cost} = planScenario({...small, ...input, provider: "vsphere"});
    expect(cost?.hosts).toMatchObject([{hosts: {plan: 3 + spares}, reserve: spares}]);
  });

  test("hold the data of an RF3 cluster with two servers down", () => {
    const {design, cost} = planScenario({...small, ...rf3});
    const {hosts, diskTB = 0} = cost?.hosts[0] ?? {};
    // Each server loses 0.6 TB to its controller VM, keeps three copies and stays 70% full.
    const usableGB = ((Number(hosts?.plan) - 2) * (diskTB - 0.6) * 1000 * 0.7) / 3;
    expect(sum(design.hosted[0]?.vms ?? [], ({count, diskGB}) => count * diskGB)).toBeLessThan(usableGB);
  });
});
