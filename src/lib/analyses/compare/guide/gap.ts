// Says when the NKP scaling guide would give an NKP plan far more hardware or more management clusters, and why.

import {memoize} from "../../../common/engine/memoize.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {resolvePlatformId} from "../../../model/demand/platform.js";
import type {BomPlan} from "../../../model/plan/bom-plan.js";
import {countLargestShare} from "../../failure/resilience.js";
import {planGuideDesigns} from "./designs.js";
import {findEditionExcess} from "./edition.js";

/** An approver who knows the guide would ask about a gap of more than this factor. */
const MAX_RATIO = 2;

/** Compares today's fleet on both sides, because the guide's tiers already leave room. Returns "" if the gap is small. */
export const describeGuideGap = memoize(({inputs}: BomPlan, catalog: Catalog): string => {
  if (inputs.basis !== "demand" || !resolvePlatformId(inputs).startsWith("nkp")) return "";

  const {guide, calculated} = planGuideDesigns(inputs, catalog);
  if (guide.totals.vcpu <= MAX_RATIO * calculated.totals.vcpu) return "";

  const hasMoreClusters = guide.plan.management.clusters > calculated.plan.management.clusters;
  return formatMessage(catalog, "memo-guide", {
    guideVcpu: guide.totals.vcpu,
    vcpu: calculated.totals.vcpu,
    count: hasMoreClusters && guide.plan.management.clusters,
    guideShare: countLargestShare(guide.plan),
    share: countLargestShare(calculated.plan)
  });
});

/** Lists what an approver who knows the guide would object to. It can be "". */
export function describeGuideObjections(bomPlan: BomPlan, catalog: Catalog): string {
  const gap = describeGuideGap(bomPlan, catalog);
  const limit = findEditionExcess(bomPlan.ordered, catalog)?.text ?? "";
  return `${gap} ${limit}`.trim();
}
