import {configRule} from "../catalog/flags.js";
import type {PriceBook, PriceBookId} from "../catalog/price-books.js";
import type {ConfigTables} from "../catalog/tables.js";
import {objectsOf, toYaml} from "../operations/config/yaml.js";
import {flagOf, type ScenarioInput} from "../scenario/fields.js";
import {fieldText} from "../scenario/link.js";
import {bookOfScenario} from "../scenario/scenario.js";
import {type Grid, gridOf, gridSize} from "../sweep/grid.js";
import {fixedFields, type SweepFormat, whole} from "../sweep/rows.js";
import {formatCount} from "../text/format.js";
import {readNumber} from "../text/numbers.js";
import {throwInvalidValue, valueOrThrow, withErrorPrefix} from "../text/parse.js";
import type {Command} from "./arguments.js";
import type {Answer} from "./files.js";
import {type Call, savedScenario} from "./inputs.js";

export async function sweep(call: Call): Promise<Answer> {
  const {command, catalog, files} = call;
  const {axes, job, shard = whole, input} = command;
  const format = command.format === "ndjson" ? "ndjson" : "csv";
  const fixed = {...(await savedScenario(call)), ...input};
  await call.rejectUnknownPrice(job === undefined ? input : fixed); // pods get the prices of the file as flags too
  const grid = gridOf(axes, fixed);
  if (job !== undefined) return {output: jobText({grid, format, ...jobOf(command)}, files.tables())};
  const {lines, rows, errors} = files.lines({grid, shard, catalog, books: await booksOf(grid, call)}, format);
  const notes = () => [
    ...axes
      .filter(({points, asked}) => points.length < asked)
      .map(
        ({flag, text, points, asked}) =>
          `--${flag} ${text} has only ${formatCount(points.length, "distinct values")} out of the ${asked} requested`
      ),
    ...(errors() ? [`${formatCount(errors(), "rows")} could not be planned. See the "error" column.`] : [])
  ];
  return {stream: {lines, notes, failed: () => rows() > 0 && errors() === rows(), to: command}};
}

/** The price books of a grid, which follow the providers where none is named. */
async function booksOf({axes, fixed}: Grid, {book}: Call): Promise<Map<PriceBookId, PriceBook>> {
  const valuesOf = <K extends "priceBook" | "provider">(key: K) =>
    axes.find((axis) => axis.key === key)?.points.map(({value}) => value as ScenarioInput[K]) ?? [fixed[key]];
  const ids = valuesOf("provider").flatMap((provider) =>
    valuesOf("priceBook").map((priceBook) =>
      bookOfScenario({...(provider && {provider}), ...(priceBook && {priceBook})})
    )
  );
  return new Map(await Promise.all([...new Set(ids)].map(async (id) => [id, await book(id)] as const)));
}

/** An Indexed Job with backoffLimitPerIndex has at most so many pods, unless it limits failed ones as well. */
const MOST_COMPLETIONS = 100_000;
const SUBDOMAIN = /^(?=.{1,253}$)[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

function jobOf({axes, job = "", parallelism = job, image, claim = "headroom-sweep"}: Command) {
  const count = (flag: string, text: string, bound: string, max: number) => {
    const takes = `must be a whole number from 1 to ${max} (${bound})`;
    return withErrorPrefix(flag, () =>
      valueOrThrow(readNumber(text, {whole: true, min: 1, max, written: "program", takes}))
    );
  };
  const shards = count("--job", job, "at most one shard per scenario", Math.min(MOST_COMPLETIONS, gridSize({axes})));
  const pods = count("--parallelism", parallelism, "at most one pod per shard", shards);
  if (!image || /\s/.test(image))
    throw new Error(
      `--image must be a container image that contains Headroom, such as registry.example.com/headroom:0.2.0, got ${JSON.stringify(image) ?? "none"}`
    );
  if (SUBDOMAIN.test(claim)) return {shards, parallelism: pods, image, claim};
  return throwInvalidValue(
    "--claim must be a Kubernetes name of up to 253 lowercase letters, digits, hyphens and dots",
    claim
  );
}

type JobInput = ReturnType<typeof jobOf> & {readonly grid: Grid; readonly format: SweepFormat};

/** The shell sorts the names of the parts, which have leading zeros. */
function jobText(job: JobInput, tables: ConfigTables): string {
  return `# Each pod writes one shard to the PersistentVolumeClaim ${job.claim}.
# The claim must already exist and must not contain shards from another sweep.
# When the Job completes, combine the shards by running this command in the volume's directory:
#   cat part-*.${job.format} > sweep.${job.format}
# backoffLimitPerIndex requires Kubernetes v1.29 or later.
${toYaml(sweepJob(job, tables))}`;
}

export function sweepJob({grid, ...job}: JobInput, tables: ConfigTables): object {
  const [retries, cpu, memory] = ["retries", "cpu", "memory"].map((name) => configRule({tables}, `sweep-${name}`));
  // Kubernetes puts values in the place of $(NAME) and makes one dollar sign of two
  const args = [...sweepFlagsOf(grid), `--format=${job.format}`].map((flag) => flag.replaceAll("$", "$$$$"));
  const digits = String(job.shards).length;
  return objectsOf(tables, "sweep-job", {...job, retries, cpu, memory, args, digits})[0] ?? {};
}

/** The command line of a whole sweep, in flags alone: nothing of it is read from a file. */
export function sweepFlagsOf(grid: Grid): string[] {
  const axes = grid.axes.map(({flag, text}) => `--${flag}=${text}`);
  const fixed = fixedFields(grid).map((key) => `--${flagOf(key)}=${fieldText(key, grid.fixed)}`);
  return [...axes, ...fixed];
}
