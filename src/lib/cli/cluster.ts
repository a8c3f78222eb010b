import type {Catalog} from "../catalog/tables.js";
import {isGrowing} from "../growth/fleet.js";
import {formatMessage} from "../model/messages.js";
import {describeAssumptions} from "../operations/health-check/assumptions.js";
import {scenarioOf} from "../operations/health-check/cluster.js";
import {type Look, readLooks, seriesOf} from "../operations/health-check/looks.js";
import {fasterWords, outgrowing, pacedGrowth, paceOf} from "../operations/pace.js";
import {fieldKeys, fields, type ScenarioInput} from "../scenario/fields.js";
import {isOfMode} from "../scenario/growth-fields.js";
import {fieldText} from "../scenario/link.js";
import {completeScenario} from "../scenario/scenario.js";
import {formatList} from "../text/format.js";
import {errorMessage} from "../text/parse.js";
import type {Command} from "./arguments.js";
import type {Files} from "./files.js";

interface Call {
  readonly command: Command;
  readonly catalog: Catalog;
  readonly files: Files;
  readonly withFlags: (saved: ScenarioInput) => ScenarioInput;
}

/**
 * The looks in files and folders, the oldest first. What else lies in a folder is left out, which one line says.
 *
 * @throws Error with one line that names the file and what is wrong with it
 */
export function looksIn(paths: readonly string[], files: Files): Look[] {
  const texts = files.verify();
  const given = paths.flatMap((path) => {
    const inFolder = files.filesIn(path);
    const refused: {file: string; problem: string}[] = [];
    const looks = (inFolder ?? [path]).flatMap((name) => {
      try {
        return readLooks({name, text: files.read(name)});
      } catch (error) {
        refused.push({file: name, problem: errorMessage(error)});
        return [];
      }
    });
    const [first, ...others] = refused;
    if (!looks.length)
      throw new Error(`--cluster ${path}: ${inFolder ? formatMessage(texts, "looks/none", first) : first?.problem}`);
    if (first)
      files.say(
        `--cluster: ${formatMessage(texts, "looks/foreign", {...first, others: others.map(({file}) => file)})}`
      );
    return looks;
  });
  const {looks, notes, mixed} = seriesOf(given, texts);
  if (mixed) throw new Error(`--cluster: ${formatMessage(texts, "looks/apart", {mixed})}`);
  for (const note of notes) files.say(`--cluster: ${note}`);
  return looks;
}

/**
 * The scenario that a running cluster is, below what a file and the flags say; where that differs, it is said. It grows as it
 * did, unless one of them says how.
 */
export function runningScenario(looks: readonly Look[], saved: ScenarioInput, call: Call): ScenarioInput {
  const {command, catalog, files} = call;
  const [own, typed, tables] = [looks.at(-1) as Look, command.input, files.verify()];
  const tell = (sentence: string) => files.say(`--cluster ${own.file}: ${sentence}`);
  const found = scenarioOf(own, tables.queries, catalog);
  for (const key of fieldKeys) {
    const [is, planned] = [found, typed].map((input) => (input[key] === undefined ? "" : fieldText(key, input)));
    if (is && planned && is !== planned) tell(`${fields[key].label}: ${is} in the snapshot, ${planned} in this plan`);
  }
  if (own.unread.length) tell(`these sections could not be collected: ${formatList(own.unread)}`);
  const {clusters, machines} = found;
  if (!clusters && !typed.clusters)
    tell("no workload clusters found. Set the number to plan for, such as --clusters 60.");
  const followed = typed.clusters && clusters && machines && Math.round((machines / clusters) * typed.clusters);
  const input = call.withFlags({...found, ...(followed && {machines: followed}), ...saved});
  if (command.name !== "verify")
    // verify puts the assumptions in its report
    for (const sentence of describeAssumptions(input, completeScenario(input, catalog), tables, own)) tell(sentence);
  const pace = paceOf(looks, tables);
  for (const trend of command.name === "verify" ? [] : outgrowing(pace))
    files.say(`--cluster: ${formatMessage(tables, "faster/unplanned", {what: fasterWords(trend, tables)})}`);
  if (isGrowing(input) || Object.keys(typed).some(isOfMode)) return input;
  const paced = pacedGrowth(pace);
  if (paced && command.name !== "verify")
    files.say(
      `--cluster: ${formatMessage(tables, "looks/paced", {...paced, span: pace.span, machines: paced.machinesNumber !== "auto" && String(paced.machinesNumber)})}`
    );
  return {...input, ...paced};
}
