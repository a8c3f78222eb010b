// Runs the scripts that update Thanos and create the S3 gateway endpoint, against fake versions of kubectl and aws.

import {describe, expect, test} from "vitest";
import {tempDirForFile} from "../../../support/temporary.js";
import {createFleetFolder} from "../fake-programs.js";

const parent = tempDirForFile();
const success = {status: 0, stderr: ""};
const createFleet = () => createFleetFolder(parent, {clusters: 60, provider: "aws", centraliseMetrics: true});

describe("apply-thanos.sh", () => {
  /** Returns the changes that the script makes. Each StatefulSet is given as NAME REPLICAS SIZE SERVICE. */
  function update(running: string[], planned: string[]): string[] {
    const fleet = createFleet();
    fleet.setClusterState("running-sets", running.join("\n"));
    fleet.setClusterState("planned-sets", planned.join("\n"));
    expect(fleet.run("./apply-thanos.sh")).toMatchObject(success);
    return fleet.calls(/ (delete|apply|rollout) /).map((call) =>
      call
        .split(" ")
        .filter((word) => /^(delete|apply|rollout|thanos-|--cascade|headroom\/zone)/.test(word))
        .join(" ")
    );
  }
  const inZones = (size: string) => [1, 2].map((zone) => `thanos-ingester-zone-${zone} 2 ${size} thanos-ingester`);

  test("recreates StatefulSets that have no serviceName, and restarts only the ingesters", () => {
    const running = ["thanos-ingester 3 50G <no value>", "thanos-store 2 50G <no value>"];
    expect(update(running, ["thanos-ingester 3 50G thanos-ingester", "thanos-store 2 50G thanos-store"])).toEqual([
      "delete thanos-ingester --cascade=foreground",
      "delete thanos-store --cascade=orphan",
      "apply"
    ]);
  });

  test("leaves the ingesters running when it applies another file", () => {
    const store = "thanos-store 2 50G thanos-store";
    expect(update([store, ...inZones("50G")], [store])).toEqual(["apply"]);
  });

  test("stops the ingesters that zones replace", () => {
    expect(update(["thanos-ingester 3 50G thanos-ingester"], inZones("50G"))).toEqual([
      "delete thanos-ingester --cascade=foreground",
      "apply"
    ]);
  });

  test("updates one zone at a time, also when the volumes grow", () => {
    expect(update(inZones("50G"), inZones("60G"))).toEqual([
      "delete thanos-ingester-zone-1 --cascade=orphan",
      "delete thanos-ingester-zone-2 --cascade=orphan",
      "apply headroom/zone=zone-1",
      "rollout",
      "apply headroom/zone=zone-2",
      "rollout",
      "apply"
    ]);
  });
});

describe("object-store/create-endpoint.sh", () => {
  const OWNER = "sigs.k8s.io/cluster-api-provider-aws/cluster/management";

  function createFleetInVpc() {
    const fleet = createFleet();
    fleet.setClusterState("nodes", "aws:///eu-west-1a/i-0abc eu-west-1");
    fleet.setClusterState("route-tables", "rtb-1\trtb-12\trtb-3");
    return fleet;
  }

  test("routes every table that has no S3 endpoint, and changes nothing when rerun", () => {
    const fleet = createFleetInVpc();
    fleet.setClusterState("routed-tables", "rtb-12");
    for (const _ of [1, 2]) expect(fleet.run("object-store/create-endpoint.sh")).toMatchObject(success);
    expect(fleet.calls(/create-vpc-endpoint/)).toEqual([
      expect.stringContaining(
        "--vpc-id vpc-1 --vpc-endpoint-type Gateway --service-name com.amazonaws.eu-west-1.s3 --route-table-ids rtb-1 rtb-3 --"
      )
    ]);
  });

  test("tags the endpoint so that CAPA deletes it with its own VPC", () => {
    const fleet = createFleetInVpc();
    fleet.setClusterState("vpc-owner", OWNER);
    expect(fleet.run("object-store/create-endpoint.sh")).toMatchObject(success);
    expect(fleet.calls(/create-vpc-endpoint/).join()).toContain(`{Key=${OWNER},Value=owned}]`);
  });

  test("refuses a cluster that does not run on EC2", () => {
    const fleet = createFleet();
    fleet.setClusterState("nodes", "kind://docker/kind/kind-control-plane ");
    expect(fleet.run("object-store/create-endpoint.sh")).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("Switch to the management cluster")
    });
    expect(fleet.calls(/: aws /)).toEqual([]);
  });
});

describe("object-store/grant-access.sh", () => {
  const suffix = ".cluster-api-provider-aws.sigs.k8s.io";

  test.each(["nodes", "control-plane", "Nodes"])("refuses the role %s, which workload clusters share", (role) => {
    const fleet = createFleet();
    expect(fleet.run(`object-store/grant-access.sh ${role}${suffix}`)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("share the role")
    });
    expect(fleet.calls(/put-role-policy/)).toEqual([]);
  });

  test("grants access to the management cluster's own role", () => {
    const fleet = createFleet();
    expect(fleet.run(`object-store/grant-access.sh nodes.management${suffix}`)).toMatchObject(success);
    expect(fleet.calls(/put-role-policy --role-name nodes.management/)).toHaveLength(1);
  });
});
