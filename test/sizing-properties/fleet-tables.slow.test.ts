// Draws fleet tables, and checks that regions are independent and that totals stay exact.

import * as fc from "fast-check";
import {expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {Profiles} from "../../src/lib/inputs/scenario/fleet/profiles.js";
import {withRegion} from "../../src/lib/inputs/scenario/fleet/profiles.js";
import {resizeProfiles} from "../../src/lib/inputs/scenario/fleet/resize-profiles.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {sumClustersAndMachinesInProfiles} from "../../src/lib/inputs/scenario/parse.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {removeRegion} from "../../src/lib/model/base/region-profiles.js";
import {evaluateFleet} from "../../src/lib/model/fleet/resolve-design.js";
import type {Plan} from "../../src/lib/model/plan/values.js";
import {catalog} from "../support/library.js";
import {tries} from "../support/tries.js";
import {getCatalog, planScenario} from "./fleets.js";

const row = fc.record({
  clusters: fc.integer({min: 1, max: 1_200}),
  controlPlaneMachines: fc.constantFrom(0, 1, 3, 3, 5),
  workers: fc.oneof(fc.integer({min: 10, max: 40}), fc.integer({min: 10, max: 600})).map((tenths) => tenths / 10),
  machineDeployments: fc.constantFrom(1, 1.5, 4)
});

const table = fc
  .array(fc.array(row, {minLength: 1, maxLength: 3}), {minLength: 2, maxLength: 4})
  .map(
    (regions): Profiles =>
      regions.flatMap((rows, region) =>
        rows.map((cells, index) => ({name: `group-${index}`, ...cells, region: `site-${region}`}))
      )
  );

const settings = fc.constantFrom<ScenarioInput>(
  {provider: "vsphere"},
  {provider: "vsphere", platform: "flux", etcdNodes: "own"},
  {provider: "vsphere", hostedControlPlanes: "kamaji"},
  {provider: "openstack", applicationsPerCluster: 120},
  {provider: "nutanix"},
  {provider: "nutanix", scaleOutAt: 400},
  {provider: "aws", platform: "rancher"}
);

const listPools = ({bill}: Plan, name: string) =>
  bill
    .filter(({region}) => region === name)
    .map(({role, nodes, vcpu, memoryGiB, storageGB}) =>
      [role, nodes.plan, vcpu.plan, memoryGiB.plan, storageGB.plan].join()
    );

test("each region gets the management clusters and pools that it would get alone", async () => {
  await fc.assert(
    fc.property(fc.noBias(table), settings, (classes, others) => {
      const input: ScenarioInput = {...others, layout: "regional", growthPercent: 0};
      const together = planScenario({...input, classes});
      for (const {name, managementClusters} of together.management.regions) {
        const own = classes.filter(({region}) => region === name).map((profile) => withRegion(profile));
        const alone = planScenario({...input, classes: own, regions: [{name, share: 1}]});
        expect(managementClusters, name).toBe(alone.management.clusters);
        expect(listPools(together, name), name).toEqual(listPools(alone, name));
      }
    }),
    {numRuns: tries(400)}
  );
});

test("any cluster and machine count is reached exactly, also through a link", async () => {
  await fc.assert(
    fc.property(table, fc.integer({min: 1, max: 20_000}), fc.nat(500_000), (mix, clusters, extra) => {
      const size = {clusters, machines: 6 * clusters + (extra % (1_000 * clusters))};
      const query = formatScenarioQuery({classes: resizeProfiles(mix, size)}, catalog);
      expect(completeScenario(parseScenarioQuery(query, catalog).input, catalog)).toMatchObject(size);
    })
  );
});

test("the other regions take over from any that is lost", async () => {
  await fc.assert(
    fc.property(fc.noBias(table), settings, (classes, others) => {
      const input: ScenarioInput = {...others, classes, survive: "region", growthPercent: 0};
      const planned = planScenario(input);
      for (const lost of planned.scenario.regions) {
        const {rows, regions} = removeRegion(lost, planned.scenario);
        const survivors = {...planned.scenario, classes: rows, regions, survive: "none" as const};
        expect(sumClustersAndMachinesInProfiles(survivors.classes)).toEqual(sumClustersAndMachinesInProfiles(classes));

        const subfleets = planned.design.subfleets.map((subfleet) => ({
          ...subfleet,
          clusters: subfleet.clusters.filter(({region}) => region !== lost.name)
        }));
        expect(evaluateFleet({...planned.design, subfleets}, survivors, getCatalog(input)).violations.pools).toEqual(
          []
        );
      }
    }),
    {numRuns: tries(120)}
  );
});
