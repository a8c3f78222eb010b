// Finds the overrides that make no difference to a plan, by planning again without each one. This requires many plans,
// so the site runs it in a worker.

import {lazy} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {applyOverrides} from "../../inputs/scenario/overrides/apply.js";
import {findOverrideProblem} from "../../inputs/scenario/overrides/validate.js";
import {isWithdrawnOverride} from "../../inputs/scenario/overrides/withdrawn.js";
import {ALERT_METRICS_ID, TRIM_METRICS_ID} from "../../model/demand/metrics-filter.js";
import {plan} from "../../model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../model/rollout/rollout.js";
import {listWarnings} from "../../notices/plan-notices.js";
import {listNetworkRows} from "../bom/network.js";
import {listStorageRows} from "../bom/storage.js";
import {toPlanV2} from "../explain/plan-v2.js";
import {analyzeZoneClusterAndRegionOutages} from "../failure/failure.js";
import {forecastGrowth} from "./forecast.js";

/** Headroom sets these values itself when it opens an earlier plan, so they are not the user's mistake. */
const LEGACY_OVERRIDES: Readonly<Record<string, number>> = {
  "rule/place-by-load": 0,
  "rule/ceph-copies": 0,
  "rule/nkp-workspaces": 0,
  "rule/dense-node-pods": 110
};

/**
 * Returns the IDs of the overrides whose removal changes neither today's plan nor its forecast. Withdrawn IDs are
 * omitted, because they have their own notice.
 */
export function findIneffectiveOverrides(input: ScenarioInput, catalog: Catalog, today: string): string[] {
  const entries = Object.entries(input.overrides ?? {}).filter(([id]) => !isWithdrawnOverride(id));

  function createRemovalCheck(summarize: (scenario: ScenarioInput, tables: Catalog, today: string) => string) {
    const current = lazy(() => summarize(input, applyOverrides(catalog, input), today));
    return (...removed: string[]): boolean => {
      const other = {...input, overrides: Object.fromEntries(entries.filter(([id]) => !removed.includes(id)))};
      // An override matters if the others are invalid without it.
      if (findOverrideProblem(other, catalog)) return false;
      return summarize(other, applyOverrides(catalog, other), today) === current();
    };
  }

  const isPlanSameWithout = createRemovalCheck(summarizePlan);
  const isForecastSameWithout = createRemovalCheck(summarizeForecast);
  const entered = entries.filter(
    ([id, value]) => id !== TRIM_METRICS_ID && id !== ALERT_METRICS_ID && LEGACY_OVERRIDES[id] !== value
  );
  const candidates = entered.map(([id]) => id).filter((id) => isPlanSameWithout(id));

  // Forecasts are slow, and one usually confirms all candidates.
  if (candidates.length > 1 && isForecastSameWithout(...candidates)) return candidates;
  return candidates.filter((id) => isForecastSameWithout(id));
}

function summarizePlan(input: ScenarioInput, catalog: Catalog): string {
  const planned = plan(input, catalog);
  return serializeResults([
    {...toPlanV2(planned, catalog), notices: listWarnings(planned)},
    analyzeZoneClusterAndRegionOutages(planned, catalog),
    estimateCreationAndUpgradeTimes(planned, catalog),
    listStorageRows(planned, catalog),
    listNetworkRows(planned, catalog)
  ]);
}

function summarizeForecast(input: ScenarioInput, catalog: Catalog, today: string): string {
  const {months, money, limits, warnings} = forecastGrowth(input, catalog, today);
  return serializeResults([months.map(({period, cost}) => [period.plan.bill, cost]), money, limits, warnings]);
}

/** The properties that repeat an override even if no result uses it: the inputs, and each source's value for a target. */
const echoedKeys = new Set(["scenario", "alternatives"]);

const serializeResults = (results: unknown): string =>
  JSON.stringify(results, (key, value) => (echoedKeys.has(key) ? undefined : value));
