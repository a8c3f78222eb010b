// Counts the calls of model functions with conditional breakpoints, so that the model needs no instrumentation. V8's
// coverage counters would turn off optimization for all code.

import {Session} from "node:inspector/promises";
import {buildForecast} from "../../src/lib/analyses/growth/forecast.js";
import {resolveDesign} from "../../src/lib/model/fleet/resolve-design.js";
import {resolveFromCounts} from "../../src/lib/model/fleet/size-design.js";

/** Returns the number of designs that some work resolves. */
export const countDesigns = (work: () => unknown): Promise<number> =>
  countCalls([resolveDesign, resolveFromCounts], work);

/** Returns the number of forecasts that some work calculates. */
export const countForecasts = (work: () => unknown): Promise<number> => countCalls([buildForecast], work);

async function countCalls(functions: readonly {name: string}[], work: () => unknown): Promise<number> {
  const counter = {functions, calls: 0};
  Reflect.set(globalThis, "callCounter", counter);
  const session = new Session();
  session.connect();
  try {
    await session.post("Debugger.enable");
    for (const index of functions.keys()) {
      const {result} = await session.post("Runtime.evaluate", {expression: `callCounter.functions[${index}]`});
      const breakpoint = {objectId: result.objectId, condition: "void callCounter.calls++"};
      await session.post("Debugger.setBreakpointOnFunctionCall", breakpoint);
    }
    await work();
    if (!counter.calls) throw new Error(`No call of ${functions[0]?.name}() was counted.`);
    return counter.calls;
  } finally {
    session.disconnect();
    Reflect.deleteProperty(globalThis, "callCounter");
  }
}
