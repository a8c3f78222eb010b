import {execFile} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {describe, expect, test} from "vitest";
import {buildGoProgram} from "../../lab/go-programs.js";
import {runInWorkspace, startServer} from "../../lab/processes.js";
import {generateThanosFiles} from "../../src/operations/config/monitoring/thanos.js";
import {toYaml} from "../../src/operations/config/template-renderer.js";
import {fleetContextFor} from "../support/fleet-context.js";
import {findWorkload, readObjects} from "../support/thanos-workloads.js";
import {startControlPlane} from "./control-plane.js";

const run = promisify(execFile);

/** Generates the built-in objects of a fleet's global tier and Thanos Receive. The test cluster has no operators. */
function generate(clusters: number, survive: "none" | "zone" = "none") {
  const files = generateThanosFiles(
    fleetContextFor({clusters, machines: 25 * clusters, provider: "aws", centraliseMetrics: true, survive})
  );
  const objects = ["thanos.yaml", "thanos-receive.yaml"]
    .flatMap((name) => readObjects(files, name))
    .filter(({apiVersion}) => !/cert-manager|coreos/.test(apiVersion));
  return {objects, script: files.find(({path}) => path === "apply-thanos.sh")?.text ?? ""};
}

describe("apply-thanos.sh", () => {
  test("updates the files of 0.4.0, grows Thanos, and moves the ingesters to zones", () =>
    runInWorkspace(10, async (workspace) => {
      const kubeconfig = (await startControlPlane(workspace)).kubeconfig("admin");
      const controllers = "--controllers=garbagecollector,statefulset,serviceaccount,persistentvolume-binder";
      const flags = [`--kubeconfig=${kubeconfig}`, "--secure-port=0", "--leader-elect=false", controllers];
      await startServer(workspace, await buildGoProgram("kube-controller-manager"), flags, async () => true);

      const env = {
        PATH: process.env.PATH,
        HOME: workspace.folder,
        KUBECONFIG: kubeconfig,
        KUBECTL: await buildGoProgram("kubectl")
      };
      const options = {env, cwd: workspace.folder};
      const kubectl = async (...args: string[]) =>
        (await run(env.KUBECTL, ["-n", "monitoring", ...args], options)).stdout;
      const get = async (name: string) => JSON.parse(await kubectl("get", name, "-o", "json"));
      const write = (name: string, text: string) => writeFileSync(join(workspace.folder, name), text);

      const annotations = {"storageclass.kubernetes.io/is-default-class": "true"};
      const storageClass = {
        apiVersion: "storage.k8s.io/v1",
        kind: "StorageClass",
        metadata: {name: "disk", annotations}
      };
      write("class.yaml", toYaml({...storageClass, provisioner: "example.com/disk", allowVolumeExpansion: true}));
      await kubectl("create", "-f", "class.yaml");
      await kubectl("create", "namespace", "monitoring");

      /** Provisions a volume for every new claim, as a CSI driver would. Only bound claims can be expanded. */
      async function bindClaims(): Promise<string[]> {
        const {items} = await get("persistentvolumeclaims");
        for (const {metadata, spec, status} of items) {
          if (status.phase === "Bound") continue;
          const volume = {
            capacity: spec.resources.requests,
            accessModes: spec.accessModes,
            storageClassName: "disk",
            claimRef: {namespace: "monitoring", name: metadata.name},
            csi: {driver: "example.com", volumeHandle: metadata.name}
          };
          write(
            "volume.yaml",
            toYaml({apiVersion: "v1", kind: "PersistentVolume", metadata: {name: metadata.name}, spec: volume})
          );
          await kubectl("apply", "-f", "volume.yaml");
        }
        return items.map(({status}: {status: {phase: string}}) => status.phase);
      }

      // Release 0.4.0 omitted serviceName, which is immutable.
      const statefulSets = generate(300).objects.filter(({kind}) => kind === "StatefulSet");
      write("old.yaml", toYaml(...statefulSets.map((set) => ({...set, spec: {...set.spec, serviceName: undefined}}))));
      await kubectl("apply", "--server-side", "-f", "old.yaml");

      const counts = [];
      for (const clusters of [300, 310, 1_000]) {
        const {objects, script} = generate(clusters);
        write("thanos.yaml", toYaml(...objects));
        write("apply-thanos.sh", script);
        await run("bash", ["apply-thanos.sh"], options);

        for (const name of ["thanos-compact", "thanos-store", "thanos-ingester"]) {
          const {replicas, volumeClaimTemplates} = findWorkload(objects, name).spec;
          expect((await get(`statefulset/${name}`)).spec.replicas).toBe(replicas);
          await expect.poll(() => get(`pod/${name}-0`), {timeout: 60_000, interval: 500}).toBeDefined();
          const size = (await get(`persistentvolumeclaim/data-${name}-0`)).spec.resources.requests.storage;
          expect(parseGB(size)).toBeGreaterThanOrEqual(
            parseGB(volumeClaimTemplates[0].spec.resources.requests.storage)
          );
        }
        expect((await get("pod/thanos-ingester-0")).spec.subdomain).toBe("thanos-ingester");
        const isBound = async () => (await bindClaims()).every((phase) => phase === "Bound");
        await expect.poll(isBound, {timeout: 120_000, interval: 500}).toBe(true);
        counts.push((await get("statefulset/thanos-compact")).spec.replicas);
      }
      expect(counts[2], "the update must change the compactor count").toBeGreaterThan(counts[0]);

      write("thanos.yaml", toYaml(...generate(1_000, "zone").objects));
      await run("bash", ["apply-thanos.sh"], options);
      const ingesters = await kubectl(
        "get",
        "statefulsets",
        "-l",
        "app.kubernetes.io/name=thanos-ingester",
        "-o",
        "name"
      );
      expect(ingesters.trim().split("\n")).toEqual(
        [1, 2, 3].map((zone) => `statefulset.apps/thanos-ingester-zone-${zone}`)
      );
      expect(await get("persistentvolumeclaim/data-thanos-ingester-0")).toBeDefined();
    }));
});

const parseGB = (size: string) => Number.parseInt(size, 10) * (size.endsWith("T") ? 1_000 : 1);
