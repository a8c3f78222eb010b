import {describe, expect, test} from "vitest";
import type {CliEnvironment} from "../../src/cli/environment.js";
import type {ConfigFile} from "../../src/operations/config/config-file.js";
import {generateConfigFiles} from "../../src/operations/config/files.js";
import {commandLine} from "../support/cli-files.js";
import {etcdVersions, kubernetesVersions} from "../support/config-context.js";
import {reopenPlanJson} from "../support/plan-json.js";
import {pricedContextFor} from "../support/priced-context.js";

const headroom = (args: string, files: Partial<CliEnvironment> = {}) => commandLine(args, {}, files);

describe("headroom config", () => {
  test("writes the generated files to --out and ends with the next step", async () => {
    const calls: [string, readonly ConfigFile[], boolean][] = [];
    const write: CliEnvironment["write"] = (...call) => void calls.push(call);
    const flags = "--clusters 300 --sized-for today --etcd-version v3.5 --force";
    const {output, over} = await headroom(`config --out here ${flags}`, {write});
    const context = pricedContextFor({clusters: 300, sizedFor: "today"}, {etcd: "v3.5", provider: "v1.10"});
    const files = generateConfigFiles(context);
    const [readme, ...rest] = files;
    expect(calls).toEqual([["here", [readme, expect.objectContaining({path: "values.sh"}), ...rest], true]]);
    expect(over).toBe("");
    expect(output).toContain(`Wrote ${files.length + 1} files to here.`);
    expect(output).toMatch(/\nNext: follow the steps in here\/README\.md\.\n$/);
    expect(output.match(/\[[a-z-]+\]$/gm)).toEqual([
      "[not-shardable]",
      "[untested-versions]",
      "[end-of-life]",
      "[other-etcd]"
    ]);
    expect(output.split("\n").filter((line) => !/^(Note:| {2})/.test(line)).length).toBeLessThan(7);
  });

  test("--only sizing writes overlays with the priced instance types, and no scripts or variables", async () => {
    const fleet = "--clusters 300 --provider aws --centralize-metrics true --format json";
    const files: ConfigFile[] = JSON.parse((await headroom(`config --only sizing ${fleet}`)).output).files;
    const {cost} = reopenPlanJson((await headroom(`plan ${fleet}`)).output);
    const pools = files.find(({path}) => path === "values/node-pools.yaml")?.text;
    expect(cost?.fits.length).toBeGreaterThan(0);
    for (const {chosen} of cost?.fits ?? []) expect(pools).toContain(`instanceType: ${chosen.plan?.instance}`);
    expect(files.map(({path}) => path)).toEqual(expect.arrayContaining(["values/thanos.yaml", "alerts.yaml"]));
    expect(files.filter(({language, text}) => language === "shell" || /\$\{[A-Z]/.test(text))).toEqual([]);
  });

  test.each([
    ["--only alerts", /--only.*sizing/],
    ["--only sizing --with gitops", /--only cannot be combined with --with/],
    ["--only sizing --force", /--out here.*contains a full configuration/]
  ])("rejects %s when --out already holds a full configuration", async (flags, message) => {
    await expect(headroom(`config --out here ${flags}`, {readIfPresent: () => "text"})).rejects.toThrow(message);
  });

  test("generates files for the management cluster that --management-cluster selects", async () => {
    const fleet =
      "--clusters 600 --provider aws --environments production:70%,test:30% --centralize-metrics true --with all";
    const texts = async (id: string) => {
      const {files} = JSON.parse((await headroom(`config --format json ${fleet} --management-cluster ${id}`)).output);
      return new Map((files as ConfigFile[]).map(({path, text}) => [path, text]));
    };
    const [production, test, canary] = await Promise.all(["mc1", "mc2", "canary"].map(texts));
    expect(
      new Set([production, test, canary].map((files) => files?.get("controllers/patch-controllers.sh"))).size
    ).toBe(3);
    expect(canary?.get("variables.sh")).toMatch(/mc1.*mc2.*canary/s);
    expect(canary?.get("README.md")).toContain("1. The canary on days 1 to 7.\n2. Test (mc2) on days 8 to 14.");
    await expect(texts("mc3")).rejects.toThrow("must be one of mc1, mc2, canary");
  });

  const generate = async (flags: string) => JSON.parse((await headroom(`config --format json ${flags}`)).output);

  test.each(kubernetesVersions)("generates files for Kubernetes %s", async (version) => {
    const {files} = await generate(`--kubernetes-version ${version}`);
    expect(files[0].text).toContain(`Kubernetes ${version}`);
  });

  test.each(etcdVersions)("generates files for etcd %s", async (version) => {
    const {versions, files} = await generate(`--with all --etcd-version ${version}`);
    expect(versions.etcd).toBe(version);
    // etcdutl first shipped with etcd 3.5.
    expect(/ETCDUTL:-(\w+)/.exec(JSON.stringify(files))?.[1]).toBe(version === "v3.4" ? "etcdctl" : "etcdutl");
  });

  test("lists the supported versions when it rejects a version", async () => {
    await expect(headroom("config --out a --etcd-version v3.3")).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: --etcd-version must be one of v3.4, v3.5, v3.6, v3.7, got "v3.3". The nearest version is v3.4]`
    );
    await expect(headroom("config --out a --kubernetes-version __proto__")).rejects.toThrow(
      '--kubernetes-version must be one of v1.29, v1.30, v1.31, v1.32, v1.33, v1.34, v1.35, v1.36, v1.37, v1.38, got "__proto__"'
    );
  });

  test("--check uses the image tag's version unless --capi-version overrides it", async () => {
    const manifest = (image: string) => `kind: Deployment
metadata:
  name: capi-controller-manager
spec:
  template:
    spec:
      containers:
      - args:
        - --clustercache-concurrency=10
        image: ${image}
        name: manager
`;
    const check = (image: string, args = "") =>
      headroom(`config --check a.yaml${args}`, {read: () => manifest(`registry.k8s.io/cluster-api/${image}`)});
    const old = "cluster-api-controller:v1.8.5";
    expect(await check(old)).toMatchObject({
      output: expect.stringContaining("\nChecked: core v1.8.5, 1 flag\n"),
      over: "a.yaml: 1 invalid flag"
    });
    for (const [image, args, version] of [
      [old, " --capi-version v1.14", "v1.14"],
      ["cluster-api-controller", "", "v1.12"],
      ["cluster-api-controller:v1.13", "", "v1.13"]
    ] as const)
      expect(await check(image, args)).toMatchObject({
        output: `Checked 1 flag in 1 component: no errors.\n\nChecked: core ${version}, 1 flag\n`,
        over: ""
      });
    expect(await check("cluster-api-controller:v0.4.8")).toMatchObject({
      output: expect.stringContaining("No flag data is available for"),
      over: ""
    });
  });
});
