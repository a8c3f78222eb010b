// Defines the columns of the limit and quota tables.

import type {QuotaLine} from "../plan/open-quotas.js";
import type {Limit} from "../sizing/base/limits.js";
import {type Columns, column} from "../text/columns.js";
import {formatPercent, formatShort} from "../text/format.js";

const limitPath = (key: string) => (limit: Limit) => `limits.${limit.id}.${key}`;

/** The limits table has these columns on the page and in the CSV file. Columns without a title are only in the CSV. */
export const limitColumns: Columns<Limit> = {
  limit: ({id}) => id,
  label: column({title: "Limit"}, ({label}) => label),
  by: ({by}) => by,
  class: (limit) => limit.class,
  of: ({of}) => of,
  demand: column({title: "Current", path: limitPath("demand"), write: formatShort}, ({demand}) => demand),
  capacity: column({title: "Maximum", path: limitPath("capacity"), write: formatShort}, (limit) => limit.capacity),
  unit: column({title: "Unit"}, ({unit}) => unit),
  used: column(
    {title: "Utilization", path: limitPath("utilisation"), write: formatPercent},
    (limit) => limit.utilisation
  ),
  used_without_flags: column(
    {
      title: "Utilization with default controller flags",
      path: limitPath("withoutFlags.utilisation"),
      write: formatPercent
    },
    ({withoutFlags}) => withoutFlags?.utilisation
  ),
  low_to_high: ({low, high}) => (low === high ? "" : `${formatPercent(low)} to ${formatPercent(high)}`),
  status: ({status}) => status,
  needs: column({title: "Management clusters required", path: limitPath("needs")}, ({needs}) => needs)
};

const quotaPath = (key: string) => (line: QuotaLine) =>
  `${line.status === "unchecked" ? "uncheckedQuotas" : "quotas"}.${line.id}.${key}`;

/** The quota table has these columns on the page and in the CSV file. Columns without a title are only in the CSV. */
export const quotaColumns: Columns<QuotaLine> = {
  quota: ({id}) => id,
  label: column({title: "Quota"}, ({label}) => label),
  region: ({region}) => region,
  needed: column({title: "Required", path: quotaPath("demand"), write: formatShort}, (quota) => quota.demand),
  given: column({title: "Allowed", path: quotaPath("capacity"), write: formatShort}, (quota) => quota.capacity),
  given_by: ({capacity, isEntered}) => (isEntered ? "you" : capacity && "default"),
  unit: ({noun}) => noun,
  status: ({status}) => status,
  to_do: column({title: "Action"}, ({toDo}) => toDo)
};
