import type {ComponentRow, PlatformRow} from "../catalog/platform-schemas.js";
import type {Catalog} from "../catalog/tables.js";
import type {Level} from "../engine/estimates.js";
import {estimateOf, numberOf} from "../engine/value.js";
import type {Notice} from "../model/bill.js";
import {ruleRow} from "../model/catalog-lookup.js";
import {createNotice} from "../model/messages.js";
import type {SizingContext} from "../sizing/base/context.js";
import type {SizedManagementCluster} from "../sizing/cluster/size-cluster.js";
import {type Component, objectsOn, requestRange, resolvePlatform} from "../sizing/demand/platform.js";
import {restoresItself} from "../sizing/placement/recovery-time.js";
import {formatQuantity, formatShort} from "../text/format.js";

/** Where the largest management cluster is beyond what is known of the platform, or of one of its components. */
export function platformNotices(sized: readonly SizedManagementCluster[], context: SizingContext): Notice[] {
  const {catalog} = context;
  const {row, components} = resolvePlatform(context);
  const most = (key: "clusters" | "machines") => Math.max(...sized.map(({part}) => numberOf(part[key])));
  const [clusters, machines] = [most("clusters"), most("machines")];
  const last = <R extends {platform: string}>(rows: readonly R[]) => rows.findLast(({platform}) => platform === row.id);
  const size = row.sizedBy === "sizes" ? last(catalog.makerSizes) : undefined;
  const use = row.sizedBy === "use" ? last(catalog.platformUse) : undefined;
  const isSilent = row.sizedBy === "requests" && row.vcpu !== null; // a size that does not say how it grows
  const {label: platform, source} = row;
  const found = [
    size &&
      (clusters > size.clustersTo || machines > size.machinesTo) &&
      createNotice(
        catalog,
        "platform-extrapolated/sizes",
        {platform, knownClusters: size.clustersTo, knownMachines: size.machinesTo, clusters, machines},
        {source: size.source}
      ),
    nextSize(row, clusters, machines, catalog),
    use && beyondUse({label: platform, source: use.source}, use.clusters, "clusters", clusters, catalog),
    isSilent &&
      clusters > ruleRow(catalog, "platform-growth-unknown").value &&
      createNotice(catalog, "platform-growth-unknown", {platform, clusters}, {source}),
    restoresItself(context) && createNotice(catalog, "restore-stalls", {platform}),
    ...components.map((one) => one.row.warnsFromGiB !== null && mayTakeMore(one, one.row.warnsFromGiB, sized, catalog)),
    ...components.map(({row}) => {
      const there = row.measuredUnit === "objects" ? Math.round(numberOf(objectsOn(row, clusters, context))) : clusters;
      return beyondUse(row, row.measuredTo ?? Infinity, row.measuredUnit ?? "", there, catalog);
    })
  ];
  return found.flatMap((each) => each || []);
}

/** Where a fleet that grows needs markedly more at once, as its maker publishes sizes and nothing between them. */
function nextSize({id, label: platform}: PlatformRow, clusters: number, machines: number, catalog: Catalog) {
  const sizes = catalog.makerSizes.filter((size) => size.platform === id);
  const at = sizes.findIndex((size) => clusters <= size.clustersTo && machines <= size.machinesTo);
  const [size, next] = [sizes[at], sizes[at + 1]];
  if (!size || !next) return undefined;
  const {clustersTo, machinesTo, vcpu, memoryGiB} = size;
  const larger = {nodes: next.nodes, nextVcpu: next.vcpu, nextGiB: next.memoryGiB};
  const numbers = {platform, clustersTo, machinesTo, vcpu, memoryGiB, ...larger};
  return createNotice(catalog, "platform-next-size", numbers, {source: next.source});
}

/** The bill buys the likely memory: a part can take much more in the management cluster where it takes most. */
function mayTakeMore(one: Component, fromGiB: number, sized: readonly SizedManagementCluster[], catalog: Catalog) {
  const ranges = sized.map(({demand, context}) => estimateOf(requestRange(one, demand(), context).memoryGiB));
  const most = (level: Level) => Math.max(...ranges.map((range) => numberOf(range[level])));
  const fillings = {likely: formatShort(most("likely")), high: formatShort(most("high"))};
  return most("high") - most("likely") > fromGiB && createNotice(catalog, `part-memory/${one.row.id}`, fillings);
}

type Measured = Pick<ComponentRow, "label" | "source">;

function beyondUse({label: name, source}: Measured, to: number, unit: string, there: number, catalog: Catalog) {
  return (
    there > to &&
    createNotice(catalog, "platform-extrapolated/use", {name, known: formatQuantity(to, unit), there}, {source})
  );
}
