import type {QuotaLine} from "../plan/open-quotas.js";
import type {Limit} from "../sizing/limits.js";
import {type Columns, column} from "../text/columns.js";
import {formatPercent, formatShort} from "../text/format.js";

const at = (key: string) => (limit: Limit) => `limits.${limit.id}.${key}`;

/** The table of limits, for page, CSV and terminal. */
export const limitColumns: Columns<Limit> = {
  limit: column({short: "limit"}, ({id}) => id),
  label: column({title: "Limit"}, ({label}) => label),
  by: ({by}) => by,
  class: column({short: "type"}, (limit) => limit.class),
  of: column({short: "scope"}, ({of}) => of),
  demand: column({title: "Current", short: "current", path: at("demand"), write: formatShort}, ({demand}) => demand),
  capacity: column(
    {title: "Maximum", short: "maximum", path: at("capacity"), write: formatShort},
    (one) => one.capacity
  ),
  unit: column({title: "Unit", short: "unit"}, ({unit}) => unit),
  used: column(
    {title: "Utilization", short: "utilization", path: at("utilisation"), write: formatPercent},
    (one) => one.utilisation
  ),
  used_without_flags: column(
    {title: "Utilization with default flags", path: at("withoutFlags.utilisation"), write: formatPercent},
    ({withoutFlags}) => withoutFlags?.utilisation
  ),
  low_to_high: column({short: "range"}, ({low, high}) =>
    low === high ? "" : `${formatPercent(low)} to ${formatPercent(high)}`
  ),
  status: column({short: "status"}, ({status}) => status),
  needs: column({title: "Management clusters required", short: "mgmt clusters", path: at("needs")}, ({needs}) => needs)
};

const ofQuota = (key: string) => (line: QuotaLine) =>
  `${line.status === "unchecked" ? "uncheckedQuotas" : "quotas"}.${line.id}.${key}`;

/** The table of quotas, for page, CSV and terminal. */
export const quotaColumns: Columns<QuotaLine> = {
  quota: column({short: "quota"}, ({id}) => id),
  label: column({title: "Quota"}, ({label}) => label),
  region: column({short: "region"}, ({region}) => region),
  needed: column(
    {title: "Required", short: "required", path: ofQuota("demand"), write: formatShort},
    (one) => one.demand
  ),
  given: column(
    {title: "Allowed", short: "allowed", path: ofQuota("capacity"), write: formatShort},
    (one) => one.capacity
  ),
  given_by: ({capacity, isEntered}) => (isEntered ? "you" : capacity && "default"),
  unit: column({short: "unit"}, ({noun}) => noun),
  status: column({short: "status"}, ({status}) => status),
  to_do: column({title: "Action", short: "action"}, ({toDo}) => toDo)
};
