// Warns when a plan can lose its long-term metrics.

import {evaluateAsNumbers} from "../common/engine/value.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {GLOBAL_REGION} from "../inputs/scenario/parse.js";
import {includesBomTier} from "../inputs/tiers/registry.js";
import type {Notice} from "../model/base/bill.js";
import {createSizingContext} from "../model/base/context.js";
import {getRetentionDaysByResolution} from "../model/demand/thanos-blocks.js";
import type {TraceablePlan} from "../model/plan/values.js";
import {createNotice} from "./notice.js";

type MetricsPlan = Pick<TraceablePlan, "scenario" | "bill">;

/** Warns if samples expire before the Thanos compactor can downsample them to the 1-hour resolution. */
export function checkDownsampling({scenario, bill}: MetricsPlan, catalog: Catalog): Notice | undefined {
  if (scenario.resolutions < 3 || !includesBomTier(bill, "object-storage")) return undefined;

  const context = createSizingContext(scenario, catalog);
  const days = evaluateAsNumbers(() => ({
    ...getRetentionDaysByResolution(context),
    minRaw: context.rule("downsampling-raw-days"),
    minFiveMinute: context.rule("downsampling-five-minute-days")
  }));
  // The generated flags round retention up to whole days.
  const [raw, fiveMinute] = [Math.ceil(days.raw), Math.ceil(days.fiveMinute)];
  const kept = Math.max(raw, fiveMinute);
  if (raw >= days.minRaw || fiveMinute >= days.minFiveMinute || days.hourly <= kept) return undefined;
  return createNotice(catalog, "retention-too-short", {...days, kept});
}

/** Reports that a plan which survives the loss of a region keeps its only metrics bucket in one region. */
export function checkBucketSurvival({scenario, bill}: MetricsPlan, catalog: Catalog): Notice | undefined {
  const [first, second] = scenario.regions;
  const hasBucket = bill.some(({role, region}) => role === "object-storage" && region === GLOBAL_REGION);
  if (scenario.survive !== "region" || !second || !hasBucket) return undefined;
  return createNotice(catalog, "metrics-history", {region: first?.name});
}
