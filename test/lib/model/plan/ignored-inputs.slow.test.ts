// Checks that a setting that another overrides gets a warning in every output, and that a compatible one gets none.

import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {lockHardware} from "../../../../src/lib/analyses/hardware/edits.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import type {Notice} from "../../../../src/lib/model/base/bill.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listIgnoredInputWarnings} from "../../../../src/lib/notices/plan-notices.js";
import {commandLine, commandOutput} from "../../../support/cli-files.js";
import {catalog} from "../../../support/library.js";
import {aws, onprem} from "../../../support/priced.js";

const profiles = "--classes edge:40:1:2:1,dc:5:3:30:2";
const twoClouds = "--provider aws --regions us,eu --region-providers eu:gcp";

const listMessages = async (flags: string) => (await commandLine(`plan --format scenario ${flags}`)).said;

test("the CLI says that server settings have no effect on existing hosts", async () => {
  expect(String(await listMessages("--server 32x512"))).toMatch(/server settings have no effect/);
  expect(String(await listMessages("--server 32x512 --hosts new"))).not.toMatch(/no effect/);
});

test.each([
  ["--discount-percent 20", "--provider vsphere --hosts new", "--provider aws"],
  ["--discount-percent 20", "--provider vsphere", "--provider aws --price-book onprem"],
  ["--commitment 3yr", "--provider nutanix", "--provider aws"],
  ["--lead-days 30", "--provider aws", "--provider vsphere"],
  ["--workspaces 2", "--provider vsphere", "--provider nutanix"]
])("the CLI says that %s has no effect with %s", async (flag, ignoring, using) => {
  const message = `${flag.split(" ")[0]} has no effect. It applies only`;
  expect(await listMessages(`${flag} ${ignoring}`)).toEqual([expect.stringContaining(message)]);
  expect(await listMessages(`${flag} ${using}`)).toEqual([]);
});

describe("an overridden setting", () => {
  test.each([
    ["--lock-hardware true", /lock is ignored\. .*chosen control plane pool/],
    ["--lock-hardware true --pool platform=4", /lock is ignored\./],
    ["--lock-hardware true --regions us,eu --layout regional --pool control-plane@us=3", /lock is ignored for mc2\./],
    ["--min-management-clusters 3 --layout single", /set it to 3, but the plan has 1 because the Single.* layout/],
    ["--min-management-clusters 5 --management-clusters 2", /set it to 5, but the plan has 2 because .* set to 2/],
    ["--min-management-clusters 5 --clusters 2", /has 2 because the fleet has only 2/],
    ["--scale-out-at 10 --management-clusters 1", /set it to 10, .* manages 60 .* set to 1/],
    ["--scale-out-at 10 --layout sharded", /manages 60 .* Sharded/],
    ["--etcd-members 5 --pool etcd=3", /set it to 5, but the plan uses 3 from .* etcd=3/],
    ["--etcd-members 3 --pool control-plane=5", /uses 5 from .* control-plane=5/],
    ["--etcd-members 5 --basis guide --clusters 10", /uses 3 from the NKP scaling guide/],
    ["--pool canary/platform=3", /canary\/platform=3.*no canary/],
    ["--pool canary/control-plane=3 --environments prod,test --upgrade-strategy all", /no canary/],
    [`${profiles} --profile-growth edge:100,dc:10 --to 500`, /set it to 500, .*edge:100 and dc:10.* ends at 110/],
    [`${profiles} --profile-growth edge:600 --to 500`, /set it to 500, .* ends at 600/],
    [`${profiles} --profile-growth edge:10%,dc:none --to 500`, /set it to 500/],
    [`${profiles} --profile-growth edge:100,dc:10 --growth-percent 30`, /Annual growth is set to 30/],
    ["--to 500 --growth-percent 30", /30%, but the target cluster count of 500/],
    [`${twoClouds} --instance-families m6i,r6i`, /ignored on Google Cloud.* m6i or r6i/],
    ["--provider aws --instance-families m6i --architecture arm", /no arm instance type in m6i/],
    ["--provider vsphere --instance-families m6i", /m6i, but the plan uses the on-premises/],
    ["--regions us,eu --region-clusters us:80,eu:20 --environments prod:50%,test:50%@eu", /40 in us instead of 80/],
    ["--regions us,eu --region-clusters us:98,eu:2 --environments a,b,c", /3 in eu instead of 2/],
    ["--regions us,eu --region-clusters us:10,us:5,eu:3", /--region-clusters .* Using us:5 instead of us:10/]
  ])("%s", async (flags, message) => {
    expect(await listMessages(flags)).toEqual([expect.stringMatching(message)]);
  });

  test.each([
    "--min-management-clusters 2 --management-clusters 3",
    "--min-management-clusters 3 --scale-out-at 10",
    "--scale-out-at 30 --management-clusters 2",
    "--platform argo-cd --etcd-members 5 --pool etcd=5 --pool control-plane=3",
    "--etcd-members 5 --environments prod,test",
    "--environments prod,test --pool canary/control-plane=3 --pool test/control-plane=5",
    "--customers 2 --environments prod,test --pool prod/control-plane=5",
    `${profiles} --profile-growth edge:490,dc:10 --to 500`,
    `${profiles} --profile-growth dc:none --to 500`,
    `${twoClouds} --instance-families m6i,n2-standard`
  ])("%s has no warning", async (flags) => {
    expect(await listMessages(flags)).toEqual([]);
  });

  test.each([
    [{clusters: 300, provider: "aws", managedControlPlane: true}, aws],
    [{clusters: 300, basis: "guide"}, onprem],
    [{clusters: 300, scaleOutAt: 100, etcdMembers: 5, environments: [{name: "prod"}, {name: "test"}]}, onprem]
  ] as const)("locking %j causes no warning", (input, priced) => {
    const locked = plan({...input, ...lockHardware(planBom(input, priced), priced)}, priced);
    expect(listIgnoredInputWarnings(locked)).toEqual([]);
  });
});

describe("the warning", () => {
  const flags = "--min-management-clusters 3 --layout single --horizon 1";

  test.each(["plan", "grow"])("is in the table and the JSON of %s, and not repeated", async (command) => {
    const table = await commandLine(`${command} --format table ${flags}`);
    expect(table.output).toContain("[minimum-not-used]");
    expect(table.said).toEqual([]);

    const {notices} = JSON.parse(await commandOutput(`${command} --format json ${flags}`));
    expect(notices.map(({code}: Notice) => code)).toContain("minimum-not-used");
  });

  test.each([
    "bom --format csv",
    "bom --table purchases --format csv",
    "bom --table storage --format csv",
    "grow --rows schedule",
    "explain totals.nodes.plan",
    "risk --draws 100",
    "designs"
  ])("is on standard error for %s", async (command) => {
    const {said, over} = await commandLine(`${command} ${flags}`);
    expect(said).toEqual([expect.stringContaining("minimum management cluster count")]);
    expect(over).toBe("");
  });
});

test("a cloud without the chosen families gets the same instances as without the choice", async () => {
  const listItems = async (flags: string, region: string) =>
    csvParse((await commandOutput(`bom --format csv ${twoClouds} ${flags}`)).slice(1))
      .filter((row) => row.Region?.startsWith(region) && row.Tier)
      .map((row) => `${row.Quantity} ${row.Item}`);

  expect(await listItems("--instance-families r6i", "eu")).toEqual(await listItems("", "eu"));
  expect((await listItems("--instance-families r6i", "us"))[0]).toMatch(/^3 r6i\./);
});

describe("a link", () => {
  test("with an unknown global region names the region that it uses", () => {
    const {problems} = parseScenarioQuery("?regions=us,eu&globalRegion=mars", catalog);
    expect(problems).toEqual([expect.stringMatching(/"mars". Using us instead$/)]);
  });

  test("with a repeated region keeps the last count, and says so", () => {
    const {input, problems} = parseScenarioQuery("?regions=us,eu&regionClusters=us:10,us:5,eu:3", catalog);
    expect(input.regionClusters).toEqual({us: 5, eu: 3});
    expect(problems).toEqual([expect.stringContaining("Using us:5 instead of us:10")]);
  });
});
