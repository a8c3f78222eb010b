// Samples what a growing fleet will run on premises, so that today's plan can choose a server for the whole forecast.

import {min} from "d3-array";
import {evaluateAsNumbers, toNumbersFromOneSample} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {listGrowthEvents} from "../../inputs/scenario/growth-events.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import type {TraceableBomLine} from "../base/bill.js";
import type {BillsOverForecast} from "../cost/pricing.js";
import type {Design, TraceableDesign} from "../design/design.js";
import {buildBill} from "../fleet/design-bill.js";
import {projectFleetAtMonth, resolveForecastInputs, withFleetSize} from "../fleet/projection.js";
import {resolveDesign} from "../fleet/resolve-design.js";

/** The times at which the forecast is sampled, as fractions of the planning horizon. */
const SAMPLED_FRACTIONS = [0.5, 1];

/** Any date serves as today for a fleet that grows at a rate. */
const ARBITRARY_DATE = "2027-01-01";
const BEFORE_ANY_EVENT = "1999-12-31";

/** Returns the on-premises BOM lines of later fleets, each of which builds on the design before it. */
export function sampleLaterBills(
  scenario: Scenario,
  today: TraceableDesign,
  catalog: Catalog,
  hubCount: number | undefined
): BillsOverForecast {
  // The model has no clock. Without a start date, the horizon counts from the first milestone or event, and ignores an
  // end date. Every event counts as still to come, unless it preceded the approval.
  const firstEvent = min(listGrowthEvents(scenario.growthEvents), ({date}) => date);
  const start =
    scenario.start === "auto" ? (scenario.milestones[0]?.date ?? firstEvent ?? ARBITRARY_DATE) : scenario.start;
  const growth = resolveForecastInputs(
    {...scenario, start, approved: null, ...(scenario.start === "auto" && {by: "none"})},
    scenario.approved?.date ?? BEFORE_ANY_EVENT
  );
  const months = growth.settings.horizon;

  let deployed: Design = toNumbersFromOneSample(today);
  const bills = evaluateAsNumbers(() =>
    SAMPLED_FRACTIONS.map((fraction) => {
      const fleet = withFleetSize(scenario, projectFleetAtMonth(Math.ceil(fraction * months), growth));
      const {design, demand} = resolveDesign(fleet, catalog, {deployed, hubCount});
      deployed = toNumbersFromOneSample(design);
      return selectOnPremisesLines(buildBill(design, demand), scenario);
    })
  );
  return {months, bills};
}

export const selectOnPremisesLines = (bill: readonly TraceableBomLine[], scenario: Scenario): TraceableBomLine[] =>
  bill.filter(({region}) => getRegionPriceBookId(region, scenario) === "onprem");
