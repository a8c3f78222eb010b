// Writes one drawn fleet in every shape of list, and reads the same fleet back.

import {groups, range, sum} from "d3-array";
import * as fc from "fast-check";
import {expect, test} from "vitest";
import {parseClusterList} from "../support/cluster-list.js";
import {summarizeFleet} from "../support/fleet-lists.js";
import {operations} from "../support/library.js";
import {tries} from "../support/tries.js";

interface Group {
  readonly site: string;
  readonly env: string;
  readonly clusters: number;
  readonly masters: number;
  readonly workers: number;
}

type Table = readonly (readonly (string | number)[])[];

const SITES = ["Frankfurt", "Leeds", "Osaka", "us-east-1"];
const ENVS = ["Prod", "Test", "Dev"];

const size = fc.record({
  clusters: fc.integer({min: 1, max: 6}),
  masters: fc.constantFrom(1, 3, 5),
  workers: fc.integer({min: 2, max: 12})
});
const fleets = fc
  .tuple(
    fc.subarray(SITES, {minLength: 2}),
    fc.subarray(ENVS, {minLength: 2}),
    fc.array(size, {minLength: 12, maxLength: 12})
  )
  .map(([sites, envs, sizes]) =>
    sites.flatMap((site, row) => envs.map((env, column) => ({site, env, ...sizes[3 * row + column]}) as Group))
  );

const nodes = ({masters, workers}: Group) => masters + workers;
const countNodes = (fleet: readonly Group[]) => sum(fleet, (group) => group.clusters * nodes(group));
const countClusters = (fleet: readonly Group[]) => sum(fleet, ({clusters}) => clusters);
const listClusters = (fleet: readonly Group[]) =>
  fleet.flatMap((group, position) => range(group.clusters).map((index) => ({...group, name: `k${position}-${index}`})));
const bySite = (fleet: readonly Group[]) => groups(fleet, ({site}) => site);

const shapes: Readonly<Record<string, (fleet: readonly Group[]) => Table>> = {
  "clusters with nodes": (fleet) => [
    ["Cluster", "Site", "# of Nodes"],
    ...listClusters(fleet).map((c) => [c.name, c.site, nodes(c)])
  ],
  "clusters with roles": (fleet) => [
    ["DC", "Env", "Master VMs", "Worker VMs", "Infra"],
    ...listClusters(fleet).map((c) => [c.site, c.env, c.masters, c.workers - 1, 1])
  ],
  "clusters below merged cells": (fleet) => [
    ["Region", "Cluster", "Nodes"],
    ...listClusters(fleet).map((c, row, all) => [c.site === all[row - 1]?.site ? "" : c.site, c.name, nodes(c)])
  ],
  "clusters across the page": (fleet) => [
    ["", ...listClusters(fleet).map(({name}) => name)],
    ["Location", ...listClusters(fleet).map(({site}) => site)],
    ["Nodes", ...listClusters(fleet).map(nodes)]
  ],
  "groups with sizes per cluster": (fleet) => [
    ["Environment", "Region", "Clusters", "Nodes per cluster"],
    ...fleet.map((group) => [group.env, group.site, group.clusters, nodes(group)])
  ],
  "groups with a total row": (fleet) => [
    ["Site", "Clusters", "Nodes"],
    ...bySite(fleet).map(([site, local]) => [site, countClusters(local), countNodes(local)]),
    ["Total", countClusters(fleet), countNodes(fleet)]
  ],
  "groups with the totals of each role": (fleet) => [
    ["Region", "Tier", "Cluster count", "Total masters", "Total workers"],
    ...fleet.map(({site, env, clusters, masters, workers}) => [
      site,
      env,
      clusters,
      clusters * masters,
      clusters * workers
    ])
  ],
  stores: (fleet) => [
    ["Country", "Format", "Stores", "Servers per store"],
    ...fleet.map((group) => [group.site, group.env, group.clusters, nodes(group)])
  ],
  "node pools": (fleet) => [
    ["Cluster", "Location", "Pool", "Replicas"],
    ...listClusters(fleet).flatMap(({name, site, masters, workers}) => [
      [name, site, "control-plane", masters],
      [name, site, "system", 1],
      [name, site, "apps", workers - 1]
    ])
  ],
  nodes: (fleet) => [
    ["Hostname", "Cluster", "Role", "Data center"],
    ...listClusters(fleet).flatMap((c) =>
      range(nodes(c)).map((n) => [`${c.name}-n${n}`, c.name, n < c.masters ? "master" : "worker", c.site])
    )
  ],
  "pivot table": (fleet) => [
    [
      "Region",
      ...[...new Set(fleet.map(({env}) => env))].flatMap((env) => [`${env} clusters`, `${env} nodes per cluster`])
    ],
    ...bySite(fleet).map(([site, local]) => [site, ...local.flatMap((group) => [group.clusters, nodes(group)])])
  ]
};

test.each(Object.entries(shapes))("a fleet is read back from a list of %s", async (_, write) => {
  await fc.assert(
    fc.property(fleets, fc.constantFrom(",", ";", "\t"), fc.boolean(), (fleet, separator, hasTitle) => {
      const text = [...(hasTitle ? [["Estate review"], []] : []), ...write(fleet)]
        .map((cells) => cells.join(separator))
        .join("\n");
      expect(summarizeFleet({classes: parseClusterList(text, operations).value}), text).toMatchObject({
        clusters: countClusters(fleet),
        machines: countNodes(fleet),
        regions: Object.fromEntries(bySite(fleet).map(([site, local]) => [site, countClusters(local)]))
      });
    }),
    {numRuns: tries(100)}
  );
});
