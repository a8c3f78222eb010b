// Lists the tools whose output Headroom recognizes, and what their columns mean where a heading alone would mislead.

import type {FieldIdByColumnHeading, InventoryFileKind} from "./fields.js";

export interface InventoryToolOutputFormat {
  readonly name: string;
  /** The sets of column headings that identify this tool's output. One matching set is enough. */
  readonly signatures: readonly (readonly string[])[];
  /** Matches the first row of output that has no header. */
  readonly firstRow?: RegExp;
  /** This tool's own mapping of column headings to fields, which overrides the general rules. */
  readonly columns?: FieldIdByColumnHeading;
  /** The managed service that the tool lists, whose clusters have no control plane machines. */
  readonly service?: string;
  /** Whether the tool prints an empty cell for zero, so that empty cells count as 0 even in a CSV file. */
  readonly omitsZero?: true;
  /**
   * Whether the tool always prints memory with decimals, so that the separator in 255.908 or 255,908 is a decimal point
   * and not a thousands separator.
   */
  readonly hasDecimalMemory?: true;
  /** The command to recommend if the output has no node counts or host sizes. */
  readonly commandWithCounts?: string;
  /** Whether each row is a workload cluster, so that output without node counts still gives their number. */
  readonly countsClusters?: true;
  /** Whether the tool also lists entries that have no hardware, as Prism Central lists itself among the hosts. */
  readonly listsNonHosts?: true;
}

/**
 * Lists only core kinds, which exist with every control plane provider. The selector keeps the output small by leaving
 * out the Machines that a MachineDeployment already counts.
 */
export const CAPI_LIST_CLUSTERS_COMMAND =
  "kubectl get clusters.cluster.x-k8s.io,machinedeployments.cluster.x-k8s.io,machinepools.cluster.x-k8s.io,machines.cluster.x-k8s.io -A -l '!cluster.x-k8s.io/set-name' -o json";
export const ACM_LIST_CLUSTERS_COMMAND = "oc get managedclusterinfos -A -o json";

/**
 * The output formats of CLIs and other tools that the importer recognizes, for each kind of imported list. The first
 * match applies.
 */
export const toolOutputFormatsByFileKind: Readonly<Record<InventoryFileKind, readonly InventoryToolOutputFormat[]>> = {
  classes: [
    {
      name: "kubectl get clusters",
      signatures: [["CP DESIRED"], ["NAME", "PHASE", "AGE"]],
      columns: {"CP DESIRED": "controlPlaneReplicas", "W DESIRED": "workers"},
      omitsZero: true,
      countsClusters: true,
      commandWithCounts: CAPI_LIST_CLUSTERS_COMMAND
    },
    {
      name: "kubectl get nodes",
      signatures: [["NAME", "STATUS", "ROLES", "AGE", "VERSION"]],
      columns: {NAME: "node", ROLES: "nodeRole"}
    },
    {
      name: "gcloud container clusters list",
      signatures: [["MASTER_VERSION", "NUM_NODES"], ["currentNodeCount"]],
      columns: {NUM_NODES: "workers", currentNodeCount: "workers"},
      service: "GKE",
      omitsZero: true
    },
    {
      name: "az aks list",
      signatures: [["agentPoolProfiles"], ["ResourceGroup", "KubernetesVersion"]],
      columns: {"agentPoolProfiles.count": "workers", agentPoolProfiles: "machineDeployments", count: "workers"},
      service: "AKS",
      countsClusters: true,
      commandWithCounts: "az aks list -o json"
    },
    {
      name: "az aks nodepool list",
      signatures: [["VmSize", "Count", "OsType"]],
      columns: {Name: "nodePool", Count: "workers"},
      service: "AKS"
    },
    {
      name: "eksctl get nodegroup",
      signatures: [["CLUSTER", "DESIRED CAPACITY"]],
      columns: {CLUSTER: "name", NODEGROUP: "nodePool", Name: "nodePool", "DESIRED CAPACITY": "workers"},
      service: "EKS"
    },
    {
      name: "eksctl get cluster",
      signatures: [["EKSCTL CREATED"], ["Name", "Region", "Owned"]],
      service: "EKS",
      countsClusters: true,
      commandWithCounts: "eksctl get nodegroup --cluster NAME -o json"
    },
    {
      // Magnum's node_count excludes the control plane.
      name: "openstack coe cluster list",
      signatures: [["node_count", "master_count"]],
      columns: {node_count: "workers", master_count: "controlPlaneMachines"}
    },
    {
      name: "nkp get nodepools",
      signatures: [["NODEPOOL", "DESIRED"]],
      columns: {NODEPOOL: "nodePool", DESIRED: "workers"}
    },
    {
      name: "nkp get clusters",
      signatures: [["WORKSPACE", "KUBECONFIG"]],
      commandWithCounts: CAPI_LIST_CLUSTERS_COMMAND
    },
    {
      name: "clusterctl describe cluster",
      signatures: [["NAME", "REASON", "SINCE"]],
      commandWithCounts: CAPI_LIST_CLUSTERS_COMMAND
    },
    {
      name: "kubectl get clusters.provisioning.cattle.io",
      signatures: [["NAME", "READY", "KUBECONFIG"]],
      commandWithCounts: CAPI_LIST_CLUSTERS_COMMAND
    },
    {name: "oc get managedclusters", signatures: [["HUB ACCEPTED"]], commandWithCounts: ACM_LIST_CLUSTERS_COMMAND},
    {
      name: "tanzu cluster list",
      signatures: [["CONTROLPLANE", "WORKERS", "ROLES"]],
      columns: {CONTROLPLANE: "controlPlaneMachines", WORKERS: "workers", ROLES: "role"}
    },
    {
      name: "ibmcloud ks cluster ls",
      signatures: [["ID", "State", "Created", "Workers", "Location"]],
      columns: {Workers: "workers"},
      service: "IKS"
    },
    {name: "rancher clusters ls", signatures: [["CURRENT", "PROVIDER", "NODES"]], columns: {NODES: "machines"}},
    {
      // Its first table lists the nodes by address, and only for RKE1.
      name: "Rancher Systems Summary",
      signatures: [["Cluster Id", "Name", "K8s Version", "Provider", "Created", "Nodes"]],
      columns: {Nodes: "ignore"},
      commandWithCounts: CAPI_LIST_CLUSTERS_COMMAND
    }
  ],
  ownHosts: [
    {name: "PowerCLI Get-VMHost", signatures: [["NumCpu", "MemoryTotalGB"]], hasDecimalMemory: true},
    {
      // API v1 has the same properties in camel case.
      name: "Prism Element hosts",
      signatures: [["num_cpu_cores", "memory_capacity_in_bytes"]],
      columns: {
        num_cpu_cores: "cores",
        memory_capacity_in_bytes: "memoryBytes",
        "stats.hypervisor_memory_usage_ppm": "usedPpm",
        "stats.hypervisor_cpu_usage_ppm": "cpuPpm",
        "usage_stats.storage.capacity_bytes": "diskBytes",
        "usage_stats.storage.free_bytes": "diskFreeBytes",
        "usage_stats.storage.usage_bytes": "diskUsedBytes",
        cluster_uuid: "pool",
        acropolis_connection_state: "state",
        host_in_maintenance_mode: "maintenance"
      }
    },
    {
      name: "Prism Central hosts, API v3",
      signatures: [["status.resources.num_cpu_cores", "status.resources.memory_capacity_mib"]],
      columns: {
        "status.name": "name",
        "status.resources.num_cpu_cores": "cores",
        "status.resources.memory_capacity_mib": "memoryMiB",
        "status.resources.host_type": "hostType",
        "status.cluster_reference.uuid": "pool"
      },
      listsNonHosts: true
    },
    {
      name: "Prism Central hosts, API v4",
      signatures: [["numberOfCpuCores", "memorySizeBytes"]],
      columns: {
        numberOfCpuCores: "cores",
        memorySizeBytes: "memoryBytes",
        "cluster.name": "pool",
        nodeStatus: "state",
        maintenanceState: "state",
        "hypervisor.acropolisConnectionState": "state"
      },
      listsNonHosts: true
    },
    {name: "RVTools vHost", signatures: [["# Cores", "# Memory"]]},
    {
      name: "RVTools vHost with database column names",
      signatures: [["vHostName", "vHostMemorySize"]],
      columns: {
        vHostName: "name",
        vHostDatacenter: "region",
        vHostCluster: "pool",
        vHostNumCpu: "sockets",
        vHostCoresPerCPU: "coresPerSocket",
        vHostNumCpuCores: "cores",
        vHostMemorySize: "memoryMiB",
        vHostOverallCpuUsage: "cpuPercent",
        vHostOverallMemoryUsage: "usedPercent",
        vHostinMaintenanceMode: "maintenance",
        vHostinQuarantineMode: "maintenance"
      }
    },
    {
      name: "openstack hypervisor list",
      signatures: [["Hypervisor Hostname"]],
      firstRow: /^[\da-f-]+ \S+ (?:QEMU|ironic) \S+ (?:up|down)\b/i,
      // Version 2.88 of the API removed the CPU and memory.
      commandWithCounts: "openstack --os-compute-api-version 2.87 hypervisor list --long",
      // Nova reports ephemeral disks, not the storage that volumes use.
      columns: {"Hypervisor Hostname": "name", vCPUs: "threads", free_disk_gb: "ignore"}
    },
    {
      name: "pvesh get /nodes",
      signatures: [["maxcpu", "maxmem"]],
      columns: {
        maxcpu: "threads",
        maxmem: "memoryBytes",
        mem: "usedBytes",
        cpu: "cpuFraction",
        type: "resourceType",
        node: "name",
        // These describe a node's root file system, not the storage for VMs.
        disk: "ignore",
        maxdisk: "ignore"
      }
    }
  ],
  vmSizes: [
    {
      name: "openstack flavor list",
      signatures: [["RAM", "VCPUs", "Ephemeral"]],
      columns: {RAM: "memoryMiB"}
    },
    {
      name: "kubectl get virtualmachineclass",
      signatures: [["NAME", "CPU", "MEMORY", "AGE"], ["spec.hardware.cpus"]],
      columns: {"metadata.name": "name", "spec.hardware.cpus": "vcpu", "spec.hardware.memory": "memoryBytes"}
    }
  ],
  milestones: [],
  quote: []
};
