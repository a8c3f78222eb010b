// Reads handwritten cells that have more than a number.

import {describe, expect, test} from "vitest";
import {importList, LISTS} from "../support/import-list.js";

describe("a host list", () => {
  const importHost = (heading: string, cpu: string, memory: string) =>
    importList("existing-hosts", `Host,${heading},RAM\na,"${cpu}","${memory}"`);

  test("is read with a note on each annotated column", async () => {
    const {scenario, said} = await importList("existing-hosts", `${LISTS}/hosts-annotated.csv`);
    expect(scenario?.ownHosts).toEqual({hosts: 3, cores: 32, memoryGiB: 512});
    expect(said).toContain('"Cores", read "32c/64t" as 32');
    expect(said).toContain('"RAM", read "512GB DDR4" as 512 GB');
  });

  test.each([
    ["Cores", "32\u00a0cores", "512 GB\u00a0ECC"],
    ["Cores", "64T / 32C", "16x32GB"],
    ["Cores", "32C64T", "512GB (16 x 32GB)"],
    ["Cores", "2x16c/32t", "0.5 TiB DDR5-4800 RDIMM"],
    ["Cores", "32 (64 threads)", "512GB RAM"],
    ["Cores", "Xeon Gold, 32 cores @ 2.9GHz", "512"],
    ["Cores", "64T", "512"],
    ["Threads", "64T", "512"],
    ["Threads", "32c/64t", "512"]
  ])("with %s of %s and memory of %s has 32 cores and 512 GiB", async (heading, cpu, memory) => {
    expect((await importHost(heading, cpu, memory)).scenario?.ownHosts).toEqual({hosts: 1, cores: 32, memoryGiB: 512});
  });

  test.each([
    ["2x Xeon 6338 (32c)", "512", "Cores"],
    ["dual Xeon 16c", "512", "Cores"],
    ["2 (16 cores)", "512", "Cores"],
    ["16-32 cores", "512", "Cores"],
    ["32", "256GB free", "RAM"],
    ["32", "256GB + 256GB", "RAM"]
  ])("with %s and %s is refused at the column %s", async (cpu, memory, heading) => {
    expect(await importHost("Cores", cpu, memory)).toEqual({said: expect.stringContaining(`column ${heading}: `)});
  });

  test("gets a suggestion for an annotated column with an unknown heading", async () => {
    expect((await importHost("CPU", "32c/64t", "512")).said).toContain('--columns "CPU=cores"');
  });
});

describe("a worker count", () => {
  const importWorkers = (cell: string) => importList("classes", `Name,Masters,Workers\na,3x t3.large,"${cell}"`);

  test.each(["5x m7i.xlarge", "5 × large", "5 nodes", "5 (m5.large)", "large x5", "5 x 8 vCPU", "3x small + 2x large"])(
    "of %s is 5",
    async (cell) => {
      expect((await importWorkers(cell)).scenario?.classes).toMatchObject([{controlPlaneMachines: 3, workers: 5}]);
    }
  );

  test.each(["3-5 nodes", "3 x 4 nodes", "2x large per zone", "3 (+2 GPU)", "m7i.2xlarge"])(
    "of %s is refused",
    async (cell) => {
      expect(await importWorkers(cell)).toEqual({said: expect.stringContaining("column Workers: ")});
    }
  );
});

test("a VM size can name its units", async () => {
  const {scenario} = await importList("vm-sizes", "Name,vCPU,Memory\nlarge,8 vCPUs,32 GB RAM", "--provider", "other");
  expect(scenario?.vmSizes).toEqual(["large=8x32"]);
});
