import type {Panel} from "../../catalog/flag-schemas.js";
import {fileIn} from "../../catalog/flags.js";
import {isMetricAvailable, type Plan} from "../../plan/plan.js";
import {withWindows} from "../../sizing/targets.js";
import {type ConfigFile, type ConfigValue, configFile, plannedValue} from "../config-file.js";
import {CLUSTER_LABEL, type FleetContext, largestDemand} from "../context.js";
import {filledIn} from "../yaml.js";

export function dashboardFile(context: FleetContext, isServed = (_expr: string) => true): ConfigFile {
  const {panels, manifests} = context.tables;
  const {about, documents} = fileIn(manifests, "monitoring/dashboard.yaml");
  const served = panels.filter((panel) => {
    const expr = panelQuery(panel, context);
    return isServed(expr) && isMetricAvailable(expr, context);
  });
  const filled = served.map((panel, index) => ({
    ...panel,
    number: index + 1,
    x: (index % 2) * 12,
    y: Math.floor(index / 2) * 8,
    expr: panelQuery(panel, context),
    bound: bounds[panel.id]?.(context).value,
    line: panel.type === "timeseries" && panel.id in bounds
  }));
  return configFile({
    path: "monitoring/dashboard.json",
    text: `${JSON.stringify(filledIn(documents[0], {panels: filled}), null, 2)}\n`,
    about,
    values: served.flatMap(({id, title}) => {
      const bound = bounds[id]?.(context);
      return bound ? [plannedValue({name: `${title}, red from`, component: "prometheus", ...bound})] : [];
    })
  });
}

export function panelQuery({id}: Pick<Panel, "id">, {operations, plan, catalog}: FleetContext): string {
  const row = operations.queries.find((query) => query.id === id);
  if (!row) throw new Error(`operations/queries.yaml: no row ${id}`);
  return inSelectors(withWindows(row.expr, plan.scenario, catalog), `${CLUSTER_LABEL}=~"$cluster"`);
}

type Bound = Pick<ConfigValue, "value" | "why" | "source" | "explain">;

/** Where panels turn red, with the reason. */
const bounds: Readonly<Record<string, (context: FleetContext) => Bound>> = {
  clusters: planned("clusters"),
  machines: planned("machines"),
  "etcd-size": alarm
};

/** What the management clusters carry, at the machines that the plan has for each cluster. */
function planned(key: "clusters" | "machines") {
  return ({plan: {scenario, room}}: {plan: Plan}) => {
    const carried = Math.max(scenario[key], Math.floor((room.clusters * scenario[key]) / scenario.clusters));
    const why = `More than the ${carried} that the management clusters of the plan carry`;
    return {value: carried + 1, why, source: "headroom", explain: "room.clusters"};
  };
}

function alarm(context: FleetContext) {
  const target = context.plan.targets.find(({metric}) => metric === "quota-alarm");
  const {id, etcdAlarmMB} = largestDemand(context);
  const isTarget = typeof target?.value === "number";
  return {
    value: isTarget ? Number(target.value) * 1_073_741_824 : etcdAlarmMB.likely * 1e6,
    why: isTarget ? `The alarm of the plan, ${target.value} GiB` : "Three quarters of the quota",
    source: target?.source ?? "headroom",
    explain: isTarget ? `targets.${target.role}.quota-alarm` : `demand.managementClusters.${id}.etcdAlarmMB.likely`
  };
}

const METRIC = /\b(?:capi|controller_runtime|workqueue|container|etcd|apiserver)_\w+(\{)?/g;

export function inSelectors(expr: string, matcher: string): string {
  return expr.replace(METRIC, (name, brace?: string) => (brace ? `${name}${matcher}, ` : `${name}{${matcher}}`));
}
