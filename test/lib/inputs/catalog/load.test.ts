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

  test("rejects a measurement that refers to an unknown benchmark run", async () => {
    await expect(
      loadEditedCatalog("measurements/capi-figures.csv", "etcd/database,rest-empty", "etcd/database,rest-full")
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: measurements/capi-figures.csv row rest-empty/etcd/database, column run: rest-full is not in the list]`
    );
  });

  test("rejects a message whose template would show its syntax", async () => {
    await expect(
      loadEditedCatalog("text/messages/growth.csv", "runs out of {bottleneck}.", "runs out[ of [{bottleneck}]].")
    ).rejects.toThrow(/growth\.csv row \d+, column text: has an optional section inside another/);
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
  test.each([
    ["manifests/thanos/workload.yaml", "((if disk)):\n  a: 1\n((if disk)):\n  b: 2\n---\n"],
    ["flags/objects.yaml", "- id: a\n  objects: []\n  objects: []\n"],
    ["providers/aws/template.yaml", "- id: a\n  note: b\n  note: c\n"]
  ])("rejects a duplicate key in %s", (file, start) => {
    expect(() => loadEditedTables(file, (text) => start + text)).toThrow(`${file} line 3: Map keys must be unique`);
  });
});

describe("stale data detection", () => {
  test("reports a row only after its review date has passed", () => {
    expect(findRowsDueForReview(library, "2026-11-22")).toEqual([]);
    expect(findRowsDueForReview(library, "2027-03-31")).toEqual([]);
    expect(findRowsDueForReview(library, "2027-04-01")).toContain("sources.csv row capi: review was due by 2027-03-31");
  });
});
