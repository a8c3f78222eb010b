// Validates generated kube-state-metrics configuration.

import {z} from "zod";

/*
 * npm has no schema, so this one is transcribed from kube-state-metrics v2.13.0, pkg/customresourcestate/config.go and
 * config_metrics_types.go. The fields are the same in v2.20.0. An Info metric must have labels, because
 * registry_factory.go does not expose it otherwise.
 */

const text = z.string().min(1);
const path = z.array(text).min(1);
const labels = {
  commonLabels: z.record(z.string(), z.string()).optional(),
  labelsFromPath: z.record(z.string(), path).optional()
};
const ofValue = {labelsFromPath: z.record(z.string(), path).optional(), path: path.optional()};
const valueFrom = path.optional();
const each = z.discriminatedUnion("type", [
  z.strictObject({
    type: z.literal("Info"),
    info: z.strictObject({...ofValue, labelsFromPath: z.record(z.string(), path), labelFromKey: text.optional()})
  }),
  z.strictObject({
    type: z.literal("Gauge"),
    gauge: z.strictObject({...ofValue, valueFrom, labelFromKey: text.optional(), nilIsZero: z.boolean().optional()})
  }),
  z.strictObject({
    type: z.literal("StateSet"),
    stateSet: z.strictObject({...ofValue, valueFrom, labelName: text, list: z.array(text).min(2)})
  })
]);
const metric = z.strictObject({name: text, help: text, each, ...labels, errorLogV: z.int().optional()});
const stateMetrics = z.strictObject({
  kind: z.literal("CustomResourceStateMetrics"),
  spec: z.strictObject({
    resources: z.array(
      z.strictObject({
        groupVersionKind: z.strictObject({group: text, version: text, kind: text}),
        resourcePlural: text.optional(),
        metricNamePrefix: text.optional(),
        metrics: z.array(metric).min(1),
        errorLogV: z.int().optional(),
        ...labels
      })
    )
  })
});

/** Returns a custom resource configuration's validation error, or undefined if it is valid. */
export function stateMetricsProblem(document: unknown): string | undefined {
  const {error} = stateMetrics.safeParse(document);
  return error && z.prettifyError(error);
}
