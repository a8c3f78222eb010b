// Checks that --fail-on passes only for a fleet that was counted, and that a report opens with its verdict.

import {groups, range, sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {commandLine, commandOutput} from "../support/cli-files.js";
import {formatSizedCluster, listOverlayFiles} from "../support/cluster-manifests.js";
import {tries} from "../support/tries.js";

type Files = Record<string, string>;

/** Runs a command on a folder, or on the text of one file. */
function runOn(source: Files | string, line: string, texts: Files = {}) {
  if (typeof source === "string") return commandLine(`${line} --classes list.txt`, {...texts, "list.txt": source});
  const files = Object.entries(source).map(([path, text]) => ({path, bytes: new TextEncoder().encode(text)}));
  return commandLine(`${line} --classes clusters`, texts, {readManifests: () => ({files, links: []})});
}

const getOpening = (output: string) => output.replace("### Headroom\n\n", "").split("\n\n")[0]?.replaceAll("\n", " ");

const fleet = {
  provider: "vsphere",
  clusters: 40,
  machinesPerCluster: 15,
  regions: ["fra", "ams"],
  growthPercent: 100,
  centralizeMetrics: true,
  sizedFor: "first-order"
};
const scenarios = {"fleet.json": JSON.stringify(fleet), "survive.json": JSON.stringify({...fleet, survive: "region"})};
const approve = async (flags: string, texts: Files = scenarios) => ({
  ...scenarios,
  "a.json": await commandOutput(`plan ${flags}`, texts)
});
const approved = await approve("--scenario fleet.json --today 2027-01-01");
const GATE = "--approved a.json --fail-on hard";

describe("an import that leaves out clusters", () => {
  const core = Object.fromEntries(
    range(20).map((index) => [`core-${index}.yaml`, formatSizedCluster(`core-${index}`, 17)])
  );

  test.each([
    ["plan --format table", 1_500],
    ["grow --format table", 120],
    ["compare fleet.json fleet.json --format markdown", 2]
  ])("fails %s with %i overlays, and gives one short command", async (command, overlays) => {
    const {output, over} = await runOn(
      {...core, ...listOverlayFiles(overlays)},
      `${command} ${GATE} --today 2027-03-01`,
      approved
    );
    expect(over).toContain("left out");
    expect(getOpening(output)).toContain("Check failed: the import left out");
    expect(output).not.toMatch(/% in use|Well within/);
    expect(output).toMatch(/^ +\(for .{1,250} > rendered.yaml$/m);
  });

  test("only says so without --fail-on", async () => {
    const {output, over} = await runOn(listOverlayFiles(2), "plan --format table");
    expect([over, getOpening(output)]).toEqual(["", expect.stringMatching(/^The import left out/)]);
  });

  const shop = formatSizedCluster("shop", 4);
  const template = formatSizedCluster("$NAME", 4);

  test.each<[string, Files | string, boolean]>([
    ["a first page", '{"items": [{"name": "a", "nodes": 5}], "nextPageToken": "b"}', true],
    ["a cluster without nodes", "name,nodes\na,5\nb,0", true],
    ["two sizes of one name", shop + formatSizedCluster("shop", 9), true],
    ["an unrendered name", shop + template, true],
    ["a chart", {...core, "c/Chart.yaml": "name: c", "c/templates/a.yaml": template}, true],
    ["an invalid Kustomization", {...core, "a/kustomization.yaml": "resources: ["}, true],
    [
      "an overlay of an outside base",
      {...core, "a/kustomization.yaml": "{namespace: a, resources: [../../base]}"},
      true
    ],
    ["a starter file", {...core, "new.yaml": template}, false],
    [
      "a remote add-on",
      {...core, "a/kustomization.yaml": "resources: [https://example.com/cluster-api/core.yaml]"},
      false
    ],
    ["a retired cluster", {...core, "kustomization.yaml": "resources: [core-0.yaml]"}, false],
    ["an assumed size", shop + formatSizedCluster("b", 1).replace(/spec:.*/s, ""), false],
    ["another provider", "name,provider,nodes\na,EKS,5\nb,Kamaji,5", false]
  ])("is told apart from other notes for %s", async (_, source, fails) => {
    expect((await runOn(source, "plan --format scenario --fail-on cost>99999")).over !== "").toBe(fails);
  });
});

test("a drawn fleet gets its true count in every form, or fails the check", async () => {
  const cluster = fc.record({
    region: fc.constantFrom("east", "west"),
    pools: fc.integer({min: 1, max: 3}),
    replicas: fc.integer({min: 1, max: 30})
  });
  const property = fc.property(
    fc.array(cluster, {minLength: 1, maxLength: 12}),
    fc.nat(2),
    async (drawn, labelColumn) => {
      const clusters = drawn.map((item, index) => ({...item, name: `c${index}`, workers: item.pools * item.replicas}));
      const countMachines = (items: typeof clusters) => sum(items, ({workers}) => 3 + workers);

      const plain = Object.fromEntries(
        clusters.map(({name, workers}) => [`${name}.yaml`, formatSizedCluster(name, workers)])
      );
      const overlays = Object.fromEntries(
        clusters.flatMap(({name, workers}) => [
          [`bases/${workers}/cluster.yaml`, formatSizedCluster(`size-${workers}`, workers)],
          [`bases/${workers}/kustomization.yaml`, "resources: [cluster.yaml]"],
          [`${name}/kustomization.yaml`, `{namePrefix: ${name}-, resources: [../bases/${workers}]}`]
        ])
      );
      const merged = clusters.map(({name, pools, replicas}) =>
        formatSizedCluster(name, replicas).replace(
          /\{class: worker.*\}/,
          `&pool $&${range(1, pools)
            .map((pool) => `, {<<: *pool, name: p${pool}}`)
            .join("")}`
        )
      );
      const formatTotal = (label: string, items: typeof clusters) => [
        ...["", "", ""].with(labelColumn, `${label} Total`),
        countMachines(items)
      ];
      const rows = groups(clusters, ({region}) => region).flatMap(([region, items]) => [
        ...items.map((item) => [region, item.name, "", countMachines([item])]),
        formatTotal(region, items)
      ]);
      const list = ["Region,Cluster,Notes,Nodes", ...rows, formatTotal("Grand", clusters)].join("\n");

      const sharesBase = new Set(clusters.map(({workers}) => workers)).size < clusters.length;
      for (const source of [plain, overlays, merged.join(""), list]) {
        const {output, over} = await runOn(source, "compare e.json e.json --format json --fail-on hard", {
          "e.json": '{"horizon": 1}'
        });
        expect(over !== "").toBe(source === overlays && sharesBase);
        if (!over)
          expect(JSON.parse(output).scenarios[1].scenario).toMatchObject({
            clusters: clusters.length,
            machines: countMachines(clusters)
          });
      }
    }
  );
  await fc.assert(property, {numRuns: tries(100, 12)});
});

describe("the opening of a report", () => {
  const grow = (flags: string, texts: Files) => commandLine(`grow --format table ${GATE} ${flags}`, texts);

  test("warns once the growth since the approval fills the hardware within the lead time", async () => {
    const texts = await approve("--scenario fleet.json --growth-percent 20 --today 2027-01-01");
    const at = (clusters: number) => grow(`--clusters ${clusters} --today 2027-04-04`, texts);
    const capacity = Number(/ of (\d+) clusters/.exec((await at(41)).output)?.[1]);
    // The approval is 93 days old and the lead time is 91 days, so the warning starts halfway to the capacity.
    const halfway = Math.round((40 + capacity) / 2);
    expect((await at(halfway - 1)).output).toMatch(/^Check passed\./);

    const {output, said} = await at(halfway + 1);
    expect(output).toMatch(/^Check passed with a warning/);
    expect(said.join()).toContain("before a new order can arrive");
  });

  test("leaves out a top-up of disk space", async () => {
    const {output, said} = await grow("--clusters 42 --today 2027-02-01", approved);
    expect(getOpening(output)).toMatch(/^Check passed.* Next order: due by \w+ 1, 2027/);
    expect(said.join()).not.toContain("warning");
  });

  test("has no percentage if the settings changed, and its command makes the check pass", async () => {
    const compare = `compare fleet.json survive.json ${GATE} --format markdown --today 2027-02-01`;
    const {output, said} = await commandLine(compare, approved);
    expect(getOpening(output)).toMatch(/Check failed: .*too small for 40 clusters/);
    expect(output).not.toMatch(/% in use|Well within/);

    const flags =
      /^ {4}headroom plan (.*) > a.json.new && mv a.json.new a.json$/m.exec(output)?.[1] ?? expect.unreachable();
    expect(said.join()).toContain(flags);
    expect((await commandLine(compare, await approve(flags, approved))).over).toBe("");
  });

  test("tells installed hardware from undelivered hardware", async () => {
    const first = await approve("--clusters 300 --hosts new --sized-for first-order --today 2027-01-01");
    const second = await approve("--approved a.json --clusters 900 --today 2027-06-01", first);
    const [usage] = /\d+% in use \(.*?\)/.exec((await grow("--clusters 900 --today 2027-06-02", first)).output) ?? [];

    const {output} = await grow("--today 2027-06-02", second);
    expect(getOpening(output)).toContain(`arrives by September 1, 2027. Until then: ${usage}`);
    expect(output).toContain(`You have ${JSON.parse(first["a.json"]).approval.design.hosts[0].count}.`);
    expect(getOpening((await grow("--today 2027-09-02", second)).output)).not.toContain("arrives");
  });
});
