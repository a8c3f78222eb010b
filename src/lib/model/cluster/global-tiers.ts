// Builds the BOM lines of the enabled global tiers under calculated sizing, from the sizes that their definitions give.

import {
  createValueCitingScenarioField,
  type ModelValue,
  type Operand,
  toLowPlanHigh
} from "../../common/engine/value.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import type {
  GlobalTierSizingContext,
  ObjectStorageBucketSize,
  SharedServiceComponentSize
} from "../../inputs/tiers/definition.js";
import {
  type BomComponentRole,
  type GlobalBomTier,
  getBomComponentRoleDefinition,
  getGlobalTierSwitch
} from "../../inputs/tiers/registry.js";
import {createBomLineHardware, type TraceableBomLine} from "../base/bill.js";
import type {SizingContext} from "../base/context.js";
import {mapNodeGroupSizeFields, type NodeGroupSizeField, nodeGroupSizeFieldLabels} from "../base/guide.js";
import {getMinimumWorkerCountAndSize} from "../nodes/node-sizes.js";
import type {ManagementClusterPlacement} from "../placement/placement.js";
import {estimateComponentDiskWrites} from "./disk-writes.js";
import {
  assignObservabilityHubsToRegions,
  buildBomLineAtLocation,
  countObservabilityHubs,
  createSingleInstanceCount,
  hasOneManagementCluster,
  type SharedServiceSizingInput
} from "./shared-services.js";

/** Builds the BOM lines of each enabled service in `tiers`, such as Thanos, sized from the fleet's estimated load. */
export function buildSharedServiceBomLines(
  tiers: readonly GlobalBomTier[],
  {management, demand}: SharedServiceSizingInput,
  context: SizingContext
): TraceableBomLine[] {
  const isHierarchical = management.layout === "hierarchical";
  const hasSeveralManagementClusters = !hasOneManagementCluster(management);
  const tierContext: GlobalTierSizingContext = {
    scenario: context.scenario,
    managementClusters: management.clusters,
    input: context.input,
    rule: context.rule,
    constant: context.constant,
    isHierarchical,
    demand,
    getMinimumWorkers: () => getMinimumWorkerCountAndSize(context),
    countHubs: () =>
      isHierarchical && hasSeveralManagementClusters ? countObservabilityHubs(management, context) : undefined
  };

  return tiers.flatMap((tier) => {
    const {setting, decide} = getGlobalTierSwitch(tier);
    const isRequested = context.scenario[setting] === true;
    if (!decide({isRequested, isHierarchical, hasSeveralManagementClusters}).isOn) return [];

    return tier.storage === "object"
      ? buildBucketLine(tier.sizeBucket(tierContext), setting, context)
      : tier.sizeComponents(tierContext).flatMap((size) => buildComponentLines(size, management, context));
  });
}

function buildBucketLine(bucket: ObjectStorageBucketSize, setting: string, context: SizingContext): TraceableBomLine {
  const instances = createValueCitingScenarioField(setting, "One shared instance", "instances", 1);
  return {
    ...buildLine(bucket.role as BomComponentRole, {id: bucket.role, region: GLOBAL_REGION}, {}, instances),
    storageClass: "object",
    objectTB: toLowPlanHigh(bucket.objectTB),
    ...estimateDiskWrites(bucket, context)
  };
}

/**
 * Builds the BOM lines for one component of a shared service, such as Thanos Query. A component that runs in the
 * regional metrics hubs gets one line per hub. Any other component gets one line.
 */
function buildComponentLines(
  size: SharedServiceComponentSize,
  management: ManagementClusterPlacement,
  context: SizingContext
): TraceableBomLine[] {
  const role = size.role as BomComponentRole;
  const places =
    size.hubs === undefined
      ? [{id: role, region: GLOBAL_REGION}]
      : assignObservabilityHubsToRegions(management, size.hubs);
  return places.map((place) =>
    Object.assign(
      buildLine(role, place, size, countInstancesPerLine(role, size)),
      size.instances !== undefined && {instanceRange: toLowPlanHigh(size.instances)},
      estimateDiskWrites(size, context)
    )
  );
}

/**
 * Returns the number of instances on each of a component's BOM lines, or `undefined` if the component is a node pool.
 */
function countInstancesPerLine(
  role: BomComponentRole,
  {nodes, instances, hubs}: SharedServiceComponentSize
): Operand | undefined {
  if (nodes !== undefined) return undefined;
  const singleInstance = createValueCitingScenarioField("layout", "Single instance", "instances", 1);
  return instances ?? createSingleInstanceCount(getBomComponentRoleDefinition(role).name, singleInstance, hubs);
}

function buildLine(
  role: BomComponentRole,
  place: Pick<TraceableBomLine, "id" | "region">,
  size: Partial<Record<NodeGroupSizeField, Operand>>,
  instances: Operand | undefined
): TraceableBomLine {
  const {name: component, isControlPlane: hostsEtcd = false} = getBomComponentRoleDefinition(role);
  const sizes = mapNodeGroupSizeFields((column) => toLowPlanHigh(size[column] ?? describeUnusedDimension(column)));
  const row = {role, component, hostsEtcd, storageClass: "SSD", basis: "demand", source: "headroom"} as const;
  return buildBomLineAtLocation(place, instances, (count = sizes.nodes) => createBomLineHardware(row, sizes, count));
}

function describeUnusedDimension(column: NodeGroupSizeField): ModelValue {
  return createValueCitingScenarioField("layout", "None required", nodeGroupSizeFieldLabels[column].unit, 0);
}

function estimateDiskWrites(
  {role, writeLoad}: ObjectStorageBucketSize | SharedServiceComponentSize,
  context: SizingContext
) {
  return writeLoad === undefined ? undefined : estimateComponentDiskWrites(role, writeLoad, context);
}
