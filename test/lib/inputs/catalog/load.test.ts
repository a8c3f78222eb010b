import {describe, expect, test} from "vitest";
import {listDataTemplates, readDataFile} from "../../../../src/data/read-data.js";
import {findRowsDueForReview, loadCatalog} from "../../../../src/lib/inputs/catalog/load.js";
import {loadConfigTables} from "../../../../src/operations/config/load-tables.js";
import {catalog, library, reference} from "../../../support/library.js";

const loadEditedCatalog = (file: string, from: string, to: string) =>
  loadCatalog((path) => (path === file ? readDataFile(path).replace(from, to) : readDataFile(path)));

describe("catalog loading", () => {
  test("reads the scale tiers, BOM rows and corrections from data/", () => {
    expect(catalog.tiers.map(({id}) => id)).toEqual(["small", "medium", "large", "xl", "extreme"]);
    // The guide gives each of these scale tiers a control plane.
    for (const id of ["small", "medium", "large", "xl"])
      expect(
        catalog.bill.filter(({table}) => table === id).map(({role}) => role),
        id
      ).toContain("control-plane");
    expect(reference.corrections.length).toBeGreaterThan(100);
  });

  test("derives the catalog version from the contents of the data files", async () => {
    expect(catalog.version).toMatch(/^[0-9a-f]{12}$/);
    expect((await loadCatalog(readDataFile)).catalog.version).toBe(catalog.version);
    expect((await loadEditedCatalog("not-included.csv", "Staff", "staff")).catalog.version).not.toBe(catalog.version);
  });

  test("rejects references to unknown sources, corrections and metrics", async () => {
    await expect(loadEditedCatalog("guide/tiers.csv", "S001", "S009")).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/tiers.csv row small, column source: S009 is not in the list]`
    );
    await expect(
      loadEditedCatalog("guide/stated-totals.csv", "stated-small-storage", "stated-tiny-storage")
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/stated-totals.csv row small/total/storage, column correction: stated-tiny-storage is not in the list]`
    );
    await expect(
      loadEditedCatalog("corrections.yaml", "sources: [S001]", "sources: [S001, S777]")
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: corrections.yaml row stated-small-storage, column sources: S777 is not in the list]`
    );
    await expect(
      loadEditedCatalog("operations/steps.csv", ",kube-api-qps small-plan", ",kube-api-qpz small-plan")
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: operations/steps.csv row small-2/patches, column correction: kube-api-qpz is not in the list]`
    );
    await expect(
      loadEditedCatalog("operations/troubleshooting.yaml", "look: queue-depth", "look: queue-length")
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: operations/troubleshooting.yaml row creation-slow, column look: queue-length is not in the list]`
    );
  });

  test("rejects a measurement that refers to an unknown benchmark run", async () => {
    await expect(
      loadEditedCatalog("measurements/capi-figures.csv", "etcd/database,rest-empty", "etcd/database,rest-full")
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: measurements/capi-figures.csv row rest-empty/etcd/database, column run: rest-full is not in the list]`
    );
  });

  test("rejects a lower bound that exceeds its upper bound", async () => {
    await expect(
      loadEditedCatalog("guide/bill.csv", "3,3,,,4,6,16,24", "3,3,,,7,6,16,24")
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/bill.csv row small/control-plane, column vcpuLow: 7 is greater than vcpuHigh (6)]`
    );
  });

  test("provides a source, a section of that source and a kind of evidence for every row", () => {
    const rows = [
      ...catalog.bill,
      ...catalog.stated,
      ...catalog.settings,
      ...catalog.targets,
      ...catalog.ladder,
      ...catalog.rules
    ];
    for (const {source, section, kind} of rows) expect([source, section, kind].every(Boolean)).toBe(true);
  });

  test("records the date on which each source was read", () => {
    for (const {read} of catalog.sources) expect(read).toMatch(/^\d{4}-\d{2}/);
  });
});

const loadEditedTables = (file: string, edit: (text: string) => string) =>
  loadConfigTables((path) => (path === file ? edit(readDataFile(path)) : readDataFile(path)), listDataTemplates, {
    catalog,
    reference
  });

describe("configuration table loading", () => {
  test("loads the valid component flags, and a correction for every flag known to be invalid", () => {
    const {flags, wrongFlags} = loadEditedTables("", (text) => text);
    expect(flags.length).toBeGreaterThan(400);
    expect(wrongFlags.every(({correction}) => correction !== "")).toBe(true);
  });

  test.each([
    ["manifests/thanos/workload.yaml", "((if disk)):\n  a: 1\n((if disk)):\n  b: 2\n---\n"],
    ["flags/objects.yaml", "- id: a\n  objects: []\n  objects: []\n"],
    ["providers/aws/template.yaml", "- id: a\n  note: b\n  note: c\n"]
  ])("rejects a duplicate key in %s", (file, start) => {
    expect(() => loadEditedTables(file, (text) => start + text)).toThrow(`${file} line 3: Map keys must be unique`);
  });

  test("reports the file, row and column of an invalid cell", () => {
    const row = (cells: string) => (text: string) => `${text}${cells}\n`;
    expect(() =>
      loadEditedTables("flags/flags.csv", row("x,core,--x,int,v1.5,,v1.4,,X,capi,main.go,published,"))
    ).toThrow("flags/flags.csv row x, column removed: v1.4 must be later than v1.5");
    expect(() =>
      loadEditedTables("flags/flags.csv", row("x,core,--machine-concurrency,int,v1.5,,,10,X,nobody,main.go,published,"))
    ).toThrow(
      /row x, column source: nobody is not in the list\n.*overlaps another row for --machine-concurrency\n.*row x, column default: already defined in flag-defaults/
    );
    expect(() => loadEditedTables("flags/versions.csv", row("x,etcd,3.8,3008,,,etcd,Tags,published,"))).toThrow(
      /flags\/versions.csv row \d+, column version: must be a version such as v1.13/
    );
    expect(() =>
      loadEditedTables("providers/nutanix/wrong-flags.csv", (text) => text.replace(",capx-vm-timeouts,", ",nothing,"))
    ).toThrow("column correction: nothing is not in the list");
  });
});

describe("stale data detection", () => {
  test("reports a row only after its review date has passed", () => {
    expect(findRowsDueForReview(library, "2026-11-22")).toEqual([]);
    expect(findRowsDueForReview(library, "2027-03-31")).toEqual([]);
    expect(findRowsDueForReview(library, "2027-04-01")).toContain("sources.csv row capi: review was due by 2027-03-31");
  });
});
