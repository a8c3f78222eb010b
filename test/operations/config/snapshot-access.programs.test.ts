// Checks that only the management cluster gets access to etcd snapshots, and that the upload needs no read access.

import {execFile} from "node:child_process";
import {once} from "node:events";
import {readFileSync, truncateSync, writeFileSync} from "node:fs";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";
import {join} from "node:path";
import {buffer} from "node:stream/consumers";
import {promisify} from "node:util";
import {describe, expect, onTestFinished, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {pricedContextFor} from "../../support/priced-context.js";
import {tempDirForFile} from "../../support/temporary.js";
import {createFleetFolder, type FleetFolder} from "./fake-programs.js";

const parent = tempDirForFile();
const success = {status: 0, stderr: ""};
const CAPA_SUFFIX = ".cluster-api-provider-aws.sigs.k8s.io";

const createFleet = (provider: "aws" | "azure" | "gcp") =>
  createFleetFolder(parent, {clusters: 60, provider}, ["bootstrap"], pricedContextFor);
const read = ({folder}: FleetFolder, path: string) => readFileSync(join(folder, path), "utf8");

// The field names are from CAPA v2.11.1, cmd/clusterawsadm/api/bootstrap/v1beta1/types.go.
describe("aws-iam.sh", () => {
  function createStacks(argument = "") {
    const fleet = createFleet("aws");
    expect(fleet.run(`clusters/aws-iam.sh ${argument}`)).toMatchObject(success);
    const [management, workload] = parseAllDocuments(fleet.readCloudState()).map((stack) => stack.toJS().spec);
    const readOverlay = (role: string) =>
      read(fleet, `clusters/upstream/management-cluster/${role}/kustomization.yaml`);
    return {management, workload, readOverlay};
  }

  test("gives the controller policy only to the management control plane", () => {
    const {management, workload, readOverlay} = createStacks();
    expect(workload.controlPlane.disableClusterAPIControllerPolicyAttachment).toBe(true);
    expect(management.controlPlane).toEqual({enableCSIPolicy: true});
    expect(readOverlay("control-plane")).toContain(`iamInstanceProfile: control-plane${management.nameSuffix}`);
    expect(readOverlay("platform")).toContain(`iamInstanceProfile: nodes${management.nameSuffix}`);
  });

  test("denies workload roles access to resources with the management cluster's tag", () => {
    const {workload, readOverlay} = createStacks();
    const [, key, value] = /additionalTags:\s+(\S+): (\S+)/.exec(readOverlay("control-plane")) ?? [];
    const extraStatements = [{Effect: "Deny", Condition: {StringEquals: {[`aws:ResourceTag/${key}`]: value}}}];
    expect(workload).toMatchObject({controlPlane: {extraStatements}, nodes: {extraStatements}});
  });

  test("can leave the default roles unchanged during a migration", () => {
    expect(createStacks("management").workload).toBeUndefined();
  });
});

describe("backup/grant-access.sh", () => {
  test("grants only uploads to one directory on AWS", () => {
    const fleet = createFleet("aws");
    expect(fleet.run("backup/grant-access.sh snapshots/mc1/")).toMatchObject(success);
    const [command, policy = ""] = fleet.calls().join("").split("--policy-document");
    expect(command).toContain(`--role-name control-plane.management${CAPA_SUFFIX}`);
    expect(JSON.parse(policy).Statement).toEqual([
      {Effect: "Allow", Action: ["s3:PutObject", "s3:AbortMultipartUpload"], Resource: "arn:aws:s3:::snapshots/mc1/*"}
    ]);
  });

  test("grants only object creation on Google Cloud", () => {
    const fleet = createFleet("gcp");
    expect(fleet.run("MANAGEMENT_GCP_PROJECT=own backup/grant-access.sh snapshots")).toMatchObject(success);
    expect(fleet.calls(/binding/)).toEqual([
      expect.stringMatching(/snapshots --member serviceAccount:number-of-own-compute@\S+ --role \S+objectCreator$/)
    ]);
  });

  test("grants reads and writes in one container on Azure, and can be rerun", () => {
    const fleet = createFleet("azure");
    fleet.addCloudState("identity own");
    for (const _ of ["new", "again"])
      expect(fleet.run("backup/grant-access.sh snapshots/mc1 own")).toMatchObject(success);
    expect(fleet.readCloudState().match(/(?<=^action .*\/)\w+$/gm)).toEqual(["read", "write"]);
    expect(fleet.readCloudState()).toMatch(/^assignment own: .*snapshots\/blobServices\/default\/containers\/mc1$/m);
  });
});

describe("shared identities and invalid targets", () => {
  test.each([
    ["aws", `backup/grant-access.sh snapshots/mc1 control-plane${CAPA_SUFFIX}`, "share the role"],
    ["aws", "backup/grant-access.sh '*'", "expected BUCKET/DIRECTORY"],
    ["azure", "backup/grant-access.sh snapshots/mc1 shared", "share the identity"],
    ["azure", "./management.sh", "Set MANAGEMENT_AZURE_IDENTITY_NAME"],
    ["gcp", "MANAGEMENT_GCP_PROJECT=shared backup/grant-access.sh snapshots", "belongs to shared"],
    ["gcp", "MANAGEMENT_GCP_PROJECT=own backup/grant-access.sh bucket-in-shared", "belongs to shared"],
    ["gcp", "./management.sh", "Set MANAGEMENT_GCP_PROJECT"],
    ["gcp", "MANAGEMENT_GCP_PROJECT=own ./management.sh", "Set GCP_SERVICE_ACCOUNT"]
  ] as const)("are refused on %s: %s", (provider, command, message) => {
    const fleet = createFleet(provider);
    const env = {
      AZURE_NODE_IDENTITY_NAME: "shared",
      GCP_PROJECT: "shared",
      MANAGEMENT_GCP_ZONES: "us-east1-b us-east1-c us-east1-d",
      GCP_SERVICE_ACCOUNT: "capg@shared.iam.gserviceaccount.com"
    };
    expect(fleet.run(command, env)).toMatchObject({status: 1, stderr: expect.stringContaining(message)});
    expect(fleet.calls(/policy|create|kubectl/)).toEqual([]);
  });
});

/** Starts an S3 server that allows only the requests that s3:PutObject covers in snapshots/mc1. */
async function startWriteOnlyBucket(): Promise<{port: number; countBytes: () => number}> {
  let bytes = 0;
  const server = createServer(async (request, response) => {
    const {method, url, headers} = request;
    const body = await buffer(request);
    if (!url?.startsWith("/snapshots/mc1/") || (method !== "PUT" && method !== "POST")) response.writeHead(403).end();
    else if (method === "POST") response.end("<Result><UploadId>1</UploadId></Result>");
    else {
      bytes += body.length;
      response.setHeader("ETag", `"${Buffer.from(String(headers["content-md5"]), "base64").toString("hex")}"`).end();
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return {port: (server.address() as AddressInfo).port, countBytes: () => bytes};
}

describe("the snapshot job", () => {
  // rclone uploads in parts from 200 MiB, and in several threads from 256 MiB.
  test.each([1, 260])("uploads %i MiB with real rclone and write-only access", async (sizeMiB) => {
    const fleet = createFleet("aws");
    const [upload] = parse(read(fleet, "management/etcd-snapshot.yaml")).spec.jobTemplate.spec.template.spec.containers;
    const snapshot = join(fleet.folder, "etcd.db");
    writeFileSync(snapshot, "");
    truncateSync(snapshot, sizeMiB * 2 ** 20);

    const {port, countBytes} = await startWriteOnlyBucket();
    const env = {
      ...Object.fromEntries(upload.env.map(({name, value}: Record<string, string>) => [name, value])),
      PATH: process.env.PATH,
      HOME: fleet.folder,
      AWS_EC2_METADATA_DISABLED: "true",
      TARGET: `:s3,provider=Other,endpoint='http://127.0.0.1:${port}',access_key_id=a,secret_access_key=b:snapshots/mc1`
    };
    await promisify(execFile)("sh", ["-c", upload.command[2].replace("/snapshot/etcd.db", snapshot)], {env});
    expect(countBytes()).toBe(sizeMiB * 2 ** 20);
  });
});
