// Reports when one metric of the whole fleet has more series than Thanos Query is sized to read.

import {evaluateAsNumbers} from "../common/engine/value.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {Notice} from "../model/base/bill.js";
import {createSizingContext} from "../model/base/context.js";
import type {TraceablePlan} from "../model/plan/values.js";
import {createNotice} from "./notice.js";

export function checkQuerySize(
  {scenario, bill}: Pick<TraceablePlan, "scenario" | "bill">,
  catalog: Catalog
): Notice | undefined {
  if (!bill.some(({role, basis}) => role === "thanos-query" && basis === "demand")) return undefined;

  const {constant, rule} = evaluateAsNumbers(() => createSizingContext(scenario, catalog));
  const {pods, containers, replicas, max} = evaluateAsNumbers(() => ({
    pods: constant("pods-per-node").likely,
    containers: constant("containers-per-pod").likely,
    replicas: rule("prometheus-replicas"),
    max: rule("thanos-max-query-series")
  }));
  const series = scenario.machines * pods * containers * replicas;
  return series > max ? createNotice(catalog, "query-size", {series: Number(series.toPrecision(2)), max}) : undefined;
}
