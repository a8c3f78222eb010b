import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getServerModel} from "../../../../src/lib/model/plan/hardware.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {commandLine, commandOutput} from "../../../support/cli-files.js";
import {pricedCatalog} from "../../../support/library.js";

const onprem = await pricedCatalog("onprem");
const at = (usd: number) => ({prices: {"onprem/licence-usd-per-core": usd}});

describe("the nominal license price", () => {
  const fleets = [120, 250, 350, 400, 900].map(
    (clusters) => ({clusters, hosts: "new", centraliseMetrics: true}) as const
  );
  const listServers = (changes: ScenarioInput) =>
    fleets.map((fleet) => getServerModel(plan({...fleet, ...changes}, onprem)));

  test.each(["nutanix", "vsphere"] as const)(
    "chooses the %s servers that $135 would, until 0 is entered",
    (provider) => {
      expect(listServers({provider})).toEqual(listServers({provider, ...at(135)}));
      expect(listServers({provider})).not.toEqual(listServers({provider, ...at(0)}));
    }
  );

  test("does not apply to Proxmox", () => {
    expect(listServers({provider: "proxmox"})).toEqual(listServers({provider: "proxmox", ...at(0)}));
  });

  test("is never charged", () => {
    const automatic = plan({clusters: 250, hosts: "new"}, onprem);
    const free = plan({clusters: 250, hosts: "new", server: [getServerModel(automatic) ?? ""], ...at(0)}, onprem);
    expect(automatic.cost?.month.plan).toBe(free.cost?.month.plan);
  });

  test("is named in the explanation, until a price is entered", async () => {
    const line = "explain cost.upfront.plan --clusters 20 --hosts new";
    expect(await commandOutput(line)).toMatch(/nominal\s+hypervisor\s+license\s+price\s+of\s+\$135/);
    expect(await commandOutput(`${line} --prices onprem/license-usd-per-core:0`)).not.toContain("nominal");
  });
});

describe("the license of listed hosts", () => {
  // A Nutanix host keeps 8 cores and 40 GiB for itself, and one host is the spare.
  test.each([
    ["CPU", {hosts: 16, cores: 64, memoryGiB: 1024}],
    ["memory", {hosts: 40, cores: 64, memoryGiB: 192}]
  ])("covers the plan's share of their %s", (_, ownHosts) => {
    const fleet = {clusters: 300, ownHosts};
    const {cost, design} = plan({...fleet, ...at(350)}, onprem);
    const vms = design.hosted.flatMap((load) => load.vms);
    const hosts = Math.max(
      sum(vms, ({count, cores}) => count * cores) / (ownHosts.cores - 8),
      sum(vms, ({count, memoryGiB}) => count * memoryGiB) / (ownHosts.memoryGiB - 40)
    );
    const monthly = (((hosts * ownHosts.hosts) / (ownHosts.hosts - 1)) * ownHosts.cores * 350) / 12;

    const unlicensed = plan(fleet, onprem).cost;
    expect(Number(cost?.month.plan) - Number(unlicensed?.month.plan)).toBeCloseTo(monthly, 1);
    expect(Number(cost?.eachMonth.plan) - Number(unlicensed?.eachMonth.plan)).toBeCloseTo(monthly, 1);
    expect(sum(cost?.byLine ?? [], ({month}) => month.plan)).toBeCloseTo(Number(cost?.month.plan), 2);
  });
});

test("the cost lines have the license of listed hosts", async () => {
  const line = "plan --clusters 20 --existing-hosts hosts:8,cores:32 --prices onprem/license-usd-per-core:350";
  const {costLines} = JSON.parse(await commandOutput(`${line} --format json --details`));
  expect(costLines).toContainEqual(expect.objectContaining({kind: "licence"}));
});

describe("headroom bom", () => {
  test("warns of an override without effect", async () => {
    const {said} = await commandLine(
      "bom --clusters 20 --provider vsphere --set component/own/memoryGiBPerCluster=0.2"
    );
    expect(said.join()).toMatch(/component\/own\/memoryGiBPerCluster has no effect/);
  });

  test("calls only a built-in price an estimate", async () => {
    const line = "bom --clusters 20 --hosts new --table purchases --format csv";
    expect(await commandOutput(line)).toContain("Estimated price");
    expect(await commandOutput(`${line} --prices onprem/server-usd:5000 --one-time-costs racks:900`)).not.toContain(
      "Estimated"
    );
  });
});
