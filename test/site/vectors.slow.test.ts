import {expect, inject, test} from "vitest";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {catalog} from "../support/library.js";
import {formatVectorPlan, vectors, withoutVersion} from "../support/vectors.js";
import {downloadText, visit} from "./browser.js";
import {open} from "./page-load.js";

test("the BOM page's plan JSON matches every published test vector byte for byte", async () => {
  const {page} = await visit("pages/bill");
  for (const vector of vectors()) {
    await open(page, `${inject("site")}pages/bill${formatScenarioQuery(vector.scenario, catalog)}`);
    const same = withoutVersion(await downloadText(page, "Plan (JSON)")) === formatVectorPlan(vector);
    expect([vector.name, same]).toEqual([vector.name, true]);
  }
});
