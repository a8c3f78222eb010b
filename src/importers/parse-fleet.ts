// Implements `parseFleet()`, for both the library and `headroom/workbook`.

import {withErrorPrefix} from "../lib/common/text/parse.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {withVersion} from "../lib/inputs/scenario/file-version.js";
import {withoutFleetSize} from "../lib/inputs/scenario/machine-ratio.js";
import {addAliases} from "../lib/inputs/scenario/short-forms.js";
import {readSettings} from "../lib/outputs/plan-functions.js";
import type {RowSource} from "../lib/outputs/row-functions.js";
import {importScenarioFieldFromFile} from "./lists.js";
import {normalizeColumnHeading} from "./table/column-mapping.js";
import {parseCellRules, parseColumnMapping} from "./table/fields.js";

interface FleetOptions {
  readonly columns?: Readonly<Record<string, string>>;
  readonly cells?: Readonly<Record<string, string>>;
  readonly scenario?: ScenarioInput;
}

const formatColumnChoices = (pairs: Readonly<Record<string, string>>): string =>
  Object.entries(pairs)
    .map((pair) => pair.join("="))
    .join();

export type ListTables = Parameters<typeof importScenarioFieldFromFile>[2];

export function parseFleetList(
  source: RowSource,
  listTables: ListTables,
  text: string,
  options: FleetOptions = {}
): {scenario: ScenarioInput; notes: string[]; warnings: string[]} {
  if (typeof text !== "string") throw new Error('a fleet list must be text, such as "Cluster,Nodes\\nshop,12"');
  const choices = formatColumnChoices(options.columns ?? {});
  const columns = choices ? withErrorPrefix("options.columns", () => parseColumnMapping(choices)) : {};
  const rules = formatColumnChoices(options.cells ?? {});
  const cells = rules ? withErrorPrefix("options.cells", () => parseCellRules(rules)) : {};
  const earlier = options.scenario ? readSettings(source, options.scenario) : {};

  const {input, notes, fleet, layout} = withErrorPrefix("fleet list:", () =>
    importScenarioFieldFromFile("classes", {text, notes: []}, listTables, {
      columns,
      cells,
      scenario: earlier,
      geography: source
    })
  );
  const isListed = (name: string) =>
    layout.columns.some(({heading}) => normalizeColumnHeading(heading) === normalizeColumnHeading(name));
  const unknown = Object.keys(columns).find((name) => !isListed(name));
  if (unknown) throw new Error(`options.columns must use the list's headings, got ${JSON.stringify(unknown)}`);

  const {machinesPerCluster: _, ...settings} = withoutFleetSize(earlier);
  const scenario = addAliases(structuredClone(withVersion({...settings, ...input})));
  return {scenario, notes: [...notes], warnings: [...(fleet?.warnings ?? [])]};
}
