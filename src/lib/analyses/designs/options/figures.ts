// Measures what the comparison sheet shows of a design without its forecast, so that it can follow every frame.

import {groups, sort} from "d3-array";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {isMappable} from "../../../model/base/round-trips.js";
import {listHubNames} from "../../../model/placement/hubs.js";
import {listLinks, listSlowLinks} from "../../../model/placement/latency.js";
import type {BomPlan} from "../../../model/plan/bom-plan.js";
import {getPurchasedServerCount} from "../../../model/plan/hardware.js";
import type {Plan} from "../../../model/plan/plan.js";
import {buildBom} from "../../bom/bom.js";
import {type BomTotals, formatMachineCount, sumBomLines} from "../../bom/groups.js";
import {buildScene, type Scene} from "../../failure/scene.js";
import {findWorstRoundTrip, type WorstRoundTrip} from "../../regions/round-trips.js";
import {toLinkRows} from "../../regions/rows.js";
import {sumWanMbps} from "../assessment/wan.js";
import {getKeptReserve} from "../candidates/settings.js";
import type {Level} from "./outcomes.js";

export interface DesignFigures {
  readonly managementClusters: number;
  /** The number of management clusters in each region of the fleet. */
  readonly counts: Readonly<Record<string, number>>;
  readonly hubs: readonly string[];
  /** The largest failure that it keeps a reserve for. */
  readonly level: Level;
  /** It is `undefined` if fewer than two regions have a location. */
  readonly scene: Scene | undefined;
  /** The pairs of hubs of which one takes over from the other if its region fails. */
  readonly takeovers: readonly (readonly [string, string])[];
  /** A phrase such as "125 VMs". */
  readonly machines: string;
  readonly totals: BomTotals;
  /** The number of servers to buy. */
  readonly servers: number;
  readonly wanMbps: number;
  readonly roundTrip: WorstRoundTrip | undefined;
  /** Whether the round trip exceeds the required or advised maximum. */
  readonly isSlow: boolean;
}

export function measureDesign(bomPlan: BomPlan, catalog: Catalog): DesignFigures {
  const {ordered} = bomPlan;
  const {management, scenario} = ordered;
  const {lines} = buildBom(ordered);
  const hubs = listHubNames(management);
  const isRegional = scenario.survive === "region" && hubs.length > 1;
  return {
    managementClusters: management.clusters,
    counts: Object.fromEntries(management.regions.map(({name, managementClusters}) => [name, managementClusters])),
    hubs,
    level: getKeptReserve(ordered) === "none" ? "none" : isRegional ? "region" : "management-cluster",
    scene: isMappable(scenario, catalog) ? buildScene(bomPlan, catalog) : undefined,
    takeovers: isRegional ? listTakeoverPairs(ordered, catalog) : [],
    machines: formatMachineCount(lines),
    totals: sumBomLines(lines),
    servers: getPurchasedServerCount(ordered.provisioned)?.plan ?? 0,
    wanMbps: sumWanMbps(ordered, catalog),
    roundTrip: findWorstRoundTrip(listLinks(ordered, catalog)),
    isSlow: listSlowLinks(ordered, catalog).length > 0
  };
}

function listTakeoverPairs(plan: Plan, catalog: Catalog): [string, string][] {
  const pairs = toLinkRows(plan, catalog).flatMap(({hub, failedHub}) =>
    failedHub ? [sort([hub, failedHub]) as [string, string]] : []
  );
  return groups(pairs, String).flatMap(([, same]) => same.slice(0, 1));
}
