import {spawnSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {stringify} from "yaml";
import {addLabelMatcher} from "../../../../src/lib/common/text/promql.js";
import {buildPanelQuery, generateGrafanaDashboard} from "../../../../src/operations/config/monitoring/dashboard.js";
import {everyCase, fleetContextFor} from "../../../support/fleet-context.js";
import {operations} from "../../../support/library.js";
import {tempDirForTest} from "../../../support/temporary.js";

describe("Grafana dashboard", () => {
  test("has eight panels, schema version 39 and a data source variable", () => {
    const {text} = generateGrafanaDashboard(fleetContextFor({clusters: 300}));
    const dashboard = JSON.parse(text);
    expect(dashboard.schemaVersion).toBe(39);
    expect(dashboard.panels).toHaveLength(8);
    const uids = [...text.matchAll(/"uid": "([^"]*)"/g)].map(([, uid]) => uid);
    expect(new Set(uids)).toEqual(new Set(["$datasource", "headroom-cluster-api"]));
    expect(dashboard.templating.list.map(({name}: {name: string}) => name)).toEqual(["datasource", "cluster"]);
  });

  test("is valid JSON with three positive thresholds for every plan", () => {
    for (const {context} of everyCase()) {
      const {text, values} = generateGrafanaDashboard(context);
      expect(() => JSON.parse(text)).not.toThrow();
      expect(values).toHaveLength(3);
      for (const {value} of values) expect(Number(value)).toBeGreaterThan(0);
    }
  });

  test("has queries that promtool parses when filtered to one management cluster", () => {
    const folder = tempDirForTest();
    const context = fleetContextFor({clusters: 300});
    const queries = [
      ...context.tables.panels.map((panel) => buildPanelQuery(panel, context)),
      ...operations.queries.map(({expr}) => addLabelMatcher(expr, 'management_cluster=~"mc1"'))
    ];
    const rules = queries.map((expr, index) => ({record: `panel:${index}`, expr: expr.replaceAll("$cluster", "mc1")}));
    const file = join(folder, "panels.yaml");
    writeFileSync(file, stringify({groups: [{name: "panels", rules}]}));
    const {status, stdout, stderr} = spawnSync("promtool", ["check", "rules", file], {encoding: "utf8"});
    expect(status, `${stdout}${stderr}`).toBe(0);
  });

  test("uses 20-minute PromQL ranges for a 5-minute scrape interval", () => {
    const {text} = generateGrafanaDashboard(fleetContextFor({clusters: 300, scrapeSeconds: 300}));
    const windows = [...text.matchAll(/\[(\w+)\]/g)].map(([, window]) => window);
    expect(windows.length).toBeGreaterThan(2);
    expect(new Set(windows)).toEqual(new Set(["20m"]));
  });
});
