// Estimates how long a provider takes to create the workload machines, and the IP addresses that they need.

import {createExactLowLikelyHigh, type LowLikelyHigh} from "../../common/engine/estimates.js";
import {createValueCitingScenarioField, type ModelValue} from "../../common/engine/value.js";
import {findRowById, getThreePointEstimateByRowId} from "../../inputs/catalog/lookup.js";
import {type ClusterContext, evaluateLoadMetricFormula, type ManagedMachineCountsByRole} from "../base/context.js";

/** The time and IP addresses needed to provision the workload machines that one management cluster manages. */
export interface ProvisioningTimeAndIpAddresses {
  /** The provisioning time of one machine, in seconds. */
  readonly createSeconds: LowLikelyHigh<ModelValue>;
  /** The number of machines that the provider creates concurrently. */
  readonly createdAtOnce: LowLikelyHigh<ModelValue>;
  readonly provisioningHours: LowLikelyHigh<ModelValue>;
  readonly ipAddresses: LowLikelyHigh<ModelValue>;
}

export function estimateProvisioningTimeAndIpAddresses(
  load: ManagedMachineCountsByRole,
  context: ClusterContext
): ProvisioningTimeAndIpAddresses {
  const machines = createExactLowLikelyHigh(load.machines);
  const {seconds, atOnce} = getMachineProvisioningSpeed(context);
  return {
    createSeconds: seconds,
    createdAtOnce: createExactLowLikelyHigh(atOnce),
    provisioningHours: evaluateLoadMetricFormula("provisioningHours")`
      {machines}${machines} × {seconds per machine}${seconds} / ({concurrency}${atOnce} × 3600)`,
    ipAddresses: evaluateLoadMetricFormula("ipAddresses")`${context.constant("addresses-per-machine")} × ${machines}`
  };
}

/** The speed at which an infrastructure provider creates machines. */
export interface MachineProvisioningSpeed {
  /** The provisioning time of one machine, in seconds. */
  readonly seconds: LowLikelyHigh<ModelValue>;
  /** The number of machines that the provider creates concurrently. */
  readonly atOnce: ModelValue;
}

/**
 * Returns the provisioning time per machine and the concurrency of one management cluster. Values in the scenario
 * override the published defaults.
 */
export function getMachineProvisioningSpeed({
  scenario,
  catalog
}: Pick<ClusterContext, "scenario" | "catalog">): MachineProvisioningSpeed {
  const {provider, prismCreateSeconds, prismConcurrency} = scenario;
  const published = (id: string) => getThreePointEstimateByRowId("rollout/constants.csv", catalog.rolloutConstants, id);
  const concurrencyId = `created-at-once-${provider}`;
  const concurrencyLabel = "Provisioning concurrency per management cluster";

  return {
    seconds:
      prismCreateSeconds === "auto"
        ? published(`create-${provider}`)
        : createExactLowLikelyHigh(
            createValueCitingScenarioField(
              "prismCreateSeconds",
              "Provisioning time per machine",
              "s",
              prismCreateSeconds
            )
          ),
    atOnce:
      prismConcurrency === "auto"
        ? published(findRowById(catalog.rolloutConstants, concurrencyId) ? concurrencyId : "created-at-once").likely
        : createValueCitingScenarioField("prismConcurrency", concurrencyLabel, "machines", prismConcurrency)
  };
}
