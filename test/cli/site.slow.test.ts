import {mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import type {SitePlan} from "../../src/lib/inputs/scenario/site-plan.js";
import {formatPriceBookCsv} from "../../src/lib/model/cost/custom-price-book.js";
import {serveSite} from "../../src/system/serve-site.js";
import {writeSite} from "../../src/system/write-site.js";
import {commandLine, commandOutput} from "../support/cli-files.js";
import {priceBook} from "../support/library.js";
import {tempDirForTest} from "../support/temporary.js";

describe("headroom site", () => {
  async function run(flags: string, texts: Record<string, string> = {}) {
    const plans: (SitePlan | undefined)[] = [];
    const {said} = await commandLine(`site ${flags}`, texts, {writeSite: async (_, plan) => void plans.push(plan)});
    return {said, plans};
  }

  function createSite(): string {
    const folder = tempDirForTest();
    writeFileSync(join(folder, "index.html"), "<head>\n</head>\n<body>");
    writeFileSync(join(folder, "content-security-policy.txt"), "default-src 'self'");
    return folder;
  }

  test("requires --out", async () => {
    await expect(run("--clusters 420")).rejects.toThrow("site requires --out");
  });

  test.each([
    ["", "It opens without a network"],
    ["--hosts new --server R660=32x512:7.68TB@16000", "the prices that you entered"],
    ["--provider aws --discount-percent 12", "your cloud discount"],
    ["--total-budget 987654", "your budget"],
    ["--budget 9000", "your budget"]
  ])("says which prices a web page reveals: %s", async (flags, note) => {
    const {notes} = await commandLine(`site --clusters 20 ${flags} --out plan.html`);
    expect(notes).toEqual([expect.stringContaining(note)]);
  });

  test("still writes the site to an existing directory whose name ends in .html", async () => {
    expect(await commandOutput("site --out public.html", {}, {listFiles: () => []})).toContain("Wrote the site");
  });

  test("says that visitors can read the price book, and rejects an invalid one", async () => {
    const flags = "--clusters 420 --price-file quotes/acme.csv --out public";
    const text = formatPriceBookCsv(await priceBook("onprem"));
    const {said, plans} = await run(flags, {"quotes/acme.csv": text});
    expect(said).toEqual([expect.stringContaining("every visitor can read")]);
    expect(plans[0]?.book).toEqual({name: expect.stringMatching(/^acme\.csv \(version \w{8}\)$/), text});
    await expect(run(flags, {"quotes/acme.csv": "id,usd\nonprem/server-usd,many"})).rejects.toThrow("quotes/acme.csv");
  });

  test("overwrites nothing without --force, and keeps other files with it", () => {
    const out = join(tempDirForTest(), "public");
    const read = (file: string) => readFileSync(join(out, file), "utf8");
    mkdirSync(out);
    for (const file of ["index.html", "CNAME"]) writeFileSync(join(out, file), "mine");

    expect(() => writeSite(createSite(), out, {query: "?clusters=7"}, false)).toThrow("--force");
    expect(read("index.html")).toBe("mine");
    writeSite(createSite(), out, {query: "?clusters=7"}, true);
    expect([read("index.html"), read("CNAME")]).toEqual([expect.stringContaining('content="?clusters=7"'), "mine"]);
  });

  describe("--force keeps the published site if the update fails", () => {
    function publish() {
      const [site, out] = [createSite(), tempDirForTest()];
      writeSite(site, out, {query: "?clusters=7"}, false);
      mkdirSync(join(site, "pages"));
      writeFileSync(join(site, "pages/new.html"), "");

      const read = () => [readdirSync(out, {recursive: true}), readFileSync(join(out, "index.html"), "utf8")];
      const expectFailure = (message: string, plan: SitePlan = {query: "?clusters=8"}) => {
        const before = read();
        expect(() => writeSite(site, out, plan, true)).toThrow(message);
        expect(read()).toEqual(before);
      };
      return {out, expectFailure};
    }

    test("while it writes the second page", () => {
      let pages = 0;
      publish().expectFailure("the disk is full", {
        get query() {
          if (++pages > 1) throw new Error("the disk is full");
          return "?clusters=8";
        }
      });
    });

    test.each<[string, (pages: string) => unknown]>([
      ["pages is a file", (pages) => writeFileSync(pages, "")],
      ["pages/new.html is a directory", (pages) => mkdirSync(join(pages, "new.html"), {recursive: true})],
      ["symbolic link pages", (pages) => symlinkSync(tempDirForTest(), pages, "junction")]
    ])("with the message %j", (message, obstruct) => {
      const {out, expectFailure} = publish();
      obstruct(join(out, "pages"));
      expectFailure(message);
    });
  });

  test("replaces a linked page without writing through it", () => {
    const [out, other] = [tempDirForTest(), join(tempDirForTest(), "other.html")];
    writeFileSync(other, "mine");
    symlinkSync(other, join(out, "index.html"));
    writeSite(createSite(), out, {query: "?clusters=7"}, true);
    expect(readFileSync(other, "utf8")).toBe("mine");
    expect(readFileSync(join(out, "index.html"), "utf8")).toContain("?clusters=7");
  });

  test("writes to a linked directory, if it exists", () => {
    const [real, link] = [join(tempDirForTest(), "real"), join(tempDirForTest(), "public")];
    const write = () => writeSite(createSite(), link, {query: "?clusters=7"}, false);
    symlinkSync(real, link, "junction");
    expect(write).toThrow("does not exist");
    mkdirSync(real);
    write();
    expect(readFileSync(join(real, "index.html"), "utf8")).toContain("?clusters=7");
  });

  test("does not write into the site that it copies", () => {
    const site = createSite();
    for (const out of [site, join(site, "public")])
      expect(() => writeSite(site, out, {query: "?clusters=7"}, true)).toThrow("own copy");
  });

  test("writes the page that headroom serve sends", async () => {
    const [site, out] = [createSite(), tempDirForTest()];
    const plan = {query: "?clusters=7", book: {name: "préis.csv", text: "id,usd"}};
    writeSite(site, out, plan, false);
    const response = await fetch(await serveSite({port: 0, host: "127.0.0.1", plan}, site));
    expect(await response.text()).toBe(readFileSync(join(out, "index.html"), "utf8"));
  });
});

describe("--out -", () => {
  test.each(["plan", "sweep"])("means standard output for %s", (name) => {
    const args = [name, "--clusters", name === "sweep" ? "50,60" : "50"];
    expect(parseArguments([...args, "--out", "-", "--force"])).toEqual(parseArguments(args));
  });

  test.each(["site", "config"])("is an error for %s", (name) => {
    expect(() => parseArguments([name, "--out", "-"])).toThrow("--out requires a directory");
  });
});

test("flags cannot exceed the maximum machine count, and a saved scenario that does still opens", async () => {
  const message = "5,000,000 machines, but the maximum is 2,000,000";
  await expect(commandOutput("plan --clusters 5000 --machines-per-cluster 1000")).rejects.toThrow(message);
  const {said} = await commandLine("site --scenario fleet.json --out public", {
    "fleet.json": '{"clusters": 5000, "machinesPerCluster": 1000}'
  });
  expect(said).toEqual([expect.stringContaining(message)]);
});

describe("plan --format scenario", () => {
  const flags =
    "--clusters 420 --machines 10500 --provider vsphere --regions fra,ams --hosts new --currency EUR:0.92 --server R660=32x512:7.68TB@14500EUR";

  test("writes one line per setting, as it was given", async () => {
    const text = await commandOutput(`plan --format scenario ${flags}`);
    expect(JSON.parse(text)).toEqual({
      schema: "headroom.scenario/2",
      version: expect.any(Number),
      clusters: 420,
      machinesPerCluster: 25,
      provider: "vsphere",
      regions: ["fra", "ams"],
      regionLocations: ["fra:~50.1/8.7/Frankfurt am Main/DE", "ams:~52.4/4.9/Amsterdam/NL"],
      hosts: "new",
      currency: {EUR: 0.92},
      server: ["R660=32x512:7.68TB@14500EUR"],
      start: "2026-12-01",
      saved: expect.objectContaining({counts: {"": 1}})
    });
    expect(text.split("\n").findIndex((line) => line.includes('"saved"'))).toBe(12);
  });

  test("writes the names and keywords of the flags, and keeps its result when it is read", async () => {
    const given = "--centralize-metrics true --etcd-nodes dedicated --existing-hosts hosts:8,cores:32";
    const text = await commandOutput(`plan --format scenario ${given}`);
    expect(JSON.parse(text)).toMatchObject({
      centralizeMetrics: true,
      etcdNodes: "dedicated",
      existingHosts: {hosts: 8}
    });
    expect(text).not.toMatch(/centraliseMetrics|ownHosts|"own"/);
    expect(await commandLine("plan fleet.json --format scenario", {"fleet.json": text})).toMatchObject({
      output: text,
      said: []
    });
  });

  test.each([flags, "--clusters 7 --machines 100 --regions a:0.7,b:0.3@eu-west-1 --provider eks", "--machines 3000"])(
    "reads back as the same plan: %s",
    async (given) => {
      const texts = {"fleet.json": await commandOutput(`plan --format scenario ${given}`)};
      expect(await commandOutput("plan --format scenario --scenario fleet.json", texts)).toBe(texts["fleet.json"]);
      expect(await commandOutput("bom --format csv --scenario fleet.json", texts)).toBe(
        await commandOutput(`bom --format csv ${given}`)
      );
    }
  );
});

describe("prices in the plan's currency", () => {
  const planBom = (flags: string) => commandOutput(`bom --format csv --clusters 300 ${flags}`);

  test.each([
    ["--hosts new --server 32x512:7.68TB@12000EUR", "--hosts new --server 32x512:7.68TB@15000"],
    ["--vm-sizes s=4x16@100eur,m=8x32@230USD", "--vm-sizes s=4x16@125,m=8x32@230"]
  ])("%s costs the same as %s at 0.80 EUR", async (local, usd) => {
    expect(await planBom(`--currency EUR:0.8 ${local}`)).toBe(await planBom(`--currency EUR:0.8 ${usd}`));
  });

  test.each([
    ["--server 32x512:7.68TB@14500EUR", /--server has the price "14500EUR", so the plan's currency must be EUR/],
    ["--currency GBP:0.8 --vm-sizes 4x16@100EUR", /--vm-sizes has the price "100EUR"/],
    ["--currency EUR:0.8 --server 32x512:7.68TB@9000000EUR", /--server must give a price from 0 to/],
    ["--currency EUR:0.8 --server 32y512@100EUR", /got "32y512@100EUR"/]
  ])("rejects %s", async (flags, message) => {
    await expect(planBom(flags)).rejects.toThrow(message);
  });
});
