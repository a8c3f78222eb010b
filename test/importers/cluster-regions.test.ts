import {describe, expect, test} from "vitest";
import {parseClusterList} from "../../src/importers/clusters.js";
import {operations} from "../support/library.js";

const importRegions = (rows: string) => parseClusterList(`name,region,provider,nodes\n${rows}`, operations).settings;

describe("regions from a cluster list", () => {
  test("get their share, machines and provider", () => {
    expect(importRegions("a,dc1,vSphere,10\nb,dc1,vsphere,20\nc,dc1,vSphere,6\nd,eu-central-1,EKS,5")).toEqual({
      regions: [
        {name: "dc1", share: 0.75},
        {name: "eu-central-1", share: 0.25}
      ],
      regionMachines: {dc1: 36, "eu-central-1": 5},
      regionProviders: ["dc1:vsphere", "eu-central-1:aws"]
    });
  });

  test("are split if they have two providers", () => {
    expect(importRegions("a,dc1,vSphere,10\nb,dc1,Nutanix,20")?.regionProviders).toEqual([
      "dc1-vsphere:vsphere",
      "dc1-nutanix:nutanix"
    ]);
  });

  test("stay unchanged if a cluster has no region", () => {
    expect(importRegions("a,dc1,vSphere,10\nb,,vSphere,20")).toBeUndefined();
  });
});
