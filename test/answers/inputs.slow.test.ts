// Changes every input that Settings shows for a reference plan. It must change the plan, or say what overrides it.

import {expect, test} from "vitest";
import {multiSettingDropdownsByField} from "../../src/components/settings/combined-selects.js";
import {ScenarioStore} from "../../src/components/state/store.js";
import {listDesignRisks} from "../../src/lib/analyses/decision/design-risks.js";
import {assessForecast} from "../../src/lib/analyses/designs/assessment/assess.js";
import {forecastAnnualCosts} from "../../src/lib/analyses/growth/annual-cost.js";
import {getDisplayCurrency} from "../../src/lib/common/text/currency.js";
import {unwrapParseResult} from "../../src/lib/common/text/parse.js";
import type {FieldDefinition} from "../../src/lib/inputs/scenario/field-kinds.js";
import {type FieldKey, type ScenarioInput, scenarioFields} from "../../src/lib/inputs/scenario/fields.js";
import {drawerSettingKeys, explainWhySettingIsNotOffered} from "../../src/lib/inputs/scenario/forms/settings-layout.js";
import {parseFieldText} from "../../src/lib/inputs/scenario/parse.js";
import {listProviderVersionOptions} from "../../src/lib/inputs/scenario/scenario.js";
import {listNotices} from "../../src/lib/notices/plan-notices.js";
import {catalog} from "../support/library.js";
import {referenceCases} from "./cases.js";
import {type OpenPlan, openPlan} from "./user.js";

const growthMenu = multiSettingDropdownsByField.mode;

/** Values for the inputs that are not a number, a switch or a choice. */
const samples: Partial<Record<FieldKey, string>> = {
  targetDate: "2029-06",
  by: "2028-06",
  start: "2027-06",
  regions: "a,b,c",
  regionMachines: "Madrid:4000,Milan:1100",
  globalRegion: "Milan",
  hubs: "Milan",
  managedFrom: "Madrid:Madrid,Milan:Madrid",
  regionLocations: "Milan:-33.9/151.2",
  regionRtt: "Madrid/Milan:300",
  residency: "Milan",
  environments: "production:70%,test:30%",
  classes: "edge:400:3:1,core:20:3:30",
  profileGrowth: "edge:2000,core:none",
  growthEvents: "2027-06:150",
  components: "harbor:1",
  tenants: "argo-cd:200",
  machineSizes: "workerVcpu:16,workerGiB:64",
  measured: "etcdDbMB:1.2",
  overrides: "rule/worker-vcpu:16",
  pools: "platform=16x64",
  vmSizes: "16x64,32x128",
  instanceFamilies: "r6i",
  server: "64x512",
  serverCount: "9",
  quota: "aws/vcpu:10",
  quotaEach: "aws/vpcs:0",
  licences: "managementVcpu:72",
  currency: "GBP:0.8",
  ownCosts: "support:500",
  oneTimeCosts: "installation:2000"
};

/** These inputs only name the plan, a file of prices or the columns of a list, so they have nothing to override. */
const labels: readonly FieldKey[] = ["name", "ownBook", "fleetReading"];

function listValues(key: FieldKey, {scenario}: OpenPlan): unknown[] {
  const field: FieldDefinition = scenarioFields[key];
  const current = scenario[key];
  if (key === "providerVersion") return listProviderVersionOptions(scenario.provider, "auto");
  if (key === "prices") return [{"onprem/usd-per-kwh": 1}, {"aws/instance/m6a.xlarge": 1}];

  const sample = samples[key];
  if (sample) return [unwrapParseResult(parseFieldText(field, sample))];
  if (field.type === "switch") return [!current];
  if (field.type === "choice") return field.options.filter((option) => option !== current);
  if (field.type !== "number") return [];

  const guesses = typeof current === "number" ? [2 * current, Math.ceil(current / 2)] : [];
  return (field.allowedValues ?? [...guesses, field.min, 100, field.max]).filter(
    (value) => value !== current && value >= field.min && value <= field.max
  );
}

/** The parts of a result, cheapest first. The notices name an input that another one overrides. */
const readers: readonly ((plan: OpenPlan) => unknown)[] = [
  (plan) => {
    const {ordered} = plan.bom();
    const {scenario: _scenario, ...result} = ordered;
    return [result, listNotices(ordered), getDisplayCurrency(plan.scenario)];
  },
  (plan) => [forecastAnnualCosts(plan.forecast()), plan.forecast().orders],
  (plan) => assessForecast(plan.forecast()),
  (plan) => listDesignRisks(plan.forecast())
];

const differs = (a: OpenPlan, b: OpenPlan): boolean =>
  readers.some((read) => JSON.stringify(read(a)) !== JSON.stringify(read(b)));

test.each(["telco", "startup"] as const)("every input of the %s has an effect", (name) => {
  const {input: reference, today} = referenceCases[name]();
  const unchanged = openPlan(reference, today);
  expect(differs(unchanged, unchanged.change({name: "Another name"}))).toBe(false);

  function hasEffect(key: FieldKey): boolean {
    const store = new ScenarioStore(catalog, reference);
    // Only a fleet that outgrows one management cluster has a count to look ahead for.
    if (key === "lookahead") store.set({to: 40_000});
    // Only a region that is managed from another has a round trip.
    if (key === "maxRttMs") store.set({overrides: {"limit/nkp-clusters": 3_000}});
    const plan = store.value === reference ? unchanged : openPlan(store.value, today);
    if (explainWhySettingIsNotOffered(key, plan)) return true;

    // The growth model is a menu that sets several fields, and it has its own note.
    if (key === "mode") {
      const linear = openPlan(store.preview(growthMenu.toChanges("linear", plan)) ?? {}, today);
      return Boolean(growthMenu.state(linear).note) || differs(plan, linear);
    }

    return listValues(key, plan).some((value) => {
      const input = store.preview({[key]: value} as ScenarioInput);
      return input && differs(plan, openPlan(input, today));
    });
  }

  const shown = (["clusters", "machines", ...drawerSettingKeys] as const).filter((key) => !labels.includes(key));
  expect(shown.filter((key) => !hasEffect(key)).join()).toBe("");
});
