// Runs the row functions of `headroom/workbook` in a web worker. The first message that it receives holds the tables.

import {
  listBomRows,
  listDesignRows,
  listForecastRows,
  listSweepRows,
  type RowSource
} from "../../lib/outputs/row-functions.js";
import {createPageRowSource, type PageTables} from "../workbook/row-source.js";

const rowFunctions = {bom: listBomRows, forecast: listForecastRows, designs: listDesignRows, sweep: listSweepRows};

export interface RowRequest {
  readonly name: keyof typeof rowFunctions;
  readonly args: readonly unknown[];
  readonly today: string;
  /** The text of the custom price books that the arguments name. */
  readonly customBooks: ReadonlyMap<string, string>;
}

export type RowResponse = {readonly rows: object[]} | {readonly problem: string};

let source: RowSource;
let request: RowRequest;

addEventListener("message", ({data, ports: [port]}: MessageEvent<PageTables | RowRequest>) => {
  if ("catalog" in data) {
    source = createPageRowSource(
      data,
      (name) => request.customBooks.get(name) ?? "",
      () => request.today
    );
    return;
  }

  request = data;
  try {
    port?.postMessage({rows: Reflect.apply(rowFunctions[data.name], undefined, [source, ...data.args])});
  } catch (error) {
    port?.postMessage({problem: error instanceof Error ? error.message : String(error)});
  }
});
