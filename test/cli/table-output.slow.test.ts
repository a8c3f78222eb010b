import {describe, expect, test} from "vitest";
import {formatTerminalTable, measureDisplayWidth, wrapText} from "../../src/lib/common/text/terminal.js";
import {commandOutput} from "../support/cli-files.js";
import {reopenPlanJson} from "../support/plan-json.js";

// A PromQL string cannot be wrapped, so the series query has a line of its own.
const longLines = (text: string) =>
  text.split("\n").filter((line) => measureDisplayWidth(line) > 100 && !/^ *count\(\S+\)$/.test(line));

const longRegions = ["a", "b", "c"].map((letter) => letter.repeat(40)).join(",");
const plans = {
  default: "",
  tiny: "--clusters 1 --platform cluster-api",
  "large bare metal": "--clusters 2400 --provider metal3 --regions 3 --centralize-metrics true",
  "long region names": `--clusters 900 --provider aws --regions ${longRegions} --centralize-metrics true`,
  "wide characters": `--clusters 900 --provider vsphere --regions ${"東".repeat(40)},${"京".repeat(40)} --hosts new`,
  "managed control planes": "--clusters 200 --provider aks --commitment 3yr --currency EUR:0.92",
  "hosted control planes": "--clusters 400 --hosted-control-planes kamaji --fleet-controller true",
  "guide sizing": "--clusters 1800 --machines 45000 --regions a,b,c --basis guide",
  infeasible: "--clusters 3000 --regions us,eu --residency eu --layout single"
};

describe("headroom plan output fits in 100 columns", () => {
  // The details include the summary. A short horizon keeps the budget simulation fast.
  test.each(Object.entries(plans))("with the %s scenario", async (_, flags) => {
    expect(longLines(await commandOutput(`plan --details --horizon 2 ${flags}`))).toEqual([]);
  });
});

describe("other reports fit in 100 columns", () => {
  test.each([
    `layouts --details ${plans["long region names"]}`,
    `grow --details --horizon 6 --growth-percent 200 ${plans["long region names"]}`,
    "grow --details --draws 100 --horizon 120 --clusters 300 --management-clusters 1",
    "risk --format table --draws 100 --clusters 3000 --provider aws",
    "explain cost.month.plan --clusters 300"
  ])("for headroom %s", async (line) => {
    // A single flag whose value is longer than a line must stay whole to be pasted.
    expect(longLines(await commandOutput(line)).filter((line) => !/^ *\(?--[\w-]+ \S{90,}$/.test(line))).toEqual([]);
  });

  test.each([2, 3, 5])("for headroom compare with %i scenarios", async (count) => {
    const files = Array.from({length: count}, (_, index) => [
      `${"long-name-".repeat(12)}${index}.json`,
      JSON.stringify({clusters: 10 + 2_000 * index, provider: "aws", horizon: 1})
    ]);
    const line = `compare ${files.map(([name]) => name).join(" ")}`;
    expect(longLines(await commandOutput(line, Object.fromEntries(files)))).toEqual([]);
  });
});

describe("plan --format table", () => {
  const titles = (text: string) => [...text.matchAll(/\n\n([A-Z][\w ]*\w).*:$/gm)].map(([, title]) => title);

  test("shows the BOM, cost, next order and warnings after the headline", async () => {
    const text = await commandOutput("plan --format table --clusters 300 --provider aws --horizon 1");
    expect(titles(text)).toEqual(["Bill of materials", "Cost", "This plan assumes", "Next order", "Warnings"]);
    expect(text.trimEnd().split("\n").at(-2)).toContain("--details");
  });

  test("adds the action plan, optional BOM tiers, all capacity limits and notes with --details", async () => {
    const text = await commandOutput("plan --details");
    expect(titles(text)).toEqual(expect.arrayContaining(["Action plan", "Optional tiers", "All limits", "Notes"]));
    expect(text).not.toContain("--details");
  });

  test("totals the purchased instance sizes, not the required sizes", async () => {
    const flags = "--clusters 600 --provider aws --horizon 1";
    const {bought, totals} = reopenPlanJson(await commandOutput(`plan ${flags}`));
    const [, row = ""] = /^First order(.*)$/m.exec(await commandOutput(`plan --format table ${flags}`)) ?? [];
    const {instances, vcpu, memoryGiB} = bought?.totals ?? expect.fail("The plan has no prices");

    expect(memoryGiB.plan).toBeGreaterThan(totals.memoryGiB.plan);
    expect(row.replaceAll(",", "").trim().split(/ +/, 3).map(Number)).toEqual(
      [instances, vcpu, memoryGiB].map(({plan}) => Math.round(plan))
    );
  });
});

describe("hardware labels in reports", () => {
  test.each(["plan", "grow"])("%s labels the hardware required today and the hardware to reserve", async (command) => {
    const text = await commandOutput(
      `${command} --format table --clusters 300 --to 1500 --by 2029-12 --sized-for today`
    );
    expect(text).toMatch(/^Required today.*\nFirst order \(covers growth to \w+ \d{4}\): \d+ vCPU/m);
  });
});

describe("text layout", () => {
  test("indents wrapped lines without losing words", () => {
    const text = "word ".repeat(45).trim();
    const lines = wrapText(text, "- ").split("\n");
    expect(lines.map((line) => line.slice(0, 2))).toEqual(["- ", "  ", "  "]);
    expect(lines.map((line) => line.slice(2)).join(" ")).toBe(text);
  });

  test("right-aligns numbers in tables and omits empty columns", () => {
    const rows = [
      ["etcd", "", "$5"],
      ["Thanos", "", "$1,200"]
    ];
    expect(formatTerminalTable(["TIER", "NOTE", "COST"], rows)).toBe("TIER      COST\netcd        $5\nThanos  $1,200");
  });
});
