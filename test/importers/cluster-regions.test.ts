import {describe, expect, test} from "vitest";
import {plan} from "../../src/lib/model/plan/plan.js";
import {parseClusterList} from "../support/cluster-list.js";
import {catalog, operations} from "../support/library.js";

function importRegions(rows: string) {
  const {value, settings} = parseClusterList(`name,region,provider,nodes\n${rows}`, operations);
  return {...settings, classes: value};
}

describe("regions from a cluster list", () => {
  test("get their clusters, machines and provider", () => {
    const input = importRegions("a,dc1,vSphere,10\nb,dc1,vsphere,20\nc,dc1,vSphere,6\nd,eu-central-1,EKS,5");
    expect(input.regionProviders).toEqual(["dc1:vsphere", "eu-central-1:aws"]);
    expect(plan(input, catalog).management.regions).toMatchObject([
      {name: "dc1", workloadClusters: 3, machines: 36},
      {name: "eu-central-1", workloadClusters: 1, machines: 5}
    ]);
  });

  test("are split if they have two providers", () => {
    expect(importRegions("a,dc1,vSphere,10\nb,dc1,Nutanix,20").regionProviders).toEqual([
      "dc1-vsphere:vsphere",
      "dc1-nutanix:nutanix"
    ]);
  });

  test("share the clusters that have no region", () => {
    const input = importRegions("a,dc1,vSphere,10\nb,,vSphere,20");
    expect(input.classes.map(({region}) => region)).toEqual(["dc1", undefined]);
    expect(plan(input, catalog).management.regions).toMatchObject([{name: "dc1", workloadClusters: 2, machines: 30}]);
  });
});
