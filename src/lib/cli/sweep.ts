import {configRule} from "../catalog/flags.js";
import type {PriceBook, PriceBookId} from "../catalog/price-books.js";
import type {Catalog, ConfigTables} from "../catalog/tables.js";
import {objectsOf, toYaml} from "../config/yaml.js";
import {flagOf, type ScenarioInput} from "../scenario/fields.js";
import {fieldText} from "../scenario/link.js";
import {bookOfScenario} from "../scenario/scenario.js";
import {type Grid, gridOf} from "../sweep/grid.js";
import {fixedFields, type SweepFormat} from "../sweep/rows.js";
import {formatCount} from "../text/format.js";
import type {JobArguments, SweepArguments} from "./command-arguments.js";
import type {Files, Result} from "./files.js";

/** @throws Error with one line that names the flag and what it takes */
export async function sweep(
  command: SweepArguments,
  fixed: ScenarioInput,
  catalog: Catalog,
  io: Pick<Files, "book" | "tables" | "lines">
): Promise<Result> {
  const {axes, job, format, shard, out, force, parquet} = command;
  const grid = gridOf(axes, fixed);
  if (job) return {output: jobText(sweepJob({grid, format, ...job}, io.tables()), command), over: ""};
  const {lines, rows, errors} = io.lines({grid, shard, catalog, books: await booksOf(grid, io)}, format);
  const notes = () => [...fewerPoints(command), ...withoutPlan(errors())];
  const failed = () => rows() > 0 && errors() === rows();
  return {
    output: "",
    over: "",
    stream: {lines, notes, failed, ...(out !== undefined && {out: {file: out, force, parquet}})}
  };
}

/** The price books of a grid, which follow the providers where none is named. */
async function booksOf({axes, fixed}: Grid, {book}: Pick<Files, "book">): Promise<Map<PriceBookId, PriceBook>> {
  const valuesOf = <K extends "priceBook" | "provider">(key: K) =>
    axes.find((axis) => axis.key === key)?.points.map(({value}) => value as ScenarioInput[K]) ?? [fixed[key]];
  const ids = valuesOf("provider").flatMap((provider) =>
    valuesOf("priceBook").map((priceBook) =>
      bookOfScenario({...(provider && {provider}), ...(priceBook && {priceBook})})
    )
  );
  return new Map(await Promise.all([...new Set(ids)].map(async (id) => [id, await book(id)] as const)));
}

function jobText(manifest: object, {format, job}: SweepArguments): string {
  return `# Each pod writes one part to the volume claim ${job?.claim}, which has to be there and to hold no
# parts of another sweep. Once all are complete, this makes of them what one run gives, in the folder of the volume:
#   ${joinCommand(format)}
# backoffLimitPerIndex needs Kubernetes v1.29 or newer.
${toYaml(manifest)}`;
}

function fewerPoints({axes}: SweepArguments): string[] {
  return axes
    .filter(({points, asked}) => points.length < asked)
    .map(({flag, text, points, asked}) => `--${flag} ${text} has ${points.length} different values of ${asked}`);
}

function withoutPlan(errors: number): string[] {
  return errors ? [`${formatCount(errors, "rows")} without a plan: see the column error`] : [];
}

interface JobInput extends JobArguments {
  readonly grid: Grid;
  readonly format: SweepFormat;
}

/** An Indexed Job of which each pod writes one shard to a volume claim. */
export function sweepJob({grid, ...job}: JobInput, tables: ConfigTables): object {
  const [retries, cpu, memory] = ["retries", "cpu", "memory"].map((name) => configRule({tables}, `sweep-${name}`));
  const args = [...sweepFlagsOf(grid), `--format=${job.format}`].map(escaped);
  const digits = String(job.shards).length;
  return objectsOf(tables, "sweep-job", {...job, retries, cpu, memory, args, digits})[0] ?? {};
}

/** The command line of a whole sweep, in flags alone: nothing of it is read from a file. */
export function sweepFlagsOf(grid: Grid): string[] {
  const axes = grid.axes.map(({flag, text}) => `--${flag}=${text}`);
  const fixed = fixedFields(grid).map((key) => `--${flagOf(key)}=${fieldText(key, grid.fixed)}`);
  return [...axes, ...fixed];
}

/** How the parts become what one run gives; the shell sorts their names, which have leading zeros. */
export function joinCommand(format: SweepFormat): string {
  return `cat part-*.${format} > sweep.${format}`;
}

/** Kubernetes puts values in the place of $(NAME) and makes one dollar sign of two. */
function escaped(text: string): string {
  return text.replaceAll("$", "$$$$");
}
