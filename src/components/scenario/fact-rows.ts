// Builds the rail's rows. Each names one main fact of the plan, and opens its editor.

import {formatCount} from "../../lib/common/text/format.js";
import {type FieldKey, type Scenario, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {describeGrowth} from "../../lib/inputs/scenario/forms/growth-model.js";
import {getOptionLabel} from "../../lib/inputs/scenario/link.js";
import {formatFleetProviders, isHybridFleet} from "../../lib/inputs/scenario/region-providers.js";
import {getInfrastructureOption} from "../../lib/inputs/scenario/runs-on.js";
import {resolvePlatformId} from "../../lib/model/demand/platform.js";
import {findTarget} from "../../lib/model/fleet/growth-target.js";
import {createButton, el, setText} from "../dom.js";
import {getTodayIsoDate} from "../state/today.js";

interface Fact {
  readonly label: string;
  /** Returns the setting that the row opens. */
  readonly getKey: (scenario: Scenario) => FieldKey;
  readonly describe: (scenario: Scenario) => string;
}

/** Up to this many characters of region names fit in a row. */
const MAX_NAMES_LENGTH = 20;

const facts: readonly Fact[] = [
  {
    label: "Fleet table",
    getKey: () => "classes",
    describe: ({classes}) => formatCount(classes.length || 1, "rows")
  },
  {label: "Regions", getKey: () => "regions", describe: describeRegions},
  {
    label: "Growth",
    getKey: () => "mode",
    describe: (scenario) => describeGrowth(scenario, findTarget(scenario, getTodayIsoDate()))
  },
  {label: "Platform", getKey: () => "provider", describe: describePlatform},
  {
    label: "Hardware",
    getKey: ({priceBook}) => (priceBook === "onprem" ? "hosts" : "commitment"),
    describe: describeHardware
  }
];

/** A row of the rail, whose value can be updated. */
export interface FactRow {
  readonly element: HTMLElement;
  readonly show: (value: string) => void;
}

export function createFactRow(label: string, open: () => void): FactRow {
  const value = el("span", "");
  const element = createButton([el("span", "", label), " ", value], open, "fact-row");
  return {
    element,
    show(text) {
      setText(value, text);
      if (value.title !== text) value.title = text;
    }
  };
}

export function createFactRows(editField: (key: FieldKey) => void): {
  readonly elements: readonly HTMLElement[];
  readonly show: (scenario: Scenario) => void;
} {
  let shown: Scenario;
  const rows = facts.map((fact) => ({...createFactRow(fact.label, () => editField(fact.getKey(shown))), fact}));
  return {
    elements: rows.map(({element}) => element),
    show(scenario) {
      shown = scenario;
      for (const {show, fact} of rows) show(fact.describe(scenario));
    }
  };
}

function describeRegions({regions}: Scenario): string {
  const names = regions.map(({name}) => name).join(", ");
  return names.length > MAX_NAMES_LENGTH || /region-\d/.test(names) ? String(regions.length) : names;
}

function describePlatform(scenario: Scenario): string {
  const platform = getOptionLabel(scenarioFields.platform, resolvePlatformId(scenario));
  const provider = isHybridFleet(scenario) ? formatFleetProviders(scenario) : getInfrastructureOption(scenario).name;
  return `${platform.replace(/^GitOps with | Pro or Ultimate$/, "")} on ${provider}`;
}

function describeHardware({priceBook, commitment, hosts, bareMetal, approved, lockHardware, pools}: Scenario): string {
  if (lockHardware) return "Locked";
  if (approved) return "Approved";

  const onPremises = hosts === "new" ? (bareMetal ? "Bare metal" : "New servers") : "Existing hosts";
  const name = priceBook === "onprem" ? onPremises : getOptionLabel(scenarioFields.commitment, commitment);
  return pools.length ? `${name}, edited` : name;
}
