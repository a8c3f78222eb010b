import {describe, expect, test} from "vitest";
import {recognizeProvider} from "../../src/importers/fleet/provider-names.js";
import {getProviderMetadata, providers} from "../../src/lib/inputs/catalog/vocabulary.js";
import {commandLine} from "../support/cli-files.js";
import {parseClusterList} from "../support/cluster-list.js";
import {operations} from "../support/library.js";

describe("recognizeProvider", () => {
  test.each(providers)("knows the ID, name, aliases, controller and managed service of %s", (id) => {
    const {name, alsoCalled = [], managedService, manager} = getProviderMetadata(id);
    const texts = [
      id,
      name,
      ...alsoCalled,
      manager ?? [],
      managedService ? [managedService, `${name} with ${managedService}`] : []
    ];
    for (const text of texts.flat()) expect(recognizeProvider(text), text).toBe(id);
  });

  test.each(
    Object.entries({
      aws: "Amazon Web Services,Amazon,AWS EC2,AWS EKS,Amazon EKS,amazonec2,AWSCluster,Tanzu on AWS,VMware Tanzu on AWS,NKP on AWS,GKE on AWS",
      azure: "Microsoft Azure,Azure Kubernetes Service,Azure Container Service,AKS 1.31,AzureManagedCluster",
      gcp: "Google,Google Cloud Platform,Google Kubernetes Engine,GKE Autopilot,GCE",
      oci: "Oracle Cloud Infrastructure,Oracle OKE,OCICluster,OCI bare metal",
      hetzner: "Hetzner Cloud,Hetzner bare metal,HCloudMachine",
      nutanix: "Nutanix AHV,AHV,Prism Central,NKP,Nutanix Kubernetes Platform,NC2 on Azure",
      vsphere:
        "VMware vSphere,VMware,vSphere 8,vSphere8,ESXi 8.0,vCenter,VCF,VMware Tanzu,TKGs,vmwarevsphere,VMware Cloud on AWS,EKS Anywhere on vSphere",
      openstack: "Red Hat OpenStack Platform,Open Stack,VMware Integrated OpenStack,OpenStack Ironic",
      proxmox: "Proxmox VE 8",
      metal3: "Metal³,Bare metal,bare-metal,baremetal,Metal3Cluster,GKE on bare metal"
    })
  )("knows the usual names of %s", (id, texts) => {
    for (const text of texts.split(",")) expect(recognizeProvider(text), text).toBe(id);
  });

  test.each([
    "",
    "RKE2",
    "Imported",
    "DigitalOcean",
    "Microsoft Hyper-V",
    "Amazon EKS Anywhere",
    "EKS-D",
    "GKE on-prem",
    "AKS on Azure Stack HCI",
    "Oracle VM",
    "VMware Cloud Director",
    "AWS / Azure"
  ])("does not guess at %j", (text) => {
    expect(recognizeProvider(text)).toBeUndefined();
  });
});

describe("the import notes", () => {
  const listNotes = (text: string, scenario = {}) =>
    parseClusterList(text, operations, {scenario}).notes.filter((note) => note.includes("provider"));

  test("name each unrecognized or missing provider, and the one used instead", () => {
    const list = "name,region,provider,nodes\na,x,AWS EKS,5\nb,y,Hyper-V,5\nc,y,Hyper-V,5\nd,z,,5";
    expect(listNotes(list, {provider: "vsphere"})).toEqual([
      "used the list's providers: AWS",
      expect.stringMatching(/^did not recognize "Hyper-V" as .* use vSphere\./),
      expect.stringMatching(/no provider for "d".* use vSphere$/)
    ]);
  });

  test("warn if a list without regions names another provider than the plan's", () => {
    const list = "name,provider,nodes\na,AWS,5";
    expect(listNotes(list)).toContainEqual(expect.stringContaining("names AWS, but the plan uses Nutanix"));
    expect(listNotes(list, {provider: "aws"}).join()).not.toContain("AWS");
  });

  test("warn if --regions keeps the providers from being imported", async () => {
    const files = {"a.csv": "name,region,provider,nodes\na,x,Amazon Web Services,5"};
    const {said} = await commandLine("explain totals.nodes.plan --classes a.csv --regions us,eu", files);
    expect(said.join("\n")).toContain("names AWS, but the plan uses Nutanix");
    expect(said.join("\n")).not.toContain("used the list's regions");
  });
});
