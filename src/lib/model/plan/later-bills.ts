// Samples what a growing fleet will run on premises, so that today's plan can choose a server for the whole forecast.

import {evaluateAsNumbers, toNumbersFromOneSample} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import type {TraceableBomLine} from "../base/bill.js";
import type {BillsOverForecast} from "../cost/pricing.js";
import type {Design, TraceableDesign} from "../design/design.js";
import {resolveGrowth} from "../fleet/calendar.js";
import {buildBill} from "../fleet/design-bill.js";
import {projectFleetAtMonth, withFleetSize} from "../fleet/projection.js";
import {resolveDesign} from "../fleet/resolve-design.js";

/** The times at which the forecast is sampled, as fractions of the planning horizon. */
const SAMPLED_FRACTIONS = [0.5, 1];

/** Returns the on-premises BOM lines of later fleets, each of which builds on the design before it. */
export function sampleLaterBills(scenario: Scenario, today: TraceableDesign, catalog: Catalog): BillsOverForecast {
  const growth = resolveGrowth(scenario, catalog);
  const months = growth.settings.horizon;

  let deployed: Design = toNumbersFromOneSample(today);
  const bills = evaluateAsNumbers(() =>
    SAMPLED_FRACTIONS.map((fraction) => {
      const fleet = withFleetSize(scenario, projectFleetAtMonth(Math.ceil(fraction * months), growth));
      const {design, demand} = resolveDesign(fleet, catalog, {deployed});
      deployed = toNumbersFromOneSample(design);
      return selectOnPremisesLines(buildBill(design, demand), scenario);
    })
  );
  return {months, bills};
}

export const selectOnPremisesLines = (bill: readonly TraceableBomLine[], scenario: Scenario): TraceableBomLine[] =>
  bill.filter(({region}) => getRegionPriceBookId(region, scenario) === "onprem");
