// Derives the timeouts for creating machines and clusters from the rollout plan, and generates the scale test script.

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
 * Returns the MachineHealthCheck `nodeStartupTimeout`, in minutes.
 *
 * The timeout starts when a machine is requested or its control plane is ready, so it must include the wait for the
 * provider to create the rest of the batch. A replaced machine goes to the back of that queue, so a shorter timeout
 * could keep a batch from ever finishing. An upgrade queues in the same way, because it requests a machine for every
 * group at once. The long timeout can stay after the rollout, because the MachineNotJoining alert fires much earlier.
 * Source: Cluster API, needsRemediation in the health check controller.
 */
export function startupTime(context: ConfigContext): ConfigValue & {readonly value: number} {
  const row = findStartupRule(context);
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

interface BatchTimes {
  /** The time for one machine to start, in minutes. */
  start: number;
  /** The time to create the slowest rollout batch, in minutes. */
  batch: number;
  source: string;
}

/** Returns the minutes needed to start one machine and to create the slowest rollout batch. */
export function batchTimes(context: ConfigContext): BatchTimes {
  const {value, source} = findStartupRule(context);
  return {start: value, batch: batchMinutes(context, "longer"), source};
}

/**
 * Returns the timeout for creating one cluster, as a duration such as "60m". Control plane machines start one at a
 * time, and the workers start in parallel with the second.
 */
export function clusterTimeout(context: ConfigContext): string {
  const machines = Math.max(2, ...clusterSizes(context.plan).map((size) => size.controlPlaneMachines));
  return `${configRuleRow(context, "batch-timeout-times").value * machines * findStartupRule(context).value}m`;
}

function findStartupRule(context: ConfigContext) {
  return configRuleRow(
    context,
    factsOf(context.plan.scenario.provider).machinesOn === "bare-metal" ? "host-startup" : "vm-startup"
  );
}

function batchMinutes({plan, catalog}: ConfigContext, measure: "providerMinutes" | "longer"): number {
  const hasQueue = providerHasQueue(plan.scenario);
  const times = rollout(plan, catalog)
    .batches.phases.filter(({batches}) => batches > 0)
    .map(({batches, providerMinutes, controllerMinutes}) => {
      const queueMinutes = hasQueue ? providerMinutes : 0;
      return (measure === "longer" ? Math.max(queueMinutes, controllerMinutes) : queueMinutes) / batches;
    });
  return Math.max(...times);
}

/**
 * Returns whether the provider queues machine creation. A cloud does not, unless the user set its concurrency or its
 * creation time.
 */
function providerHasQueue(scenario: Scenario): boolean {
  const {machinesOn} = factsOf(scenario.provider);
  const isSet = PROVISIONING_FIELDS.some((key) => scenario[key] !== fields[key].default);
  return machinesOn !== "nothing" && (isSet || machinesOn !== "cloud");
}

const PROVISIONING_FIELDS = ["prismConcurrency", "prismCreateSeconds"] as const;

/** Generates the script that creates the planned workload clusters in the rollout's batches. */
export function scaleTest(context: FleetContext): ConfigFile {
  const phases = rollout(context.plan, context.catalog).batches.phases.filter(({batches}) => batches > 0);
  const {start, batch} = batchTimes(context);
  const times = configRuleRow(context, "batch-timeout-times");
  const timeout = `${Math.ceil((times.value * (start + batch)) / STEP_MINUTES) * STEP_MINUTES}m`;

  const phaseParams = phases.map((phase) => ({
    ...phase,
    clusters: formatCount(phase.clusters, "clusters"),
    hours: sixDigits(phase.hours)
  }));
  const params = {...times, timeout, start, batch: sixDigits(batch), step: STEP_MINUTES};

  return scriptFile("scale-test/create-clusters.sh", context, {
    planned: {
      timeout: `\${TIMEOUT:-${timeout}}`,
      condition: clusterApi(context).condition,
      namespaces: `(${clusterNamespaces(context).join(" ")})`,
      phases: bashList(phases.map(({clusters, size, pauseSeconds}) => `"${clusters} ${size} ${pauseSeconds}"`))
    },
    values: [
      ...plannedValues(context, "scale-test", params),
      ...phaseParams.flatMap((phase) => plannedValues(context, "phase", phase))
    ]
  });
}
