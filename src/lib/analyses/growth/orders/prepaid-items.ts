// Lists the order items that are paid in advance: servers, drives, cloud commitments and one-time costs.

import {sum} from "d3-array";
import {roundToCents} from "../../../common/engine/formula-compiler.js";
import {describeServerSize} from "../../../inputs/scenario/server-spec.js";
import {getCloudRegionToDeployIn} from "../../../model/base/price-regions.js";
import {listExpenses} from "../../../model/cost/bom-costs.js";
import {serverCostCategories} from "../../../model/cost/pricing.js";
import type {Plan} from "../../../model/plan/values.js";
import type {MonthlyServerAndCommitmentCost, ServerOrCloudCommitment} from "../prepayments.js";
import {isHardwareAsset, roundToNearestCent} from "../prepayments.js";
import type {OrderItem, Product, UndatedItem} from "./item.js";
import {getProductKey} from "./item.js";

/**
 * Lists the servers, drives and cloud commitments that are bought or renewed in a month.
 *
 * @param earlier The order items of all earlier months.
 */
export function listAssetItems(
  {newAssets, renewedAssets}: MonthlyServerAndCommitmentCost,
  plan: Plan,
  earlier: readonly OrderItem[]
): UndatedItem[] {
  const toItem = (asset: ServerOrCloudCommitment): UndatedItem => ({
    ...(isHardwareAsset(asset) ? describeHardware(asset, plan) : describeCommitment(asset, plan)),
    quantity: asset.units,
    total: undefined,
    upfront: roundToCents(asset.units * asset.upfrontPerUnit),
    monthly: 0
  });

  const added = newAssets.map((asset) => {
    const item = toItem(asset);
    if (!isHardwareAsset(asset)) return item;
    const owned = earlier.findLast((other) => getProductKey(other) === getProductKey(item))?.total ?? 0;
    return {
      ...item,
      total: owned + asset.units,
      monthly: roundToNearestCent(asset.units * computeRunningCostPerUnit(asset, plan))
    };
  });
  const renewed = renewedAssets.map((asset): UndatedItem => {
    const item = toItem(asset);
    return {...item, kind: "renewal", name: `${item.name} (${isHardwareAsset(asset) ? "replacement" : "renewal"})`};
  });
  return [...added, ...renewed];
}

function describeHardware({family, region}: ServerOrCloudCommitment, {cost}: Plan): Product {
  if (family === "drives")
    return {kind: "drives", name: "Hard drives", specification: "One set per server", region, unit: "sets"};

  const server = cost?.hosts[0];
  if (!server)
    return {kind: "server", name: "Host", specification: "Same as your existing hosts", region, unit: "hosts"};

  return {kind: "server", name: "Server", specification: describeServerSize(server), region, unit: "servers"};
}

/** Fleet regions that share a cloud region also share its commitments, which are then listed under the cloud region. */
function describeCommitment({family, region: cloudRegion, termMonths}: ServerOrCloudCommitment, {cost}: Plan): Product {
  const [place, ...others] = cost?.places.filter((each) => getCloudRegionToDeployIn(each) === cloudRegion) ?? [];
  return {
    kind: "commitment",
    name: `${family} commitment`,
    specification: `${termMonths} months`,
    region: place && !others.length ? place.region : cloudRegion,
    cloudRegion,
    unit: "vCPU",
    family
  };
}

/** Returns the monthly support, license, power and space cost of one server or one set of drives, in USD. */
function computeRunningCostPerUnit({family, region}: ServerOrCloudCommitment, {cost}: Plan): number {
  const lines = (cost?.lines ?? []).filter(
    (line) =>
      serverCostCategories.includes(line.kind) &&
      line.region === region &&
      line.id.includes("drives") === (family === "drives")
  );
  const units = lines.find(({upfront}) => upfront)?.quantity.plan;
  return units ? sum(lines, ({upfront, month}) => (upfront ? 0 : month.plan)) / units : 0;
}

export function listOneTimeCostItems({cost}: Plan): UndatedItem[] {
  return listExpenses(cost).flatMap(({name, atStart}): UndatedItem | [] => {
    const product = {kind: "one-time", name, specification: "Cost that you entered", region: "", unit: ""} as const;
    return atStart ? {...product, quantity: 1, total: undefined, upfront: atStart.plan, monthly: 0} : [];
  });
}
