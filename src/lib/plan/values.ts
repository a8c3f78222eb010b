import type {CostValues} from "../cost/cost.js";
import type {BoughtValues} from "../cost/purchase-summary.js";
import type {Evaluated} from "../engine/value.js";
import type {Notice} from "../model/bill.js";
import type {LadderRung} from "../sizing/base/guide.js";
import type {QuotaValues, UncheckedQuotaValues} from "../sizing/fleet/quotas.js";
import type {FiguresValues} from "../sizing/fleet/size-fleet.js";

/** The schema of its JSON is headroom.plan/2. */
export interface PlanValues extends FiguresValues {
  /** S000's figures, never averaged with the bill: for the fleet as one, and for the largest management cluster. */
  readonly ladder: {
    readonly fleet: LadderRung;
    readonly largest: LadderRung;
    readonly largestManagementCluster: string;
  };
  /** What the fleet takes of the quotas of its provider; the one that ends first stands first. */
  readonly quotas: readonly QuotaValues[];
  /** Quotas of the provider of which nobody can say that they are enough. */
  readonly uncheckedQuotas: readonly UncheckedQuotaValues[];
  /** Where the catalogue holds the price book that the scenario names. */
  readonly cost?: CostValues;
  readonly bought?: BoughtValues;
  readonly notices: readonly Notice[];
}

export type Plan = Evaluated<PlanValues>;
