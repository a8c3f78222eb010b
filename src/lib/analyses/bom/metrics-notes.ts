// States what the utilization of the metrics pools means: the copies in Thanos Receive, and the compactors' duty cycle.

import {greatest, sum} from "d3-array";
import {evaluateAsNumbers, toLowLikelyHigh, toNumberFromOneSample} from "../../common/engine/value.js";
import {formatNumber, formatToAboutThreeDigits} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getSizingMethodTraits} from "../../model/base/basis-traits.js";
import {getNodeOrInstanceCount} from "../../model/base/bill.js";
import {createSizingContext} from "../../model/base/context.js";
import {getPlanOrigin} from "../../model/plan/origin.js";
import type {Plan} from "../../model/plan/values.js";
import {runsReceive} from "../../model/tiers/observability/thanos-receive.js";
import {estimateCompactorDutyCycle} from "../../model/tiers/thanos.js";

/** Returns the average share of the time (%) that the compactors are busy, or `undefined` if the plan sizes none. */
export function estimateCompactorDutyPercent({bill, demand, scenario}: Plan, catalog: Catalog): number | undefined {
  const compactors = sum(bill, (line) => (line.role === "thanos-compactor" ? getNodeOrInstanceCount(line).plan : 0));
  if (!compactors || getSizingMethodTraits(scenario).usesScaleTiers) return undefined;
  return evaluateAsNumbers(() => {
    const context = createSizingContext(scenario, catalog);
    const copies = toNumberFromOneSample(context.rule("prometheus-replicas"));
    const sampleRate = (copies * demand.fleet.series.likely) / scenario.scrapeSeconds;
    return Math.ceil(
      toNumberFromOneSample(toLowLikelyHigh(estimateCompactorDutyCycle(sampleRate, compactors, context)).likely)
    );
  });
}

/** Returns a sentence each for Thanos Receive and the compactors, if the plan has them. */
export function listMetricsPoolNotes(plan: Plan, catalog: Catalog): string[] {
  const dutyPercent = estimateCompactorDutyPercent(plan, catalog);
  const {copies, largest} = evaluateAsNumbers(() => {
    const context = createSizingContext(plan.scenario, catalog);
    const loads = plan.demand.managementClusters.filter((load) => runsReceive(load, context));
    return {
      copies: toNumberFromOneSample(context.rule("prometheus-replicas")),
      largest: greatest(loads, ({series}) => series.likely)
    };
  });
  return [
    ...(largest
      ? [
          `Thanos Receive has a replication factor of ${formatNumber(copies)}. The nodes of ${largest.id} hold that many copies of its ${formatToAboutThreeDigits(largest.series.likely / 1e6)} million series.`
        ]
      : []),
    ...(dutyPercent === undefined
      ? []
      : [
          `The compactors are busy ${formatNumber(dutyPercent)}% of the time. Their CPU is the average, with the node's overhead.`
        ])
  ];
}

/** Returns whether any management cluster runs Thanos Receive, which is billed with the pool that monitors it. */
export const holdsReceive = (plan: Plan): boolean =>
  getPlanOrigin(plan).sizing.sized.some(({clusterDemand: {load, context}}) =>
    evaluateAsNumbers(() => runsReceive(load(), context))
  );
