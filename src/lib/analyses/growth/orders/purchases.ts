// Lists what a plan buys from a vendor: servers, hard drives and licenses. The BOM page, the terminal report, the CSV
// files, the Excel file and the request for quote all show these rows. Amounts are in USD.

import {greatest, groups, sum} from "d3-array";
import {MONTHS_PER_YEAR} from "../../../common/engine/common-formulas.js";
import {roundToCents} from "../../../common/engine/formula-compiler.js";
import {evaluateAsNumbers} from "../../../common/engine/value.js";
import {formatCount, formatNumber, formatPercent} from "../../../common/text/format.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {FleetSize} from "../../../inputs/scenario/fleet/normalize.js";
import {findIncludingProduct, getLicensedPlatformName} from "../../../inputs/scenario/platform-license.js";
import {usesBareMetalNodes} from "../../../inputs/scenario/scenario.js";
import {describeServerSize} from "../../../inputs/scenario/server-spec.js";
import {createSizingContext} from "../../../model/base/context.js";
import type {CostLineItem} from "../../../model/cost/cost.js";
import {roundUpQuantity} from "../../../model/cost/disk-size.js";
import {findServersOfLine, type ServersToBuyInRegion} from "../../../model/cost/hosts.js";
import {getLicensedCores} from "../../../model/cost/licensed-cores.js";
import {
  countApprovedUnits,
  countWorkloadNodes,
  getHypervisorName,
  getLicenseCostLineId,
  getLicenseUnitName,
  HYPERVISOR_LICENSE_NAME,
  HYPERVISOR_LICENSE_PRICE_ID,
  hasHypervisorLicensePrice,
  isLicensedByWorkerVcpu,
  type LicenseUnit,
  managementLicenseUnits,
  nameLicense,
  workloadLicenseUnits
} from "../../../model/cost/licenses.js";
import {getCurrentPrice} from "../../../model/cost/paid-prices.js";
import {findCeph, spreadCephDrives} from "../../../model/design/hosts.js";
import {computeHostUtilization, type HostUtilization, measureHosts} from "../../../model/evaluation/host-usage.js";
import {scaleAsApproved} from "../../../model/fleet/approved-peaks.js";
import {withFleetSize} from "../../../model/fleet/projection.js";
import {listOwnedHosts, planInstalledNodes} from "../../../model/plan/existing-design.js";
import type {Plan} from "../../../model/plan/plan.js";
import {DRIVE_BAYS, findOwnedSetSize} from "../../../model/sizes/drive-bays.js";
import {describeEstimatedPrice} from "../../../notices/cost-notices.js";
import {countUnits, describeManagementNodes, type LicenseCounts} from "../../bom/license-counts.js";
import type {OrderItem} from "./item.js";

/** An item of the first order, next to what the user has and needs of it. A license has no region. */
interface PurchaseFields extends Pick<OrderItem, "name" | "region" | "specification" | "quantity" | "upfront"> {
  /** The quantity that the user already has. */
  readonly owned: number;
  /** The hardware among `owned` that is approved but not delivered. */
  readonly approved?: number;
  /** The quantity that the BOM requires. */
  readonly required: number;
  /** The part of `quantity` that the BOM does not require yet. */
  readonly forGrowth: number;
  readonly unit: "servers" | "sets" | "cores" | "vCPU";
  /** The price of one unit: one-time for hardware, and annual for a license. It is `undefined` if there is none. */
  readonly unitPrice: number | undefined;
  /** The product whose price covers this item. */
  readonly includedWith?: string;
  /** A license's monthly payment. As in the plan's cost, the part for growth is charged only once it is in use. */
  readonly monthly: number;
  /** The cost lines that pay for the part that the BOM requires. */
  readonly costLines: readonly CostLineItem[];
}

/** The servers of one region, or their hard drives for object storage. */
export interface HardwarePurchase extends PurchaseFields {
  readonly kind: "server" | "drives";
  readonly unitPrice: number;
  /** The plan's servers in this region. If only growth requires any, these are the first region's. */
  readonly servers: ServersToBuyInRegion;
  /** The fullest resource under the plan's load, with the order installed and one server down. */
  readonly fullest: HostUtilization | undefined;
  /** The region's SSDs or hard drives, with the order installed. */
  readonly disk?: DiskSpace | undefined;
  /** The spare servers among `quantity`. */
  readonly spares?: number;
}

interface DiskSpace {
  readonly rawTB: number;
  /** What remains after replication and the fill limit, with one server down. */
  readonly usableTB: number;
  readonly requiredTB: number;
}

export interface LicensePurchase extends PurchaseFields {
  /** No total of the management plane includes a "workload-license". */
  readonly kind: "hypervisor-license" | "management-license" | "workload-license";
  /** The scenario setting and the entry in it that hold the price. */
  readonly priceSetting: {readonly key: "prices" | "licences"; readonly id: string};
}

export type Purchase = HardwarePurchase | LicensePurchase;

/** What a forecast's first order buys, and what its nodes need in licenses. */
export interface FirstOrder extends LicenseCounts {
  /** Today's fleet, which has its licenses if the management cluster is running. */
  readonly today: FleetSize;
  readonly items: readonly OrderItem[];
  /** What is approved but not delivered. */
  readonly approved: readonly OrderItem[];
  /** The servers and drives of later orders that must be placed now too, because of the lead time. */
  readonly due: readonly OrderItem[];
}

export const isHardwarePurchase = (purchase: Purchase): purchase is HardwarePurchase => "servers" in purchase;

/**
 * Lists a plan's servers and hard drives by region, followed by its licenses. The list is empty without a price book.
 *
 * @param firstOrder The forecast's first order, which can include servers for growth.
 */
export function listPurchases(plan: Plan, catalog: Catalog, firstOrder?: FirstOrder): Purchase[] {
  if (!plan.cost) return [];

  const {hosts} = plan.cost;
  const hardware = plan.scenario.regions.flatMap(({name}) => {
    const servers = hosts.find(({region}) => region === name) ?? hosts[0];
    return servers ? listHardware(name, servers, firstOrder, plan, catalog) : [];
  });
  return [
    ...hardware,
    ...listHypervisorLicenses(hardware, plan, catalog),
    ...listPlatformLicenses("management-license", plan, catalog, firstOrder),
    ...listPlatformLicenses("workload-license", plan, catalog, firstOrder)
  ];
}

/** @param servers The region's servers, or those of another region if only growth requires any in this one. */
function listHardware(
  region: string,
  servers: ServersToBuyInRegion,
  firstOrder: FirstOrder | undefined,
  plan: Plan,
  catalog: Catalog
): HardwarePurchase[] {
  const held = listOwnedHosts(plan).find((hosts) => hosts.region === region);
  const countApproved = (kind: HardwarePurchase["kind"], model: ServersToBuyInRegion) =>
    sum(firstOrder?.approved ?? [], (item) => {
      const isModel = kind === "drives" || omitName(item.specification) === omitName(describeServerSize(model));
      return item.kind === kind && item.region === region && isModel ? item.quantity : 0;
    });
  const [server, drives] = (["server", "drives"] as const).map((kind) => {
    const line = plan.cost?.lines.find((other) => other.kind === kind && other.region === region);
    const ordered = firstOrder?.items.find((item) => item.kind === kind && item.region === region);
    const required = line?.quantity.plan ?? 0;
    const owned = held?.kind === "servers" ? held[kind === "server" ? "count" : "withDrives"] : 0;
    const missing = Math.max(0, required - owned);
    const quantity = Math.max(missing, ordered?.quantity ?? 0);
    // The cost line has the price that was paid for owned hardware, but an order costs today's price.
    const unitPrice =
      required && !quantity
        ? (line?.upfront?.plan ?? 0) / required
        : getCurrentPrice(kind, region, servers.server, plan.scenario, catalog, servers.drivesPerSet);
    const amounts = {
      owned,
      approved: countApproved(kind, servers),
      required,
      quantity,
      forGrowth: quantity - missing,
      unitPrice,
      upfront: roundToCents(quantity * unitPrice)
    };
    return {...amounts, kind, region, servers, monthly: 0, costLines: line && required ? [line] : []};
  });
  if (!server || !drives) return [];

  const usages = measureWithOneServerDown(region, server.owned + server.quantity, drives.owned + drives.quantity, plan);
  const findFullest = (isDrives: boolean) =>
    greatest(
      usages.filter(({resource}) => (resource === "objectTB") === isDrives),
      computeHostUtilization
    );
  const driveSet = describeDriveSet(region, drives.owned + drives.quantity, servers, plan, catalog);
  const measureDisk = (resource: HostUtilization["resource"], rawTB: number) => {
    const usage = usages.find((other) => other.resource === resource);
    const perTB = resource === "objectTB" ? 1 : 1000;
    return usage && {rawTB, usableTB: Math.max(0, usage.capacity) / perTB, requiredTB: usage.used / perTB};
  };
  const others = (plan.cost?.lines ?? []).flatMap((line): HardwarePurchase | [] => {
    const owned =
      line.kind === "server" && line.region === region ? findServersOfLine(line, plan.cost?.hosts ?? []) : undefined;
    if (!owned?.ownedId) return [];

    const count = line.quantity.plan;
    const amounts = {
      owned: count,
      approved: countApproved("server", owned),
      required: count,
      quantity: 0,
      forGrowth: 0,
      upfront: 0,
      unitPrice: (line.upfront?.plan ?? 0) / count
    };
    return {
      ...server,
      ...amounts,
      name: "Server",
      specification: describeServerSize(owned),
      unit: "servers",
      servers: owned,
      costLines: [line],
      fullest: findFullest(false)
    };
  });
  const purchases: HardwarePurchase[] = [
    {
      ...server,
      name: "Server",
      specification: describeServerSize(servers),
      unit: "servers",
      fullest: findFullest(false),
      disk: measureDisk(
        "storageGB",
        (server.owned + server.quantity) * servers.diskTB + sum(others, (other) => other.owned * other.servers.diskTB)
      ),
      // Servers that are added to others only add capacity.
      spares: server.owned || others.length || server.quantity < servers.required ? 0 : servers.reserve
    },
    ...others,
    {
      ...drives,
      name: "Hard drives",
      specification: driveSet.specification,
      unit: "sets",
      fullest: findFullest(true),
      disk: measureDisk("objectTB", (drives.owned + drives.quantity) * driveSet.rawTB)
    }
  ];
  return purchases.filter(({owned, quantity}) => owned + quantity > 0);
}

/** A quote's name can change after the approval, and the server is still the same. */
const omitName = (specification: string): string => specification.replace(/^.*: /, "");

function describeDriveSet(
  region: string,
  sets: number,
  {drivesPerSet}: ServersToBuyInRegion,
  {scenario, design}: Plan,
  {prices}: Catalog
) {
  const id = "onprem/drives-tb";
  const driveTB = (scenario.prices[id] ?? prices?.host.find((row) => row.id === id)?.likely ?? 0) / DRIVE_BAYS;
  const drives = drivesPerSet || findOwnedSetSize(scenario) || DRIVE_BAYS;
  const ceph = findCeph(region, design.hosted);
  const layout = ceph && spreadCephDrives(sets, ceph);
  const place = layout ? ` (${layout.drives} drives in each of ${layout.nodes} Ceph servers)` : "";
  return {specification: `${drives} × ${formatNumber(driveTB)} TB hard drives${place}`, rawTB: drives * driveTB};
}

function measureWithOneServerDown(region: string, count: number, withDrives: number, {design}: Plan) {
  return measureHosts({
    hosted: design.hosted.filter((load) => load.region === region),
    hosts: design.hosts.flatMap((hosts) =>
      hosts.kind === "servers" && hosts.region === region ? {...hosts, count, withDrives, spares: 1} : []
    )
  });
}

/** Lists one license per hypervisor product. It covers every physical core of the servers. */
function listHypervisorLicenses(
  hardware: readonly HardwarePurchase[],
  {scenario, cost}: Plan,
  catalog: Catalog
): LicensePurchase[] {
  const isPriced = hasHypervisorLicensePrice(scenario, catalog.prices);
  // Bare metal has no hypervisor, but a price per core is still charged, such as for the operating system.
  const isBareMetal = usesBareMetalNodes(scenario);
  if (isBareMetal && !cost?.lines.some(({kind}) => kind === "licence")) return [];

  const byProduct = groups(
    hardware.filter(({kind}) => kind === "server"),
    ({region}) => (isBareMetal ? "" : getHypervisorName(region, scenario, catalog))
  );
  const countPerServer = ({servers, region}: HardwarePurchase) =>
    getLicensedCores(servers.cores, region, scenario, catalog);
  return byProduct.map(([product, covered]) => {
    const countCores = (key: "owned" | "required" | "quantity" | "forGrowth") =>
      sum(covered, (purchase) => purchase[key] * countPerServer(purchase));
    const costLines = (cost?.lines ?? []).filter(
      ({kind, region}) => kind === "licence" && covered.some((servers) => servers.region === region)
    );
    const annualUsd = MONTHS_PER_YEAR * sum(costLines, (line) => line.unitPrice.plan * line.quantity.plan);
    const minimum = covered
      .filter((purchase) => countPerServer(purchase) > purchase.servers.cores)
      .map(countPerServer)[0];
    const servers = sum(covered, ({owned, quantity}) => owned + quantity);
    return {
      kind: "hypervisor-license",
      name: isBareMetal ? "Server license" : HYPERVISOR_LICENSE_NAME,
      region: "",
      specification: formatMessage(catalog, "purchase/hypervisor-license", {product, servers, minimum}),
      owned: countCores("owned"),
      required: countCores("required"),
      quantity: countCores("quantity"),
      forGrowth: countCores("forGrowth"),
      unit: "cores",
      unitPrice: isPriced ? Number((annualUsd / countCores("required")).toFixed(6)) : undefined,
      upfront: 0,
      monthly: roundToCents(sum(costLines, ({month}) => month.plan)),
      costLines,
      priceSetting: {key: "prices", id: HYPERVISOR_LICENSE_PRICE_ID}
    };
  });
}

/** Lists a license for each unit that the user priced. Without a price, a platform is counted in its vendor's unit. */
function listPlatformLicenses(
  kind: "management-license" | "workload-license",
  plan: Plan,
  catalog: Catalog,
  firstOrder?: FirstOrder
): LicensePurchase[] {
  const {scenario, cost, provisioned} = plan;
  const isWorkload = kind === "workload-license";
  const platform = getLicensedPlatformName(scenario);
  const units = isWorkload ? workloadLicenseUnits : managementLicenseUnits;
  const priced = units.filter((id) => id in scenario.licences);
  const listed =
    priced.length || !platform
      ? priced
      : units.filter((id) => getLicenseUnitName(id) === (isLicensedByWorkerVcpu(scenario) ? "vCPU" : "cores"));
  const includedWith = priced.length ? undefined : findIncludingProduct(isWorkload, scenario);

  return listed.flatMap((id): LicensePurchase | [] => {
    const required = countUnits(id, plan, catalog);
    if (!required || !provisioned) return [];

    // An approved plan that adds no nodes needs no more licenses for them.
    const covered = scenario.approved && firstOrder?.items.length === 0 ? firstOrder.licenses[id] : undefined;
    const owned = Math.max(
      countOwnedUnits(id, plan, catalog, firstOrder?.today),
      covered ?? 0,
      countApprovedUnits(id, scenario)
    );
    const missing = Math.max(0, required - owned);
    const quantity = Math.max(missing, (firstOrder?.licenses[id] ?? 0) - owned);
    const lines = isWorkload ? cost?.workloadLicenses?.lines : cost?.lines;
    const costLines = lines?.filter((line) => line.id === getLicenseCostLineId(id)) ?? [];
    return {
      kind,
      name: nameLicense(id, scenario),
      region: "",
      specification: isWorkload
        ? describeWorkloadNodes(plan, catalog)
        : (firstOrder?.nodes ?? describeManagementNodes(plan, catalog)),
      owned,
      required,
      quantity,
      forGrowth: quantity - missing,
      unit: getLicenseUnitName(id),
      unitPrice: scenario.licences[id],
      ...(includedWith && {includedWith}),
      upfront: 0,
      monthly: sum(costLines, ({month}) => month.plan),
      costLines,
      priceSetting: {key: "licences", id}
    };
  });
}

/** Counts the licenses of the approved plan, or else those of the running nodes and their fleet. */
function countOwnedUnits(id: LicenseUnit, plan: Plan, catalog: Catalog, today: FleetSize | undefined): number {
  const {scenario} = plan;
  const {approved} = scenario;
  const {provisioned, cost} = planInstalledNodes(plan) ?? {};
  if (!approved && !provisioned) return 0;

  const fleet = approved
    ? {...scaleAsApproved(scenario, approved.clusters[0] ?? 1), machines: approved.machines}
    : withFleetSize(scenario, today ?? scenario);
  return countUnits(id, {scenario: fleet, ...(provisioned && cost && {provisioned, cost})}, catalog);
}

function describeWorkloadNodes(plan: Plan, catalog: Catalog): string {
  const nodes = evaluateAsNumbers(() => countWorkloadNodes(createSizingContext(plan.scenario, catalog)));
  return formatMessage(catalog, "purchase/workload-nodes", {
    vcpu: countUnits("fleetVcpu", plan, catalog),
    ...nodes,
    clusters: plan.scenario.clusters
  });
}

/** The number of switches that each server is cabled to, so that it survives the failure of one cable or switch. */
export const SWITCHES_PER_SERVER = 2;

/** Counts the network equipment for one region's new servers, given those of any model that it has. It has no price. */
export function countNetworkEquipment({
  owned,
  quantity
}: Pick<Purchase, "owned" | "quantity">): Record<"network-cards" | "switches" | "cables", number> {
  return {"network-cards": quantity, switches: owned ? 0 : SWITCHES_PER_SERVER, cables: SWITCHES_PER_SERVER * quantity};
}

/** Counts it for each region of a list of purchases. */
export function listNetworkEquipment(purchases: readonly Purchase[]): ReturnType<typeof countNetworkEquipment>[] {
  const servers = purchases.filter(({kind}) => kind === "server");
  return groups(servers, ({region}) => region).map(([, models]) =>
    countNetworkEquipment({owned: sum(models, ({owned}) => owned), quantity: sum(models, ({quantity}) => quantity)})
  );
}

const resourceNames: Readonly<Record<HostUtilization["resource"], string>> = {
  vcpu: "CPU",
  memoryGiB: "Memory",
  storageGB: "Disk",
  objectTB: "Object storage",
  hosts: "Anti-affinity",
  servers: "Nodes"
};

/** Formats a purchase's fullest resource with one server down, such as "Memory: 71%". Returns "" for a license. */
export function formatFullestResource(purchase: Purchase): string {
  const fullest = isHardwarePurchase(purchase) && purchase.fullest;
  if (!fullest) return "";
  const usage = fullest.capacity > 0 ? formatPercent(computeHostUtilization(fullest)) : "none left";
  return `${resourceNames[fullest.resource]}: ${usage}`;
}

/** Returns whether the user already has part of the purchases, so that tables show what is had, needed and ordered. */
export const hasOwnedPurchases = (purchases: readonly Purchase[]): boolean => purchases.some(({owned}) => owned > 0);

/** Formats the quantity after the order, such as "4 × 32 cores, 512 GiB RAM, 7.68 TB SSD" for servers or "128 cores" for a license. */
export function formatPurchaseQuantity(purchase: Purchase): string {
  const total = purchase.owned + purchase.quantity;
  const quantity = formatNumber(total);
  if (purchase.kind === "server") return `${quantity} × ${purchase.specification}`;
  return purchase.kind === "drives"
    ? `${formatCount(total, "sets")} of ${purchase.specification}`
    : `${quantity} ${purchase.unit}`;
}

function formatDiskSpace({rawTB, usableTB, requiredTB}: DiskSpace): string {
  // The BOM rounds its storage up, and the usable space must not appear to be less.
  const shownRequired = roundUpQuantity(requiredTB);
  const shownUsable = usableTB < requiredTB ? usableTB : Math.max(usableTB, shownRequired);
  const [raw, usable, required] = [rawTB, shownUsable, shownRequired].map((tb) =>
    formatNumber(Math.round(10 * tb) / 10)
  );
  return `Disk: ${raw} TB raw, ${usable} TB usable, ${required} TB required`;
}

/** Lists what a reader must know to reconcile a purchase with the BOM, as sentences without a final period. */
export function listPurchaseNotes(purchase: Purchase): string[] {
  const {kind, owned, approved, quantity, forGrowth, monthly, includedWith} = purchase;
  const {spares, disk}: Partial<HardwarePurchase> = isHardwarePurchase(purchase) ? purchase : {};
  const parts =
    forGrowth === quantity
      ? "For growth"
      : `${formatNumber(quantity - forGrowth)}${owned ? " more" : ""} required today, ${formatNumber(forGrowth)} for growth`;
  const [priced] = isHardwarePurchase(purchase) && quantity > 0 ? purchase.costLines : [];
  return [
    priced && describeEstimatedPrice(priced),
    spares && `Includes ${formatNumber(spares)} for N+${spares}`,
    disk && formatDiskSpace(disk),
    approved && `${formatNumber(approved)} approved, not yet delivered`,
    includedWith && `Included with ${includedWith}`,
    forGrowth > 0 && (monthly ? `${parts} (the cost is for today's quantity)` : parts),
    owned > 0 && monthly > 0 && "The monthly cost includes the licenses that you have",
    kind === "workload-license" && "Not part of the management plane's cost"
  ].flatMap((note) => note || []);
}
