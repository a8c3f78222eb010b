import type {Panel} from "../../../catalog/flag-schemas.js";
import {fileIn} from "../../../catalog/flags.js";
import {isMetricAvailable} from "../../../plan/plan.js";
import {withWindows} from "../../../sizing/demand/targets.js";
import {addMatcher, excludeForwardedSeries} from "../../../text/promql.js";
import {type ConfigFile, configFile} from "../config-file.js";
import {CLUSTER_LABEL, type FleetContext, largestDemand} from "../context.js";
import {plannedValues, renderObjectTemplate, type TemplateParams} from "../yaml.js";

export function dashboardFile(context: FleetContext, isServed = (_expr: string) => true): ConfigFile {
  const {panels, manifests} = context.tables;
  const {about, documents} = fileIn(manifests, "monitoring/dashboard.yaml");
  const bounds = plannedValues(context, "dashboard", boundPlaces(context));
  const boundOf = ({id}: Panel) => bounds.find(({name}) => name === id);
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
    bound: boundOf(panel)?.value,
    line: panel.type === "timeseries" && boundOf(panel)
  }));
  return configFile({
    path: "monitoring/dashboard.json",
    text: `${JSON.stringify(renderObjectTemplate(documents[0], {panels: filled}), null, 2)}\n`,
    about,
    values: served.flatMap((panel) =>
      [boundOf(panel) ?? []].flat().map((one) => ({...one, name: `${panel.title} (red threshold)`}))
    )
  });
}

export function panelQuery({id}: Pick<Panel, "id">, {operations, plan, catalog}: FleetContext): string {
  const row = operations.queries.find((query) => query.id === id);
  if (!row) throw new Error(`operations/queries.yaml: no row ${id}`);
  const query = excludeForwardedSeries(withWindows(row.expr, plan.scenario, catalog), plan.scenario);
  return addMatcher(query, `${CLUSTER_LABEL}=~"$cluster"`);
}

/** Panels turn red beyond what the management clusters carry, at the machines that the plan has for each cluster. */
function boundPlaces(context: FleetContext): TemplateParams {
  const {scenario, room, targets} = context.plan;
  const carried = (count: number) => Math.max(count, Math.floor((room.clusters * count) / scenario.clusters));
  const [clusters, machines] = [carried(scenario.clusters), carried(scenario.machines)];
  const alarm = targets.find(({metric, value}) => metric === "quota-alarm" && typeof value === "number");
  const {id, etcdAlarmMB} = largestDemand(context);
  const bytes = alarm ? Number(alarm.value) * 1_073_741_824 : etcdAlarmMB.likely * 1e6;
  return {...alarm, alarm, id, bytes, clusters, machines, moreClusters: clusters + 1, moreMachines: machines + 1};
}
