// Builds "What you have", the only place on the site to enter existing node pools, servers and hosts.

import {
  addedHostsForm,
  deliveredServersForm,
  existingHostsForm,
  listedServersForm,
  listRecordedHosts,
  replaceRecordedHosts,
  reservedVmsForm
} from "../../lib/analyses/hardware/owned-host-forms.js";
import {getOwnedPoolKey, ownedPoolsForm} from "../../lib/analyses/hardware/owned-pool-form.js";
import {listPossibleRunningTiers, runningTiersForm} from "../../lib/analyses/hardware/running-tiers-form.js";
import type {Scenario} from "../../lib/inputs/scenario/fields.js";
import {ownedAmountForms} from "../../lib/inputs/scenario/forms/fixed-form.js";
import type {FormRowValues, ScenarioFormContext, SettingFormDefinition} from "../../lib/inputs/scenario/forms/form.js";
import {el, setText} from "../dom.js";
import type {ScenarioChangeHandler, ScenarioFieldControl} from "../inputs.js";
import {addFileImportButton} from "../lists.js";
import {createMultiValueSettingEditor} from "../settings/form-editor.js";
import {followScenario} from "./follow-scenario.js";
import type {OrdersResult} from "./forecast.js";

export interface WhatYouHave {
  readonly element: HTMLElement;
  /** Shows the fleet size at which each item is full. */
  readonly showCapacities: (result: OrdersResult | undefined) => void;
}

const isOnPremises = ({priceBook}: Scenario) => priceBook === "onprem";
const buysServers = (scenario: Scenario) => isOnPremises(scenario) && scenario.hosts === "new";
const sharesHosts = (scenario: Scenario) => isOnPremises(scenario) && scenario.hosts === "existing";
const hasDeliveredServers = (scenario: Scenario) => listRecordedHosts(scenario, "servers").length > 0;

export async function createWhatYouHave(): Promise<WhatYouHave> {
  let result: OrdersResult | undefined;
  const {apply, subscribe} = await followScenario();

  /** Adds a last column with each row's capacity. Those of an earlier scenario are left out. */
  const withCapacity = (
    form: SettingFormDefinition,
    listKeys: (row: FormRowValues, scenario: Scenario) => string[]
  ) => ({
    ...form,
    columns(context: ScenarioFormContext, rows: readonly FormRowValues[], index: number) {
      const capacities = result?.input === context.input ? result.value.capacities : {};
      const [placeholder = ""] = listKeys(rows[index] ?? {}, context.scenario).flatMap((key) => capacities[key] ?? []);
      const column = {name: "capacity", label: "Capacity", control: "output", placeholder, width: 1.7} as const;
      return [...form.columns(context, rows, index), column];
    }
  });
  const listHostKeys = ({region}: FormRowValues, {regions}: Scenario) =>
    (region ? [region] : regions.map(({name}) => name)).map((name) => `hosts@${name}`);
  const createEditor = (form: SettingFormDefinition) => createMultiValueSettingEditor(form, "", apply);
  const createHostEditor = (form: SettingFormDefinition) => createEditor(withCapacity(form, listHostKeys));

  let scenario: Scenario;
  // An imported list replaces the servers of an approved plan, which would otherwise hide it.
  const applyImport: ScenarioChangeHandler = (changes) =>
    apply({
      ...changes,
      ...(hasDeliveredServers(scenario) && {hosts: "new", ...replaceRecordedHosts(scenario, "servers", [])})
    });
  const noInput = Object.assign(el("span", ""), {show: () => {}});

  const free = createEditor(ownedAmountForms.free);
  const freeDetails = el("details", "", el("summary", "", "Enter free capacity instead of hosts"), free);
  const controls: readonly (readonly [ScenarioFieldControl, (scenario: Scenario) => boolean])[] = [
    [createHostEditor(deliveredServersForm), (shown) => buysServers(shown) && hasDeliveredServers(shown)],
    [createHostEditor(listedServersForm), (shown) => buysServers(shown) && !hasDeliveredServers(shown)],
    [
      createFoldingEditor(
        withCapacity(ownedPoolsForm, (row) => [getOwnedPoolKey(row)]),
        apply
      ),
      () => true
    ],
    [createEditor(runningTiersForm), (shown) => listPossibleRunningTiers(shown).length > 0],
    [createEditor(ownedAmountForms.ownNodes), ({ownNodes}) => Object.keys(ownNodes).length > 0],
    [
      createFoldingEditor(reservedVmsForm, apply),
      (shown) => sharesHosts(shown) && listRecordedHosts(shown, "reserved").some(({vms}) => vms?.length)
    ],
    [createHostEditor(existingHostsForm), sharesHosts],
    [createEditor(addedHostsForm), (shown) => sharesHosts(shown) && listRecordedHosts(shown, "listed").length > 0],
    [Object.assign(freeDetails, {show: free.show}), sharesHosts],
    [addFileImportButton("ownHosts", "Import host list", noInput, applyImport), isOnPremises]
  ];

  const refresh = subscribe((context) => {
    if (JSON.stringify(context.scenario.free) !== JSON.stringify(scenario?.free ?? {})) freeDetails.open = true;
    scenario = context.scenario;
    for (const [control, isShown] of controls) {
      control.hidden = !isShown(scenario);
      if (!control.hidden) control.show(context);
    }
  });

  const snapshot = el("a", {href: "./verification.html"}, "Load a cluster snapshot");
  const head = el("div", "section-head", el("h2", "", "What you have"), el("span", "actions", snapshot));
  return {
    element: el(
      "div",
      "order-forms",
      head,
      controls.map(([control]) => control)
    ),
    showCapacities(next) {
      result = next;
      refresh();
    }
  };
}

const MAX_UNFOLDED_ROWS = 6;

/** Creates a form that starts collapsed if it is long, so that the orders below it stay in view. */
function createFoldingEditor(form: SettingFormDefinition, apply: ScenarioChangeHandler): ScenarioFieldControl {
  const editor = createMultiValueSettingEditor(form, "", apply);
  const summary = el("summary", "");
  const details = el("details", "folding-form", summary, editor);
  let wasLong: boolean | undefined;

  function show(context: ScenarioFormContext): void {
    const {length: rows} = form.toRows(context);
    const isLong = rows > MAX_UNFOLDED_ROWS;
    if (isLong !== wasLong) details.open = !isLong || details.contains(document.activeElement);
    wasLong = isLong;
    setText(summary, isLong ? `${form.label} (${rows})` : form.label);
    editor.show(context);
  }
  return Object.assign(details, {show});
}
