// Defines the columns of the limit and quota tables.

import {type ColumnDefinitions, defineColumn} from "../common/text/columns.js";
import {formatPercent, formatToAboutThreeDigits} from "../common/text/format.js";
import type {EvaluatedCapacityLimit} from "../model/base/limits.js";
import type {QuotaTableRow} from "../notices/open-quotas.js";

const limitPath = (key: string) => (limit: EvaluatedCapacityLimit) => `limits.${limit.id}.${key}`;

/** The columns of the capacity limits table. Columns without a title appear only in the CSV file, not on the page. */
export const limitTableColumns: ColumnDefinitions<EvaluatedCapacityLimit> = {
  limit: ({id}) => id,
  label: defineColumn({title: "Limit"}, ({label}) => label),
  by: ({by}) => by,
  class: (limit) => limit.class,
  of: ({of}) => of,
  demand: defineColumn(
    {title: "Load", path: limitPath("demand"), write: formatToAboutThreeDigits},
    ({demand}) => demand
  ),
  capacity: defineColumn(
    {title: "Maximum", path: limitPath("capacity"), write: formatToAboutThreeDigits},
    (limit) => limit.capacity
  ),
  unit: defineColumn({title: "Unit"}, ({unit}) => unit),
  used: defineColumn(
    {title: "Utilization", path: limitPath("utilisation"), write: formatPercent},
    (limit) => limit.utilisation
  ),
  used_without_flags: defineColumn(
    {
      title: "Utilization with default controller flags",
      path: limitPath("withoutFlags.utilisation"),
      write: formatPercent
    },
    ({withoutFlags}) => withoutFlags?.utilisation
  ),
  low_to_high: ({low, high}) => (low === high ? "" : `${formatPercent(low)} to ${formatPercent(high)}`),
  status: ({status}) => status,
  needs: defineColumn({title: "Management clusters required", path: limitPath("needs")}, ({needs}) => needs)
};

const quotaPath = (key: string) => (line: QuotaTableRow) =>
  `${line.status === "unchecked" ? "uncheckedQuotas" : "quotas"}.${line.id}.${key}`;

/** The columns of the provider quota table. Columns without a title appear only in the CSV file, not on the page. */
export const quotaTableColumns: ColumnDefinitions<QuotaTableRow> = {
  quota: ({id}) => id,
  label: defineColumn({title: "Quota"}, ({label}) => label),
  region: ({region}) => region,
  needed: defineColumn(
    {title: "Required", path: quotaPath("demand"), write: formatToAboutThreeDigits},
    (quota) => quota.demand
  ),
  given: defineColumn(
    {title: "Allowed", path: quotaPath("capacity"), write: formatToAboutThreeDigits},
    (quota) => quota.capacity
  ),
  given_by: ({capacity, isEntered}) => (isEntered ? "you" : capacity && "default"),
  unit: ({noun}) => noun,
  status: ({status}) => status,
  to_do: defineColumn({title: "Action"}, ({action}) => action)
};
