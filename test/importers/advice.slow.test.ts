// Follows the advice that an import gives, and checks the result.

import {readdirSync, readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {CAPI_LIST_CLUSTERS_COMMAND} from "../../src/importers/table/tool-formats.js";
import {commandOutput} from "../support/cli-files.js";
import {importList, LISTS} from "../support/import-list.js";

const readFixture = (name: string) => readFileSync(`${LISTS}/${name}`, "utf8");
const listMappings = (said: string) =>
  Array.from(said.matchAll(/--columns "(.*?)"\)/g), ([, mapping = ""]) => mapping).filter(
    (mapping) => !mapping.includes("HEADING=")
  );

/** Imports a list, and adds the first suggested mapping until none is left. */
async function followAdvice(flag: string, source: string, ...flags: string[]): ReturnType<typeof importList> {
  const result = await importList(flag, source, ...flags);
  const mapping = listMappings(result.said).find((suggested) => !flags.includes(suggested));
  return mapping ? followAdvice(flag, source, ...flags, "--columns", mapping) : result;
}

// Most fixtures are refused by all flags but one.
test.each(["classes", "existing-hosts", "vm-sizes", "milestones", "price-file"])(
  "every mapping that --%s suggests for a fixture is accepted",
  async (flag) => {
    let followed = 0;
    for (const name of readdirSync(LISTS)) {
      for (const mapping of listMappings((await importList(flag, `${LISTS}/${name}`)).said)) {
        const {said} = await followAdvice(flag, `${LISTS}/${name}`, "--columns", mapping);
        // A fleet list can still have cells to settle, each with its own flag.
        expect.soft(said, `${name}: ${mapping}`).toMatch(/: total: |replace --price-file|\(--cells /);
        followed++;
      }
    }
    if (flag === "classes") expect(followed).toBeGreaterThan(0);
  }
);

describe("RVTools with database column names", () => {
  const text = readFixture("rvtools-db-names.csv");
  const hosts = {hosts: 3, cores: 32, memoryGiB: 512, usedPercent: 94, cpuPercent: 45};

  test("needs two more hosts", async () => {
    expect((await importList("existing-hosts", text)).scenario?.ownHosts).toEqual(hosts);
    expect(
      await commandOutput("plan --provider vsphere --existing-hosts a.csv --format table", {"a.csv": text})
    ).toMatch(/Add\s2\shosts/);
  });

  test.each([
    ["unknown headings", text],
    ["sockets instead of cores", text.replace("vHostNumCpuCores,", "").replaceAll(",32,", ",")]
  ])("gives the same hosts by advice alone, with %s", async (_, list) => {
    expect((await followAdvice("existing-hosts", list.replaceAll("vHost", "esx"))).scenario?.ownHosts).toEqual(hosts);
  });

  test("refuses MHz as cores, and questions sockets", async () => {
    const map = (heading: string) => importList("existing-hosts", text, "--columns", `${heading}=cores`);
    expect(await map("vHostCpuMhz")).toEqual({said: expect.stringContaining("no host has 2,900 cores")});
    expect((await map("vHostNumCpu")).said).toContain("2 cores and 512 GiB of memory, which is unusual");
  });
});

describe("suggested mappings", () => {
  test.each([
    ["existing-hosts", "Host,CPU,RAM\na,2900,512", []],
    ["existing-hosts", "Host,Rack,Address,RAM\na,14,192.0.2.1,512", []],
    ["existing-hosts", "Host,A,B,RAM\na,14,32,512", []],
    ["existing-hosts", "Host,HW threads,RAM\na,64,512", ["HW threads=threads"]],
    ["existing-hosts", "Host,Cores,MemInUseNow,MemFitted\na,32,200,512", ["MemFitted=memoryGiB"]],
    ["existing-hosts", "Host,Cores,RAM,Mem load\na,32,512,94", ["Mem load=usedPercent", "Mem load=usedGiB"]],
    ["existing-hosts", "Host,Cores,RAM,Mem load\na,32,512,94\nb,32,512,400", ["Mem load=usedGiB"]],
    ["existing-hosts", "Host,Cores,RAM,CPU load\na,32,512,0.4", ["CPU load=cpuFraction"]],
    ["existing-hosts", "Host,Cores,RAM,CPU load\na,32,512,41000", []],
    ["existing-hosts", "Host,Cores,RAM,Storage\na,32,512,2 x 1.92 TB", []],
    ["classes", "Name,Node RAM,Boxes\na,16,4", ["Boxes=machines", "Boxes=clusters"]],
    [
      "classes",
      "Name,Workers,Ceph\na,4,1",
      ["Ceph=otherMachines", "Workers=ignore,Ceph=machines", "Ceph=controlPlaneMachines", "Ceph=ignore"]
    ],
    ["classes", "Name,Seen\na,5m", []]
  ])("for --%s %j are %j", async (flag, text, mappings) => {
    expect(listMappings((await importList(flag, text)).said)).toEqual(mappings);
  });

  test("give way to the cell that must be corrected", async () => {
    expect((await importList("existing-hosts", "Host,Kerne,RAM\na,32,512\nb,32,512\nc,tbd,512")).said).toContain(
      "row 4, column Kerne"
    );
  });

  test("read disk space in each cell's unit", async () => {
    const {scenario} = await followAdvice(
      "existing-hosts",
      "Host,Cores,RAM,Storage\na,32,512,2 TiB\nb,32,512,2048 GiB"
    );
    expect(scenario?.ownHosts).toMatchObject({hosts: 2, diskTB: 2.19902});
  });

  test("leave out the root file system of a Proxmox node", async () => {
    const {scenario} = await followAdvice("existing-hosts", `${LISTS}/proxmox-resources.txt`);
    expect(scenario?.ownHosts).toEqual({hosts: 3, cores: 32, memoryGiB: 252, usedPercent: 50, cpuPercent: 17.4});
  });
});

describe("a suggested command", () => {
  const manual = readFileSync("docs/fleet.md", "utf8");
  const openstack = "openstack --os-compute-api-version 2.87 hypervisor list --long";

  test.each([
    ["a table", readFixture("hypervisor-list-long.txt")],
    ["JSON", '[{"ID": "b1", "Hypervisor Hostname": "a", "Host IP": "192.0.2.1", "State": "up"}]\n'],
    ["YAML", "- Host IP: 192.0.2.1\n  Hypervisor Hostname: a\n  State: up"],
    ["CSV", '"ID","Hypervisor Hostname","Host IP","State"\n"b1","a","192.0.2.1","up"'],
    ["values", "b1e4 a QEMU 192.0.2.1 up\n22e4 b QEMU 192.0.2.2 up"],
    ["empty columns", "Hypervisor Hostname,vCPUs,Memory MB\na,None,None"]
  ])("selects the older OpenStack API for %s", async (_, text) => {
    expect((await importList("existing-hosts", text)).said).toContain(openstack);
  });

  test("replaces clusterctl describe", async () => {
    expect((await importList("classes", `${LISTS}/clusterctl-describe.txt`)).said).toContain(
      CAPI_LIST_CLUSTERS_COMMAND
    );
  });

  test.each([openstack, CAPI_LIST_CLUSTERS_COMMAND])("is in the manual: %s", (command) => {
    expect(manual.includes(command)).toBe(true);
  });
});
