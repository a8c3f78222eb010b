// Defines an example tier, a bucket for the workload clusters' logs. add-tier.test.ts adds it to a copy of the model.

import {figure} from "../../../../src/lib/common/engine/value.js";
import type {ObjectStorageTierDefinition} from "../../../../src/lib/inputs/tiers/definition.js";
import type {BucketFormulas} from "../../../../src/lib/model/demand/global-tier-types.js";

export const logStorageTier = {
  id: "log-storage",
  name: "Log storage",
  color: "#7a5c3e",
  scope: "global",
  storage: "object",
  isInGuide: false,
  roles: {"log-storage": {name: "Log bucket"}},
  settings: {
    logStorage: {
      type: "switch",
      group: "Metrics",
      label: "Log storage",
      default: false,
      help: "Store the logs of the workload clusters in the management plane."
    }
  },
  switch: {
    kind: "setting",
    setting: "logStorage",
    decide: ({isRequested}) => ({isOn: isRequested, reason: isRequested ? "logs" : "logs-off"})
  }
} as const satisfies ObjectStorageTierDefinition<"log-storage">;

export const logStorageFormulas: BucketFormulas<"log-storage"> = {
  sizeBucket: ({input, rule}) => ({
    role: "log-storage",
    objectTB: figure("Log storage", "TB")`
      {clusters}${input("clusters")} × {GB per day}${rule("log-gb-per-day")} × {days}${rule("log-days")} / 1000`
  }),
  estimateRequests: ({input, rule}) => ({
    reads: figure("Log reads per month", "thousand requests")`${input("clusters")} × ${rule("log-reads")}`,
    writes: figure("Log writes per month", "thousand requests")`${input("clusters")} × ${rule("log-writes")}`
  })
};
