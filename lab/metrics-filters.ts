// Names the agents' filters that the lab measures. Saved plans can still have the earlier ones.

import {ALERT_METRICS_ID, type FilterSettings, TRIM_METRICS_ID} from "../src/lib/model/demand/metrics-filter.js";

/** "filtered" only selects the base metrics, "trimmed" also shortens them, and "alerts" adds what the mixins read. */
export const metricsFilters = {
  filtered: {metricsFilter: "filtered", overrides: {[TRIM_METRICS_ID]: 0, [ALERT_METRICS_ID]: 0}},
  trimmed: {metricsFilter: "filtered", overrides: {[ALERT_METRICS_ID]: 0}},
  alerts: {metricsFilter: "filtered", overrides: {}}
} as const satisfies Readonly<Record<string, FilterSettings>>;

export type MetricsFilterName = keyof typeof metricsFilters;
