import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {
  countPrerequisite,
  describeEtcdDiskTargets,
  listPrerequisites
} from "../../../../src/lib/analyses/bom/prerequisites.js";
import {renderCsv} from "../../../../src/lib/common/text/columns.js";
import {USD} from "../../../../src/lib/common/text/currency.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {buildBomColumns} from "../../../../src/lib/outputs/bom.js";
import {planScenario} from "../../../sizing-properties/fleets.js";
import {pricedCatalog} from "../../../support/library.js";

const onprem = await pricedCatalog("onprem");
const aws = await pricedCatalog("aws");

describe("the Excel file's BOM sheet", () => {
  const planned = plan(
    {
      vmManagerScope: "management-cluster",
      clusters: 900,
      layout: "multi",
      managementClusters: 3,
      etcdNodes: "own",
      upgradeFirst: "canary"
    },
    onprem
  );
  const rows = csvParse(renderCsv(buildBomColumns(USD), buildBom(planned).lines).slice(1));

  test("lists one Prism Central per management cluster, except for the canary", () => {
    const withPrism = rows.filter((row) => row["Prerequisites (not priced)"]?.includes("Prism Central"));
    expect(withPrism.map((row) => row["Management cluster"])).toEqual(["mc1", "mc2", "mc3"]);
  });

  test("lists etcd's IOPS and throughput targets on the etcd row, and on NKP's control plane, which runs etcd anyway", () => {
    const withTargets = rows.filter((row) => row["Management cluster"] === "mc1" && row["Min. etcd sequential IOPS"]);
    expect(withTargets).toMatchObject([
      {Tier: "Control plane", "Min. etcd sequential IOPS": "500", "Min. etcd throughput (MB/s)": "100"},
      {Tier: "Dedicated etcd", "Min. etcd sequential IOPS": "500", "Min. etcd throughput (MB/s)": "100"}
    ]);
  });
});

test("the only prerequisite of a plan with a managed control plane is a backup location", () => {
  const planned = plan({provider: "aws", managedControlPlane: true}, aws);
  expect(listPrerequisites(planned).map(({name}) => name)).toEqual(["Backup location"]);
  expect(describeEtcdDiskTargets(planned)).toBe("");
});

test("the fleet controller's cluster needs a virtual IP, anti-affinity rules and a backup location too", () => {
  const planned = plan({clusters: 60, provider: "vsphere", managementClusters: 2, fleetController: true}, onprem);
  expect(listPrerequisites(planned).map(countPrerequisite)).toEqual([3, 3, 3]);
  expect(listPrerequisites(planned)[0]?.details).toContain("one for the fleet controller");
});

test.each([
  [{provider: "vsphere", clusters: 600, centraliseMetrics: true}, true],
  [{provider: "vsphere", clusters: 20, centraliseMetrics: true}, false],
  [{provider: "aws", clusters: 600, centraliseMetrics: true}, false]
] as const)("%j needs host groups for Thanos Receive: %s", (input, isListed) => {
  const names = listPrerequisites(planScenario(input)).map(({name}) => name);
  expect(names.includes("Host groups for Thanos Receive")).toBe(isListed);
});
