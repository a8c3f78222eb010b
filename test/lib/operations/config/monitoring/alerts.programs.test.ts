import {spawnSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";
import {join} from "node:path";
import {PrometheusRule} from "@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/PrometheusRule";
import {expect, test} from "vitest";
import {parse, stringify} from "yaml";
import {freePort, inWorkspace, startServer, type Workspace} from "../../../../../lab/processes.js";
import {alertBoundOf} from "../../../../../src/lib/catalog/flags.js";
import type {AlertRow} from "../../../../../src/lib/catalog/operations-schemas.js";
import {alertRules, prometheusRule} from "../../../../../src/lib/operations/config/monitoring/alerts.js";
import {manifestFile} from "../../../../../src/lib/operations/config/yaml.js";
import {everyCase, fleetContextFor} from "../../../../fleet-context.js";
import {operations} from "../../../../library.js";
import {folderOfFile} from "../../../../temporary.js";
import {type AlertCase, alertCases} from "../alert-cases.js";

const critical = operations.alerts.filter(({severity}) => severity === "critical");

test("alerting/routing.yaml mutes what a critical alert says already, and never what explains it, by a real Alertmanager", async () => {
  const pairs = critical.flatMap((one) => operations.alerts.filter((row) => row !== one).map((row) => [one, row]));
  const muted = await inWorkspace(2, async (workspace) => {
    const api = `${await alertmanager(workspace)}/api/v2/alerts`;
    const sent = pairs.flatMap((pair, index) => pair.map((row) => ({labels: labelsOf(row, `mc${index}`)})));
    const headers = {"content-type": "application/json"};
    expect((await fetch(api, {method: "POST", headers, body: JSON.stringify(sent)})).ok).toBe(true);
    return settled(api, sent.length);
  });
  const said = muted.map(({alertname, management_cluster: cluster = ""}) => {
    const other = pairs[Number(cluster.slice(2))]?.find(({alert}) => alert !== alertname);
    return `${other?.alert} mutes ${alertname}`;
  });
  expect([...new Set(said)].sort()).toMatchInlineSnapshot(`
    [
      "APIServerDown mutes CAPIManagerRestarts",
      "APIServerDown mutes CAPIManagerWithoutLeader",
      "APIServerDown mutes CAPIReconcileErrors",
      "CAPIControllerOOMKilled mutes CAPIManagerRestarts",
      "ClusterUnreachable mutes ClusterNotAvailable",
      "EtcdDatabaseSizeCritical mutes EtcdDatabaseSizeHigh",
    ]
  `);
}, 120_000);

type Labels = Readonly<Record<string, string>>;

/** The labels that Prometheus gives an alert of a rule: those it groups by, or those of its metric. */
function labelsOf({alert, expr, severity}: AlertRow, cluster: string): Labels {
  const own = /by \(([^)]*)\)/.exec(expr)?.[1] ?? (expr.startsWith("sum(") ? "" : "instance");
  const names = own.split(", ").filter((name) => name && name !== "le");
  return {
    alertname: alert,
    severity,
    management_cluster: cluster,
    ...Object.fromEntries(names.map((name) => [name, "a"]))
  };
}

test("alerting/routing.yaml sends the heartbeat every five minutes, by a real Alertmanager with seconds for minutes", async () => {
  const told: string[] = [];
  const receiver = createServer((request, response) => {
    told.push(request.url ?? "");
    response.end();
  });
  await new Promise((listening) => receiver.listen(0, "127.0.0.1", () => listening(undefined)));
  try {
    const {port} = receiver.address() as AddressInfo;
    await inWorkspace(2, async (workspace) => {
      const url = await alertmanager(workspace, `http://127.0.0.1:${port}`, (text) => {
        const {route, ...routing} = parse(inSeconds(text));
        const interval = {group_interval: "1s", repeat_interval: "1ms"};
        const minute = {matchers: ["alertname = Minute"], receiver: "chat", ...interval};
        return stringify({...routing, route: {...route, routes: [minute, ...route.routes]}});
      });
      const body = JSON.stringify(["Minute", "Watchdog"].map((alertname) => ({labels: {alertname}})));
      await fetch(`${url}/api/v2/alerts`, {method: "POST", headers: {"content-type": "application/json"}, body});
      for (let attempt = 0; attempt < 600 && beats(told).length < 4; attempt++)
        await new Promise((resolve) => setTimeout(resolve, 100));
    });
  } finally {
    receiver.close();
  }
  const [first = 0, , , fourth = 0] = beats(told);
  const minutes = told.slice(first, fourth).filter((path) => path === "/ALERTS_CHAT_URL").length;
  expect(Math.round(minutes / 3)).toBe(5);
}, 120_000);

/** Where the heartbeat stands among all that was sent. */
const beats = (told: readonly string[]) =>
  told.flatMap((path, index) => (path === "/ALERTS_HEARTBEAT_URL" ? [index] : []));

/** A routing whose minutes last a second: "4m30s" is "4500ms". */
const inSeconds = (routing: string) =>
  routing.replace(
    /(?<=_(?:interval|wait): )(?:(\d+)m)?(?:(\d+)s)?(?=[,}]|$)/gm,
    (_, minutes = 0, seconds = 0) => `${(Number(minutes) + Number(seconds) / 60) * 1_000}ms`
  );

/** Alertmanager on loopback with the generated routing; each address is that of the receiver with the variable's name. */
async function alertmanager(
  workspace: Workspace,
  receiver = "http://127.0.0.1:1",
  change = (routing: string) => routing
): Promise<string> {
  const secret = manifestFile("alerting/routing.yaml", fleetContextFor({}), {places: {isLarge: true}}).text;
  const config = join(workspace.folder, "alertmanager.yaml");
  const filled = parse(secret).stringData["alertmanager.yaml"].replace(/\$\{(\w+)\}/g, `${receiver}/$1`);
  writeFileSync(config, change(filled));
  const url = `127.0.0.1:${await freePort()}`;
  const args = [
    `--config.file=${config}`,
    `--storage.path=${join(workspace.folder, "data")}`,
    `--web.listen-address=${url}`,
    "--cluster.listen-address="
  ];
  await startServer(workspace, "prometheus-alertmanager", args, `http://${url}/-/ready`);
  return `http://${url}`;
}

/** The muted alerts, once all have arrived and two answers are the same. */
async function settled(api: string, count: number): Promise<Labels[]> {
  let before = -1;
  for (let attempt = 0; attempt < 100; attempt++) {
    const all = (await (await fetch(api)).json()) as {labels: Labels; status: {inhibitedBy: string[]}}[];
    const muted = all.filter(({status}) => status.inhibitedBy.length > 0);
    if (all.length === count && muted.length === before) return muted.map(({labels}) => labels);
    before = muted.length;
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
  throw new Error("alerts do not arrive");
}

const folder = folderOfFile();

/** Runs promtool over some of the files, and returns what it says when it fails. */
function promtool(
  command: readonly string[],
  files: Readonly<Record<string, string>>,
  over = Object.keys(files)
): string {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const {status, stdout, stderr} = spawnSync("promtool", [...command, ...over], {cwd: folder, encoding: "utf8"});
  return status === 0 ? "" : `${stdout}${stderr}`;
}

const groupsOf = (text: string) => stringify(parse(text).spec);

test("prometheusRule(every preset, provider and version) passes promtool check rules and the operator's schema", () => {
  const texts = [...new Set(everyCase().map(({context}) => prometheusRule(context).text))];
  for (const text of texts) expect(() => new PrometheusRule(parse(text)).validate()).not.toThrow();
  const files = Object.fromEntries(texts.map((text, index) => [`rules-${index}.yaml`, groupsOf(text)]));
  expect(promtool(["check", "rules"], files)).toBe("");
});

test("alertCases has a case for each alert of data/operations", () => {
  expect(Object.keys(alertCases).sort()).toEqual(operations.alerts.map(({id}) => id).sort());
});

test("prometheusRule(every case): each alert has a case that fires and one that is silent, and the newest has all", () => {
  const byId = new Map(operations.alerts.map(({id, alert}) => [id, alert]));
  const tested = Object.entries(alertCases)
    .filter(([, {fires, silent}]) => fires(1).length > 0 && silent(1).length > 0)
    .map(([id]) => byId.get(id));
  for (const {name, context} of everyCase()) {
    const rules: Rule[] = parse(prometheusRule(context).text).spec.groups.flatMap(({rules}: {rules: Rule[]}) => rules);
    const names = new Set(rules.map(({alert}) => alert));
    const isNew = context.versions.capi === "v1.14";
    expect([name, ...names].sort()).toEqual(
      [name, ...tested.filter((alert) => isNew || names.has(alert ?? ""))].sort()
    );
  }
});

const fleets = {
  large: {clusters: 300},
  regional: {clusters: 1_800, machines: 45_000, rttMs: 40, prismConcurrency: 30},
  "scraped every five minutes": {clusters: 300, scrapeSeconds: 300}
} as const;

interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** Each rule in a file of its own, beside its test: promtool evaluates all rules of a test for each of its minutes. */
function unitTests(text: string, everyMinutes: number): Record<string, string> {
  const rules: Rule[] = parse(text).spec.groups.flatMap(({rules}: {rules: Rule[]}) => rules);
  const files = rules.flatMap((rule, index) => {
    const tests = (["fires", "firesToo", "silent", "silentToo"] as const).flatMap(
      (which) => testOf(rule, which, everyMinutes) ?? []
    );
    return [
      [`rule-${index}.yaml`, stringify({groups: [{name: rule.alert, rules: [rule]}]})],
      [`test-${index}.yaml`, stringify({rule_files: [`rule-${index}.yaml`], evaluation_interval: "1m", tests})]
    ];
  });
  return Object.fromEntries(files);
}

function testOf({alert, expr, labels}: Rule, which: keyof AlertCase, everyMinutes: number) {
  const id = operations.alerts.find((row) => row.alert === alert)?.id ?? "";
  const series = alertCases[id]?.[which]?.(alertBoundOf(expr) ?? 0);
  if (!series) return undefined;
  const matchers = Object.entries(labels).map(([label, value]) => `${label}="${value}"`);
  const firing = `count(ALERTS{alertname="${alert}", alertstate="firing", ${matchers.join(", ")}}) > bool 0`;
  return {
    name: `${alert} ${which}`,
    interval: "1m",
    input_series: series.map(([name, values]) => ({series: name, values: thinned(values, everyMinutes)})),
    promql_expr_test: [
      {expr: firing, eval_time: "2h", exp_samples: which.startsWith("silent") ? [] : [{labels: "{}", value: 1}]}
    ]
  };
}

/** A sample only every so many minutes, as promtool writes it: of 0+2x9 every third minute is 0 _ _ 6 _ _ 12 _ _ 18. */
function thinned(values: string, everyMinutes: number): string {
  const [, first = "", step = "0", count = ""] = /^(-?[\d.]+)(?:\+([\d.]+))?x(\d+)$/.exec(values) ?? [];
  if (everyMinutes === 1 || !count) return values;
  const at = (minute: number) => (minute % everyMinutes ? "_" : Number(first) + minute * Number(step));
  return Array.from({length: Number(count) + 1}, (_, minute) => at(minute)).join(" ");
}

for (const [name, scenario] of Object.entries(fleets))
  test(`prometheusRule(${name}): each alert fires in its case and is silent in the other, by promtool test rules`, () => {
    const {text} = prometheusRule(fleetContextFor(scenario, {capi: "v1.12"}));
    const files = unitTests(text, "scrapeSeconds" in scenario ? scenario.scrapeSeconds / 60 : 1);
    const tests = Object.keys(files).filter((file) => file.startsWith("test-"));
    const ran = tests.flatMap((file) => parse(files[file] ?? "").tests.map((one: {name: string}) => one.name.trim()));
    for (const {alert} of operations.alerts)
      for (const which of ["fires", "silent"])
        expect(
          ran.some((title: string) => title.startsWith(`${alert} ${which}`)),
          `${alert} ${which}`
        ).toBe(true);
    expect(promtool(["test", "rules"], files, tests)).toBe("");
  });

test("prometheusRule(before Kubernetes 1.34) counts objects under their old name as well", () => {
  const rule = alertRules(fleetContextFor({clusters: 300})).find(({row}) => row.id === "objects-per-type");
  const input_series = [
    {series: 'apiserver_storage_objects{resource="machines.cluster.x-k8s.io"}', values: "20001x130"}
  ];
  const promql_expr_test = [{expr: `count(${rule?.expr})`, eval_time: "1h", exp_samples: [{labels: "{}", value: 1}]}];
  const tests = [{interval: "1m", input_series, promql_expr_test}];
  expect(promtool(["test", "rules"], {"old.yaml": stringify({rule_files: [], tests})})).toBe("");
});

test("alertRules(plan) takes bounds from the plan: fsync, quota, peers, batches, series, and the time that machines take", () => {
  const bounds = (scenario: Parameters<typeof fleetContextFor>[0], versions = {}) =>
    Object.fromEntries(
      alertRules(fleetContextFor(scenario, versions)).map(({row, expr}) => [row.id, alertBoundOf(expr)])
    );
  expect(bounds({clusters: 300, basis: "guide"})).toMatchObject({
    "etcd-fsync": 0.005,
    "etcd-commit": 0.025,
    "etcd-size-high": 0.75,
    "etcd-peer-latency": 0.05,
    "objects-per-type": 20_000
  });
  expect(bounds({clusters: 300, rttMs: 80})).toMatchObject({"etcd-peer-latency": 0.16});
  expect(bounds({clusters: 900, machines: 30_000, layout: "single"})).toMatchObject({"objects-per-type": 33_000});
});

test("alertRules(plan) lets machines and clusters wait for their batch once, however many start one after the other", () => {
  const minutes = (scenario: Parameters<typeof fleetContextFor>[0]) => {
    const rules = alertRules(fleetContextFor(scenario));
    return ["machines-stuck", "cluster-unavailable"].map(
      (id) => (alertBoundOf(rules.find(({row}) => row.id === id)?.expr ?? "") ?? 0) / 60
    );
  };
  // a batch of 10 clusters with 5 machines that take 60 s, 10 at once: 5 min; each machine has 10 to start
  expect(minutes({clusters: 10, machines: 50})).toEqual([5 + 2 * 10, 5 + 3 * 10]);
  expect(minutes({clusters: 10, machines: 50, controlPlaneMachines: 1})).toEqual([25, 25]);
  // the last 300 clusters come in batches of 50 with 20 machines: 100 min
  expect(minutes({clusters: 400, machines: 8_000})).toEqual([100 + 2 * 10, 100 + 3 * 10]);
  // 10 clusters with 20 hosts, of which 20 are installed at once in 20 min, and which have an hour to start
  expect(minutes({clusters: 40, machines: 800, provider: "metal3"})).toEqual([200 + 2 * 60, 200 + 3 * 60]);
});

test("alertRules(any plan): machines of a planned wave wake nobody, and no alert adds up what has limits of its own", () => {
  const rules = alertRules(fleetContextFor({clusters: 300}));
  expect(rules.find(({row}) => row.id === "machines-stuck")?.row.severity).not.toBe("critical");
  // controller-runtime makes a client for each kind, each with a limit of its own: their sum says nothing
  for (const {expr} of rules) expect(expr).not.toContain("rest_client_requests_total");
});

test("alertRules(any plan): no bound of the reconcile time reaches the histogram's last bucket of 60 s", () => {
  for (const {context} of everyCase()) {
    const rule = alertRules(context).find(({row}) => row.id === "reconcile-latency");
    expect(alertBoundOf(rule?.expr ?? "")).toBeLessThan(60);
  }
});
