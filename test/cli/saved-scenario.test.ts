import {describe, expect, test} from "vitest";
import {formatAddress} from "../../src/lib/inputs/scenario/address.js";
import {commandLine, commandOutput} from "../support/cli-files.js";

const SITE = "https://headroom.invalid/pages/bill";
const resolve = async (...flags: string[]) =>
  JSON.parse(await commandOutput(["plan", "--format", "scenario", ...flags]));

describe("--scale-tier", () => {
  test("stands for the flags of its fleet and its pools", async () => {
    const flags =
      "--clusters 1800 --machines 45000 --regions us-west,us-east,eu --etcd-nodes dedicated --observability-nodes dedicated --fleet-controller true --centralize-metrics true --sized-for first-order";
    const onArgoCd = ["--platform", "argo-cd"];
    expect(await resolve("--scale-tier", "XL", ...onArgoCd)).toEqual(await resolve(...flags.split(" "), ...onArgoCd));
    // NKP cannot build dedicated etcd.
    const withoutEtcd = flags.replace(" --etcd-nodes dedicated", "");
    expect(await resolve("--scale-tier", "XL")).toEqual(await resolve(...withoutEtcd.split(" ")));
  });

  test("replaces a saved fleet, keeps its other settings and yields to flags", async () => {
    const link = `${SITE}?clusters=7&machinesPerCluster=3&provider=aws&v=14`;
    expect(await resolve("--scenario", link, "--scale-tier", "xl", "--clusters", "900")).toMatchObject({
      clusters: 900,
      machinesPerCluster: 25,
      provider: "aws"
    });
  });

  test("applies to a sweep and to each compared link", async () => {
    const {lines} = await commandLine("sweep --scale-tier small --provider aws,gcp --format ndjson");
    expect(lines.map((line) => JSON.parse(line).clusters)).toEqual([15, 15]);
    const {scenarios} = JSON.parse(
      await commandOutput(`compare ${SITE}?provider=aws ${SITE}?provider=gcp --scale-tier small --format json`)
    );
    expect(scenarios).toMatchObject([{name: "Link 1", scenario: {clusters: 15}}, {scenario: {provider: "gcp"}}]);
  });
});

describe("a link as --scenario", () => {
  const query = "?clusters=420&currency=GBP:0.79&v=14";
  const compressed = SITE + formatAddress(`${query}&d.reason=${"x".repeat(2_000)}`, "#lines");

  test.each([query, `${SITE}${query}&utm_source=mail#lines`, `localhost:3000/${query}`, compressed])(
    "reads %s",
    async (link) => {
      expect(await resolve("--scenario", link)).toMatchObject({clusters: 420, currency: {GBP: 0.79}});
    }
  );

  test.each([
    [`${SITE}/fleet.json`, "contains no plan"],
    [compressed.replace(/#.*/, ""), "is incomplete"],
    [`${SITE}?clusters=many`, "clusters must be"]
  ])("rejects %s", async (link, problem) => {
    await expect(resolve("--scenario", link)).rejects.toThrow(`--scenario link: ${problem}`);
  });
});
