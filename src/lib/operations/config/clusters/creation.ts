import {configRuleRow} from "../../../catalog/flags.js";
import {factsOf} from "../../../catalog/vocabulary.js";
import {rollout} from "../../../rollout/rollout.js";
import {fields, type Scenario} from "../../../scenario/fields.js";
import {formatCount} from "../../../text/format.js";
import {bashList, type ConfigFile, type ConfigValue} from "../config-file.js";
import {type ConfigContext, clusterNamespaces, type FleetContext, sixDigits} from "../context.js";
import {clusterApi} from "../versions.js";
import {plannedValues, scriptFile} from "../yaml.js";
import {clusterSizes} from "./sizes.js";

const STEP_MINUTES = 5;

/**
 * Minutes in which a new machine has to become a node. They count from when it was asked for, or from when its control
 * plane was there: a machine waits until the provider has created the others of its batch, which is no fault of its own.
 * One that is replaced meanwhile begins to wait anew behind all others, so that a shorter time would keep a batch from
 * ever ending; an upgrade, which asks for a machine of each group at once, waits alike. The time stays after the rollout:
 * the alert MachineNotJoining tells of a machine that runs and does not join long before.
 * Source: Cluster API, needsRemediation of its health checks.
 */
export function startupTime(context: ConfigContext): ConfigValue & {readonly value: number} {
  const row = startOf(context);
  const wait = batchMinutes(context, "providerMinutes");
  const value = Math.ceil((row.value + wait) / STEP_MINUTES) * STEP_MINUTES;
  return {
    name: "nodeStartupTimeout (minutes)",
    component: "cluster",
    value,
    default: 10,
    isDefault: value === 10,
    why: `${row.value} min for a machine to start, plus ${sixDigits(wait)} min for the provider to create the largest rollout batch. ${row.why}`,
    source: row.source
  };
}

export function batchTimes(context: ConfigContext) {
  const {value, source} = startOf(context);
  return {start: value, batch: batchMinutes(context, "longer"), source};
}

/** For one cluster: the machines of its control plane start one by one, and its workers beside the second of them. */
export function clusterTimeout(context: ConfigContext): string {
  const machines = Math.max(2, ...clusterSizes(context.plan).map((size) => size.controlPlaneMachines));
  return `${configRuleRow(context, "batch-timeout-times").value * machines * startOf(context).value}m`;
}

function startOf(context: ConfigContext) {
  return configRuleRow(
    context,
    factsOf(context.plan.scenario.provider).machinesOn === "bare-metal" ? "host-startup" : "vm-startup"
  );
}

function batchMinutes({plan, catalog}: ConfigContext, of: "providerMinutes" | "longer"): number {
  const hasQueue = queues(plan.scenario);
  const times = rollout(plan, catalog)
    .batches.phases.filter(({batches}) => batches > 0)
    .map(({batches, providerMinutes, controllerMinutes}) => {
      const ofProvider = hasQueue ? providerMinutes : 0;
      return (of === "longer" ? Math.max(ofProvider, controllerMinutes) : ofProvider) / batches;
    });
  return Math.max(...times);
}

/** Clouds take all orders at once, unless somebody has set how many they create at once, or how long one takes. */
function queues(scenario: Scenario): boolean {
  const {machinesOn} = factsOf(scenario.provider);
  const isSet = pace.some((key) => scenario[key] !== fields[key].default);
  return machinesOn !== "nothing" && (isSet || machinesOn !== "cloud");
}

const pace = ["prismConcurrency", "prismCreateSeconds"] as const;

export function scaleTest(context: FleetContext): ConfigFile {
  const phases = rollout(context.plan, context.catalog).batches.phases.filter(({batches}) => batches > 0);
  const {start, batch} = batchTimes(context);
  const times = configRuleRow(context, "batch-timeout-times");
  const timeout = `${Math.ceil((times.value * (start + batch)) / STEP_MINUTES) * STEP_MINUTES}m`;
  const told = phases.map((one) => ({
    ...one,
    clusters: formatCount(one.clusters, "clusters"),
    hours: sixDigits(one.hours)
  }));
  const places = {...times, timeout, start, batch: sixDigits(batch), step: STEP_MINUTES};
  return scriptFile("scale-test/create-clusters.sh", context, {
    planned: {
      timeout: `\${TIMEOUT:-${timeout}}`,
      condition: clusterApi(context).condition,
      namespaces: `(${clusterNamespaces(context).join(" ")})`,
      phases: bashList(phases.map(({clusters, size, pauseSeconds}) => `"${clusters} ${size} ${pauseSeconds}"`))
    },
    values: [
      ...plannedValues(context, "scale-test", places),
      ...told.flatMap((one) => plannedValues(context, "phase", one))
    ]
  });
}
