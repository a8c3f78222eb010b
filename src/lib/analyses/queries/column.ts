// Calculates one column of the comparison sheet.

import {max, sort, sum} from "d3-array";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import {getDisplayCurrency} from "../../common/text/currency.js";
import {splitSentences} from "../../common/text/format.js";
import type {NotebookValue} from "../../inputs/scenario/notebook/rows.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import {isConfined} from "../../inputs/scenario/residency.js";
import {getHostRegion} from "../../model/base/host-region.js";
import {countManageableClusters} from "../../model/plan/capacity.js";
import type {Plan} from "../../model/plan/values.js";
import {checkOwnBook} from "../../notices/cost-notices.js";
import {describeLicenses} from "../../notices/workload-licenses.js";
import {groupBom, groupNotebookLines} from "../bom/groups.js";
import {listDesignRisks} from "../decision/design-risks.js";
import {estimateWorkloadFees} from "../decision/excluded-costs.js";
import {priceBucketReplica} from "../designs/offers/bucket-replica.js";
import type {Offer} from "../designs/offers/offer.js";
import {type DesignFigures, measureDesign} from "../designs/options/figures.js";
import {type LargestFailures, summarizeLargestFailures} from "../failure/largest.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {buildOrderBom} from "../growth/order-bom.js";
import {sumWorkloadLicenses} from "../growth/workload-licenses.js";
import {toLinkRows} from "../regions/rows.js";
import {computeHostingCost, type HostingCost} from "./hosting-cost.js";
import {getLayoutTitle} from "./layout-title.js";

export interface ColumnFigures extends DesignFigures {
  /** The name of the layout, such as "Regional with failover". */
  readonly layout: string;
  /** It is `undefined` without prices. */
  readonly cost: HostingCost | undefined;
  /** The amortized monthly cost of each region, and of what is in none, in the plan's currency. */
  readonly regionCosts: readonly {readonly name: string; readonly amount: number}[];
  /** The amortized monthly cost of each of the user's own lines, in the plan's currency. */
  readonly lineCosts: readonly {readonly key: string; readonly name: string; readonly amount: number}[];
  readonly values: readonly NotebookValue[];
  /** A phrase such as "Includes hypervisor licenses, excludes platform licenses". */
  readonly licenses: string;
  /** What the workload clusters' licenses cost over the horizon, in USD. The TCO excludes it. */
  readonly workloadLicensesUsd: number;
  /** The managed control plane fees of the workload clusters, in USD per month. The TCO excludes them. */
  readonly workloadFeesUsd: number;
  /** The approval that it builds on: its TCO in USD, and whether this plan has its hubs. */
  readonly approval: {readonly tco: number | undefined; readonly isSameLayout: boolean} | undefined;
  /** The name of the user's price book, if built-in prices stand in for it. Otherwise, it is "". */
  readonly missingBook: string;
  /** The upfront cost of the approved order in USD, or 0. */
  readonly approvedUsd: number;
  /** The workload clusters that its management clusters can manage. */
  readonly capacity: number;
  /** The ISO date on which it adds a management cluster, or `undefined` if it adds none within the horizon. */
  readonly nextCluster: string | undefined;
  /** It is `undefined` for a step of a drag. */
  readonly outlook: ColumnOutlook | undefined;
}

export interface ColumnOutlook extends LargestFailures {
  /** The region whose loss `regionFailure` describes. */
  readonly region: string;
  /** Whether other hubs take over clusters from that region without new hardware, whichever reserve was asked for. */
  readonly failsOver: boolean;
  /** The longest round trip in ms after that failover, if it exceeds the maximum. */
  readonly slowTakeoverMs: number | undefined;
  /** The replica that would keep the metrics history through the loss of `region`, with its price. */
  readonly replica: Pick<Offer, "changes" | "shortPrice"> | undefined;
  /** The title of the risk that could change the decision, or "". Amounts are in USD. */
  readonly risk: string;
}

/** Each failure plans its survivors, so only the most exposed management clusters are tested. */
const MAX_TESTED_HUBS = 3;

/** @param region the region that fails, or `undefined` to skip the failures and the risks, which take the longest */
export function measureColumn(forecast: GrowthForecast, region?: string): ColumnFigures {
  const {bomPlan, plan, catalog, money, scaleOuts} = forecast;
  const {scenario} = plan;
  const bom = buildOrderBom({bomPlan, money}, getDisplayCurrency(scenario));
  const regions = groupBom(bom, "region");
  return {
    ...measureDesign(bomPlan, catalog),
    layout: getLayoutTitle(forecast).layout,
    cost: computeHostingCost(forecast),
    regionCosts: regions.map(({name, amortized}) => ({name, amount: amortized})),
    lineCosts: groupNotebookLines(bom.lines).map(({key, name, amortized}) => ({key, name, amount: amortized})),
    values: scenario.values,
    licenses: describeLicenses(plan),
    workloadLicensesUsd: sumWorkloadLicenses(forecast),
    workloadFeesUsd: estimateWorkloadFees(plan, catalog),
    approval: compareWithApproval(bomPlan.ordered),
    missingBook: checkOwnBook(scenario, catalog) ? scenario.ownBook : "",
    approvedUsd: sum(scenario.approved?.order ?? [], ({upfront}) => upfront),
    capacity: countManageableClusters(plan),
    nextCluster: scaleOuts[0]?.date,
    outlook: region === undefined ? undefined : assessOutlook(forecast, region)
  };
}

function compareWithApproval({scenario: {approved}, demand}: Plan): ColumnFigures["approval"] {
  if (!approved) return undefined;
  const listHubs = (clusters: readonly {readonly region: string}[]) =>
    sort(new Set(clusters.map(({region}) => region)));
  return {
    tco: approved.tco,
    isSameLayout: isSameData(listHubs(approved.design.clusters), listHubs(demand.managementClusters))
  };
}

function assessOutlook(forecast: GrowthForecast, region: string): ColumnOutlook {
  const decisive = listDesignRisks(forecast).find(({kind}) => kind === "decisive");
  const failures = summarizeLargestFailures(forecast.plan, forecast.catalog, MAX_TESTED_HUBS, region);
  const {isCovered, unmanaged} = failures.regionFailure;
  const {demand, scenario} = forecast.plan;
  const isHub = demand.managementClusters.some((cluster) => cluster.region === region);
  // A bucket that data residency keeps in another region than the home's gets no replica.
  const losesSharedBucket =
    failures.historyRegions.includes(region) && region === getHostRegion(GLOBAL_REGION, scenario);
  const replica =
    losesSharedBucket && priceBucketReplica(forecast.bomPlan.inputs, forecast.catalog, forecast.growth.today);
  return {
    ...failures,
    region,
    replica: replica ? {changes: replica.changes, shortPrice: replica.shortPrice} : undefined,
    failsOver: isCovered && isHub && (unmanaged > 0 || !isConfined(region, scenario)),
    slowTakeoverMs: max(toLinkRows(forecast.plan, forecast.catalog), ({failedHub, slow, roundTripMs}) =>
      failedHub === region && slow ? roundTripMs : undefined
    ),
    risk: splitSentences(decisive?.text ?? "")[0] ?? ""
  };
}
