// Checks what every kind of list has in common: mapping columns, missing columns and columns that were ignored.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import writeExcelFile, {type SheetData} from "write-excel-file/universal";
import {parseArguments} from "../../src/cli/arguments.js";
import {createCliInvocation, loadScenarioAndPricedCatalog} from "../../src/cli/inputs.js";
import {runCliCommand} from "../../src/cli/run.js";
import {getErrorMessage} from "../../src/lib/common/text/parse.js";
import {decodeTableFile} from "../../src/lib/common/text/table-file.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {cliFiles, commandLine} from "../support/cli-files.js";
import {catalog} from "../support/library.js";

type Source = string | Readonly<Record<string, SheetData>>;

async function readBytes(source: Source): Promise<Uint8Array> {
  if (typeof source === "string")
    return source.includes("\n") ? Buffer.from(source) : readFileSync(`test/fixtures/lists/${source}`);
  const blob = await writeExcelFile(Object.entries(source).map(([sheet, data]) => ({sheet, data}))).toBlob();
  return new Uint8Array(await blob.arrayBuffer());
}

/** Reads a fixture, a text or an Excel file as `headroom plan` does. `said` has the messages, followed by any error. */
async function run(flag: string, source: Source, ...flags: string[]) {
  const bytes = await readBytes(source);
  const lines: string[] = [];
  const files = cliFiles({readTable: (_, spec) => decodeTableFile(bytes, spec), log: (line) => lines.push(line)});
  const command = parseArguments(["plan", `--${flag}`, "list.csv", ...flags]);
  const printPlan = async () => (await runCliCommand(command, catalog, files)).output;
  try {
    const {input} = await loadScenarioAndPricedCatalog(await createCliInvocation(command, catalog, files));
    return {scenario: completeScenario(input, catalog), said: lines.join("\n"), printPlan};
  } catch (error) {
    return {scenario: undefined, said: [...lines, getErrorMessage(error)].join("\n"), printPlan};
  }
}

const toPrices = (usd: number, cores: number, memoryGiB: number, diskTB: number) =>
  `--prices onprem/server-usd:${usd},onprem/cores:${cores},onprem/memory-gib:${memoryGiB},onprem/disk-tb:${diskTB}`;

describe("a missing column", () => {
  test.each([
    [
      "existing-hosts",
      "Host,Rack,Hauptspeicher,Kerne\na,7,524288,32",
      '"Cores" and "Memory"',
      "Kerne=cores,Hauptspeicher=memoryMiB"
    ],
    ["vm-sizes", "Name,Procs,RAM\nsmall,4,16", '"vCPU"', "Procs=vcpu"],
    ["milestones", "Date,Share,Fleet\n2027-06,20%,80", '"Total clusters"', "Fleet=clusters"],
    ["milestones", "Stand,Clusters\n2027,80\n2028,90", '"Date, month or quarter"', "Stand=date"],
    ["milestones", "Plan,2027,2028\nSites,80,90", '"Total clusters"', "Sites=clusters"],
    ["price-file", "Item,Qty,Einzelpreis\nServer 32 cores,2,9000", '"Unit price"', "Einzelpreis=price"]
  ])("of --%s %j is named, with the headings and a mapping that works", async (flag, text, missing, mapping) => {
    const {said} = await run(flag, text);
    expect(said).toContain(`has no column for ${missing}. Its headings are "`);
    expect(said).toContain(`(--columns "${mapping}")`);
    expect((await run(flag, text, "--columns", mapping)).said).toMatch(/: total: |Proposed server: \$9,000/);
  });

  test("that no column can supply is not guessed", async () => {
    expect((await run("existing-hosts", "Host,Cores,Owner\na,32,Ann")).said).toContain(
      'headings are "Host", "Cores", "Owner". Add or map the missing data (--columns "HEADING=memoryGiB")'
    );
  });

  test("is looked for in the likeliest sheet of an Excel file", async () => {
    const book = {
      Cover: [["Report for", "Acme", "by", "Ann"]],
      Data: [
        ["Host", "Kerne", "RAM"],
        ["a", 32, 512]
      ]
    };
    expect((await run("existing-hosts", book)).said).toContain('(--columns "Kerne=cores")');
  });
});

describe("an ignored column", () => {
  const hosts = (heading: string, cell: string) => `Host,Cores,RAM,${heading}\na,32,512,${cell}`;
  const quote = (headings: string, cells: string) => `Description,${headings}\nServer 32 cores,${cells}`;

  test.each([
    ["existing-hosts", hosts("RAM left over", "26"), "RAM left over=freeGiB"],
    ["existing-hosts", hosts("P95 memory (%)", "91"), "P95 memory (%)=usedPercent"],
    ["existing-hosts", hosts("Allocated (MB)", "498074"), "Allocated (MB)=usedMiB"],
    ["existing-hosts", hosts("CPU load", "80%"), "CPU load=cpuPercent"],
    ["existing-hosts", hosts("Storage", "7.68 TB"), "Storage=diskTB"],
    ["existing-hosts", hosts("Nodes", "4"), "Nodes=hosts"],
    ["existing-hosts", hosts("Lifecycle", "Retired"), "Lifecycle=state"],
    ["classes", "Cluster,Workers,GPU nodes\na,4,2", "GPU nodes=otherMachines"],
    ["vm-sizes", "Name,vCPU,RAM,Price\na,4,16,$110", "Price=pricePerMonth"],
    ["vm-sizes", "Name,vCPU,RAM,Cost per hour\na,4,16,0.15", "Cost per hour=pricePerHour"],
    ["vm-sizes", "Name,vCPU,RAM,Linux monthly,Windows monthly\na,4,16,$110,$190", "Windows monthly=pricePerMonth"],
    ["milestones", "Date,Clusters,Edge clusters\n2027-06,80,400", "Edge clusters=clusters"],
    ["milestones", "Date,Clusters,Workers\n2027-06,80,400", "Workers=machines"],
    ["price-file", quote("Qty,MSRP,Ours", "3,21000,12400"), "Ours=price"],
    ["price-file", quote("Price,Qty needed", "9000,3"), "Qty needed=quantity"],
    ["price-file", quote("Qty,List price,Discount", "1,9000,40%"), "Discount=discountPercent"]
  ])("of --%s %j is reported", async (flag, text, mapping) => {
    expect((await run(flag, text)).said).toContain(`(--columns "${mapping}")`);
  });

  test.each([
    ["existing-hosts", hosts("NICs,Rack,# VMs", "2,14,40")],
    ["existing-hosts", "rvtools-vhost.csv"],
    ["classes", "Cluster,Workers,Node size,Node RAM\na,4,m5.large,16"],
    ["milestones", "milestones-quarter.csv"],
    ["price-file", quote("Qty,Price,Budget,Lead time,Part no", "3,9000,27000,21,10442")]
  ])("of --%s %j that cannot change the plan is only listed", async (flag, text) => {
    expect((await run(flag, text)).said).not.toContain("could change");
  });

  test("is not reported once the user ignores it", async () => {
    const {said} = await run("existing-hosts", hosts("Nodes", "4"), "--columns", "Nodes=ignore");
    expect(said).not.toContain("could change");
  });
});

describe("several names in one cell", () => {
  test("count once each", async () => {
    const {scenario} = await run("classes", "clusters-two-per-row.csv", "--provider", "vsphere");
    expect(scenario).toMatchObject({clusters: 5, machines: 2 * 7 + 9 + 2 * 11});
    expect((await run("existing-hosts", "Host,Cores,RAM\nesx1 & esx2; esx3,32,512")).scenario?.ownHosts.hosts).toBe(3);
  });

  test.each(["Portland, Oregon", "dev and test", "edge-[01-20]", "edge-01..edge-20", "store (x40)", "web-1 web-2"])(
    "are reported if %j could be one name",
    async (name) => {
      const {scenario, said} = await run("classes", `Cluster,Workers\n"${name}",4`);
      expect([scenario?.clusters, said]).toEqual([1, expect.stringContaining("seems to list several")]);
    }
  );

  test("leave the count to a count column", async () => {
    expect((await run("classes", 'Name,Clusters,Workers per cluster\n"a-1, a-2",2,4')).scenario?.clusters).toBe(2);
  });
});

describe("host memory", () => {
  test("that is 95% used needs two more hosts", async () => {
    const {printPlan} = await run(
      "existing-hosts",
      "hosts-free-ram.md",
      "--format",
      "table",
      "--components",
      "nkp-ceph:0,nkp-observer:0"
    );
    expect(await printPlan()).toContain("not enough memory and CPU. Add 2 hosts");
  });

  test("takes its peak usage from the second sheet of a Live Optics export", async () => {
    const ownHosts = (await run("existing-hosts", "hosts-live-optics.xlsx")).scenario?.ownHosts;
    expect(ownHosts).toEqual({hosts: 3, cores: 32, memoryGiB: 512, usedPercent: 95, cpuPercent: 55});
  });

  test("takes no usage from a sheet that omits a host, and says so", async () => {
    const Hosts = [
      ["Host", "Cores", "RAM"],
      ["a", 32, 512],
      ["b", 32, 512]
    ];
    const {scenario, said} = await run("existing-hosts", {
      Hosts,
      Load: [
        ["Host", "Memory %"],
        ["a", 90]
      ]
    });
    expect(scenario?.ownHosts).not.toHaveProperty("usedPercent");
    expect(said).toContain('ignored the usage in the sheet "Load"');
  });

  test.each([
    ["Memory (KiB),Free memory (KiB)", "1073741824,268435456"],
    ["Installed RAM [TB],Available RAM", "1,256 GB"],
    ["Mem,Mem Free", "1024,256"],
    ["Memory MB,Free RAM", "1048576,262144"],
    ["Physical Memory (bytes),Memory Free %", "1099511627776,25"],
    ["RAM,Free RAM", "1 TB,25%"],
    ["RAM,Used RAM", "1024,768"],
    ["RAM,Used", "1024,~768 GB"],
    ["RAM,RAM used / total", "1024,768/1024 GB"],
    ["RAM,Mem Util", "1024,75"],
    ["RAM,Avg Memory Usage (GB),Max Memory Usage (GB)", "1024,500,768"],
    ["RAM,RAM in use (GB)", '"1,024",768']
  ])("is read from %s", async (headings, cells) => {
    const {scenario, said} = await run("existing-hosts", `Host,Cores,${headings}\na,32,${cells}`);
    expect(scenario?.ownHosts, said).toMatchObject({memoryGiB: 1024, usedPercent: 75});
  });

  test("that is used could be a percentage or GB up to 100", async () => {
    expect((await run("existing-hosts", "Host,Cores,RAM,Used RAM\na,32,512,80")).said).toContain("is ambiguous");
  });

  test("of 1.007 is a thousand beside 512", async () => {
    const ownHosts = (await run("existing-hosts", "Host;Cores;RAM\na;32;1.007\nb;32;512")).scenario?.ownHosts;
    expect(ownHosts).toMatchObject({memoryGiB: 1007, memoryGiB2: 512});
  });

  test("of 1.007 alone stays ambiguous", async () => {
    expect((await run("existing-hosts", "Host;Cores;RAM\na;32;1.007")).said).toContain("ambiguity");
  });
});

test("a host's disk in TiB is converted to TB", async () => {
  const {scenario} = await run("existing-hosts", "Host,Cores,RAM,Storage (TiB),Free storage (TiB)\na,32,512,10,1");
  expect(scenario?.ownHosts).toMatchObject({diskTB: 10.9951, diskPercent: 90});
});

test("hosts that share a model and a hypervisor are not duplicates", async () => {
  const {scenario} = await run("existing-hosts", "Hypervisor,Model,Cores,RAM\nESXi,R660,32,512\nESXi,R660,32,512");
  expect(scenario?.ownHosts.hosts).toBe(2);
});

test("VM sizes with a GPU are skipped", async () => {
  expect((await run("vm-sizes", "Name,vCPU,RAM,GPUs\na,4,16,0\ng,8,32,1")).scenario?.vmSizes).toEqual(["a=4x16"]);
});

describe("VM size prices", () => {
  test("give the plan of the same sizes in a flag", async () => {
    const flags = ["--provider", "openstack"];
    const typed = await commandLine(["plan", "--vm-sizes", "std-4=4x16@110,std-8=8x32@219,std-16=16x64@438", ...flags]);
    expect(await (await run("vm-sizes", "sizes-with-prices.csv", ...flags)).printPlan()).toBe(typed.output);
  });

  test.each([
    ["Name,vCPU,RAM,USD/hour\na,4,16,2.00"],
    ['Name,vCPU,RAM,Monthly\na,4,16,"$1,460"'],
    ["Name,vCPU,RAM,Price\na,4,16,$1460/mo"],
    ["Name,vCPU,RAM,Annual cost (USD)\na,4,16,17520"],
    ["Name,vCPU,RAM,Price per month,Currency\na,4,16,730,EUR"],
    ["Prices in EUR\nModell;vCPU;Mem (KiB);Cost/month\na;4;16777216;730,00"],
    [
      {
        Sizes: [
          ["Name", "vCPU", "RAM", "Monthly"],
          ["a", 4, 16, {value: 1460, format: '"$"#,##0'}]
        ]
      }
    ]
  ])("are monthly and in USD from %j", async (source) => {
    const {scenario, said} = await run("vm-sizes", source, "--currency", "EUR:0.5");
    expect(scenario?.vmSizes, said).toEqual(["a=4x16@1460"]);
  });

  test.each([
    ["Monthly (CHF)\na,4,16,100\nb,8,32,200", "is in CHF"],
    ["Monthly\na,4,16,$100\nb,8,32,", 'has none for "b"']
  ])("are left out of %j, with the reason", async (rest, reason) => {
    const {scenario, said} = await run("vm-sizes", `Name,vCPU,RAM,${rest}`);
    expect([scenario?.vmSizes, said]).toEqual([["a=4x16", "b=8x32"], expect.stringContaining(reason)]);
  });

  test("are in USD if the user maps a column without a currency", async () => {
    const {scenario} = await run("vm-sizes", "Name,vCPU,RAM,Rate\na,4,16,0.1", "--columns", "Rate=pricePerHour");
    expect(scenario?.vmSizes).toEqual(["a=4x16@73"]);
  });
});

describe("milestones", () => {
  test("are read by quarter", async () => {
    expect((await run("milestones", "milestones-quarter.csv")).scenario?.milestones).toEqual([
      {date: "2027-01-01", clusters: 80},
      {date: "2027-07-01", clusters: 140},
      {date: "2028-01-01", clusters: 260},
      {date: "2028-07-01", clusters: 400}
    ]);
  });

  test("are read across the page", async () => {
    expect((await run("milestones", "milestones-across.csv")).scenario?.milestones).toEqual([
      {date: "2027-01-01", clusters: 80, machines: 1_200},
      {date: "2028-01-01", clusters: 200, machines: 3_200},
      {date: "2029-01-01", clusters: 450, machines: 7_000}
    ]);
  });

  test.each([
    "Period,Total clusters\nH1 2027,80\nH2 2027,2100",
    "Phase,Go-live,# Clusters\nPilot,Jan 2027,80\nWave 1,Jul 2027,2100",
    "Year,Quarter,K8s clusters\n2027,Q1,80\n,Q3,2100",
    "Period,Managed clusters (est.)\n2027E,80\nJul 2027 (plan),2100",
    "Year,Quarter,Clusters\n2027,1,80\n2027,3,2100",
    "Year,Month,Clusters\n2027,January,80\n2027,7,2100",
    '[{"date": "2027-01", "clusters": 80}, {"date": "2027-07", "clusters": 2100}]',
    'Growth plan\n\n,Q1 2027,Q3 2027,Notes\nClusters,80,"2,100",draft',
    "Plan, as of May\nArea;Metric;Unit;Jan-27;Jul-27\nPlatform;Engineers;FTE;4;6\nPlatform;Clusters;count;80;2.100",
    ",2027,\n,Q1,Q3\nClusters,80,2100",
    "| | 2027-01 | 2027-07 |\n|---|---|---|\n| Clusters | 80 | 2100 |",
    "Metric      2027-01   2027-07\nClusters    80        2100"
  ])("are read from %j", async (text) => {
    const {scenario, said} = await run("milestones", `${text}\n`);
    expect(scenario?.milestones, said).toEqual([
      {date: "2027-01-01", clusters: 80},
      {date: "2027-07-01", clusters: 2_100}
    ]);
  });

  test.each([
    ["Year,New clusters\n2027,80", "has no column for"],
    ["Metric,FY2027,FY2028\nClusters,80,200", 'such as 2027-01 or 2027-01-31, got "FY2027"']
  ])("are not guessed from %j", async (text, cause) => {
    expect((await run("milestones", text)).said).toContain(cause);
  });

  test("keep a last quarter that equals the sum of the others", async () => {
    const {scenario} = await run("milestones", "Year,Quarter,Clusters\n2027,Q1,10\n,Q2,20\n,Q3,30");
    expect(scenario?.milestones).toHaveLength(3);
  });

  test("are not guessed from two rows of clusters", async () => {
    const {said} = await run("milestones", ",2027,2028\nClusters,80,90\nClusters,5,9");
    expect(said).toContain("both match the clusters field");
  });
});

describe("quotes", () => {
  test.each([
    ["quote-whole-dollars.csv", toPrices(1_900 + 3_100 + 8 * 420 + 2 * 780, 32, 512, 15.36)],
    ["quote-options.csv", toPrices(17_150, 32, 384, 7.68)],
    ["quote-street-price.csv", toPrices(12_400, 32, 256, 7.68)],
    ["quote-m2-boot.xlsx", toPrices((47_400 + 2_700) / 3, 48, 512, 15.2)]
  ])("%s", async (name, prices) => {
    expect((await run("price-file", name, "--hosts", "new")).said).toContain(prices);
  });

  const server = "Server 32 cores 512GB RAM 7.68TB SSD";

  test.each([
    `Pos,Details,Qty,Price\n1,${server},2,"9,000"`,
    `Item,What,Qty,Each\n1,${server},2,"$9,000"`,
    `Product,Configuration,Qty,Price\nR660,${server},2,9000`,
    `Pos;Bezeichnung;Menge;Price\n1.1;${server};2;9.000,-`,
    `Hardware,Units,Est. cost\n${server},2,9000`,
    "Part,Spec,Qty,Price\nServer,R760 32 cores,1,5000\nMemory,64 GB,8,300\nSSD,3.84 TB,2,700\nBoot,960GB NVMe,2,100",
    `Description,Qty,Total\n${server},2,"$18,000"`,
    `Description,Qty,Extended List Price\n${server},2,18000`,
    `Description,Qty,Unit Price,Discount %,Total\n${server},2,10000,10,18000`,
    `Description,Qty,Unit Price,Discount %,Total\n${server},2,9000,10,18000`,
    `Description;Qty;Price\n${server};2;8.950\nRails;2;50`
  ])("cost 9,000 USD per server in %j", async (text) => {
    expect((await run("price-file", text)).said).toContain(toPrices(9_000, 32, 512, 7.68));
  });

  test("say if a discount may not have been subtracted", async () => {
    const {said} = await run("price-file", `Description,Qty,Unit Price,Discount %\n${server},2,9000,10`);
    expect(said).toContain("already includes the discount");
  });

  const nvme = "3.84TB NVMe|4|900";

  test.each([
    [`\n960GB M.2 NVMe SSD|4|200\n${nvme}`, 7.68],
    [`\n480GB SATA SSD|4|200\n${nvme}`, 7.68],
    [`\n960GB SSD for OS|4|200\n${nvme}`, 7.68],
    [`\nNS204i-u 480GB NVMe|2|200\n${nvme}`, 7.68],
    [", 2x 480GB M.2 SSD, 2x 3.84TB NVMe", 7.68],
    [", 2x 960GB SSD (OS), 2x 3.84TB NVMe", 7.68],
    [`\n480GB SATA SSD|16|200\n${nvme}`, 11.52],
    ["\n480GB SATA SSD|4|200", 0.96],
    ["\n3.84TB M.2 NVMe|4|900", 7.68]
  ])("leave only boot drives out of %j", async (drives, diskTB) => {
    const [inRow, rows] = drives.startsWith(",") ? [drives, ""] : ["", drives];
    const {said} = await run("price-file", `Description|Qty|Price\nServer 32 cores 512GB RAM${inRow}|2|9000${rows}`);
    expect(said).toMatch(new RegExp(`disk-tb:${diskTB} --hosts new$`));
  });
});
