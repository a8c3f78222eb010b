// States the workload clusters' license cost next to the management plane's cost, which excludes it.

import {type Currency, formatUsdInCurrency} from "../common/text/currency.js";
import type {Plan} from "../model/plan/plan.js";

/** Returns a note such as "Excludes $5,000/month in workload cluster licenses", or `undefined` if they cost nothing. */
export function describeWorkloadLicenses({cost}: Pick<Plan, "cost">, currency: Currency): string | undefined {
  const usd = cost?.workloadLicenses?.month.plan;
  return usd ? `Excludes ${formatUsdInCurrency(usd, currency)}/month in workload cluster licenses` : undefined;
}
