import type {QuotaLine} from "../plan/open-quotas.js";
import type {Limit} from "../sizing/base/limits.js";
import {type Columns, column} from "../text/columns.js";
import {formatPercent, formatShort} from "../text/format.js";

const at = (key: string) => (limit: Limit) => `limits.${limit.id}.${key}`;

/** The table of limits, for page, CSV and terminal. */
export const limitColumns: Columns<Limit> = {
  limit: ({id}) => id,
  label: column({title: "Limit"}, ({label}) => label),
  by: ({by}) => by,
  class: (limit) => limit.class,
  of: ({of}) => of,
  demand: column({title: "Current", path: at("demand"), write: formatShort}, ({demand}) => demand),
  capacity: column({title: "Maximum", path: at("capacity"), write: formatShort}, (one) => one.capacity),
  unit: column({title: "Unit"}, ({unit}) => unit),
  used: column({title: "Utilization", path: at("utilisation"), write: formatPercent}, (one) => one.utilisation),
  used_without_flags: column(
    {title: "Utilization with default controller flags", path: at("withoutFlags.utilisation"), write: formatPercent},
    ({withoutFlags}) => withoutFlags?.utilisation
  ),
  low_to_high: ({low, high}) => (low === high ? "" : `${formatPercent(low)} to ${formatPercent(high)}`),
  status: ({status}) => status,
  needs: column({title: "Management clusters required", path: at("needs")}, ({needs}) => needs)
};

const ofQuota = (key: string) => (line: QuotaLine) =>
  `${line.status === "unchecked" ? "uncheckedQuotas" : "quotas"}.${line.id}.${key}`;

/** The table of quotas, for page, CSV and terminal. */
export const quotaColumns: Columns<QuotaLine> = {
  quota: ({id}) => id,
  label: column({title: "Quota"}, ({label}) => label),
  region: ({region}) => region,
  needed: column({title: "Required", path: ofQuota("demand"), write: formatShort}, (one) => one.demand),
  given: column({title: "Allowed", path: ofQuota("capacity"), write: formatShort}, (one) => one.capacity),
  given_by: ({capacity, isEntered}) => (isEntered ? "you" : capacity && "default"),
  unit: ({noun}) => noun,
  status: ({status}) => status,
  to_do: column({title: "Action"}, ({toDo}) => toDo)
};
