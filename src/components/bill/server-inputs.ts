// Creates the inputs for the number, parts and price of new servers. An empty input leaves that setting automatic.

import {sort} from "d3-array";
import type {HardwarePurchase} from "../../lib/analyses/growth/orders/purchases.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {parseLocalizedNumber} from "../../lib/common/text/numbers.js";
import type {Scenario, ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {convertToUsd} from "../../lib/inputs/scenario/local-prices.js";
import {
  findChosenServerCount,
  formatServerCounts,
  formatServerSpec,
  getServerSpec,
  MAX_SERVER_COUNT,
  MAX_SERVER_USD,
  type ServerSize,
  type ServerSpec,
  serverParts
} from "../../lib/inputs/scenario/server-spec.js";
import {describeSuspiciousQuote} from "../../lib/model/cost/price-table.js";
import {findConfiguration, standardServerParts} from "../../lib/model/cost/server-models.js";
import {describeServerShortfall} from "../../lib/notices/server-notices.js";
import {createCountInput, readCount} from "../count-input.js";
import {el, setText} from "../dom.js";
import {changeScenario} from "../page-scenario.js";
import type {ControlChoice} from "../state/kept-values.js";
import type {PlanRenderContext} from "../state/live-plan.js";

const partLabels: Readonly<Record<keyof ServerSize, {readonly name: string; readonly unit: string}>> = {
  cores: {name: "Cores per server", unit: "cores"},
  memoryGiB: {name: "RAM per server", unit: "GiB RAM"},
  diskTB: {name: "SSD per server", unit: "TB SSD"}
};

/** Renders a region's number of servers and their parts. All regions buy the same server. */
export function renderServerInputs(purchase: HardwarePurchase, {plan}: PlanRenderContext): HTMLElement {
  const {region, servers} = purchase;
  const message = el("small", {class: "message", role: "alert"});
  const shortfall = describeServerShortfall(plan, region);
  return el(
    "span",
    "pool-controls",
    servers.name && el("b", "", servers.name),
    createServerCountInput(purchase, plan.scenario, message),
    el("span", {"aria-hidden": "true"}, "×"),
    serverParts.map((part) => createPartSelect(part, purchase, plan.scenario)),
    message,
    shortfall && el("small", "message warning", `${shortfall}.`)
  );
}

/** Renders only the parts of a server. */
export function renderServerPartInputs(purchase: HardwarePurchase, {plan}: PlanRenderContext): HTMLElement {
  return el(
    "span",
    "pool-controls",
    serverParts.map((part) => createPartSelect(part, purchase, plan.scenario))
  );
}

function createServerCountInput(
  {region, owned, quantity}: HardwarePurchase,
  scenario: Scenario,
  message: HTMLElement
): HTMLElement {
  const chosen = findChosenServerCount(scenario.serverCount, region);
  const input = Object.assign(createCountInput(`pool-count${chosen ? " chosen" : ""}`), {
    value: String(chosen ?? owned + quantity),
    ariaLabel: `Servers in ${region}`
  });

  input.onchange = () => {
    const {count: typed, problem} = readCount(input, {min: 1, max: MAX_SERVER_COUNT});
    if (problem)
      return report(input, message, `Enter a whole number of servers from 1 to ${formatNumber(MAX_SERVER_COUNT)}.`);

    // A count for every region becomes one count per region, so that this region can differ or be automatic.
    const counts = new Map(
      scenario.regions.flatMap(({name}) => {
        const count = name === region ? typed : findChosenServerCount(scenario.serverCount, name);
        return count ? [[name, count] as const] : [];
      })
    );
    changeScenario({serverCount: counts.size ? formatServerCounts(counts) : undefined});
  };
  return input;
}

/** Returns the user's choice as parts. A complete server from the price book counts as a choice of all of them. */
function getChosenSpec({servers}: HardwarePurchase, {server, serverSize}: Scenario): ServerSpec {
  const {cores, memoryGiB, diskTB} = servers;
  const isComplete = !server.length && serverSize !== "auto" && !findConfiguration(servers.server);
  return isComplete ? {cores, memoryGiB, diskTB} : getServerSpec(server);
}

function createPartSelect(part: keyof ServerSize, purchase: HardwarePurchase, scenario: Scenario): HTMLElement {
  const {name, unit} = partLabels[part];
  const chosen = getChosenSpec(purchase, scenario);
  const current = purchase.servers[part];
  const isChosen = chosen[part] !== undefined;
  const describe = (amount: number) => `${part === "diskTB" ? amount : formatNumber(amount)} ${unit}`;

  const select = el(
    "select",
    {class: isChosen && "chosen", "aria-label": `${name} in ${purchase.region}`},
    el("option", {value: ""}, isChosen ? "Automatic" : describe(current)),
    sort(new Set([...standardServerParts[part], current])).map((amount) =>
      el("option", {value: String(amount), selected: isChosen && amount === current && ""}, describe(amount))
    )
  );

  // A name and a quote belong to one configuration.
  const notes = [
    scenario.regions.length > 1 && "All regions buy the same server.",
    chosen.usd !== undefined && "Your quote was for the previous server, so the price is an estimate again."
  ];
  const read = ({server = []}: ScenarioInput) => formatServerSpec(pickParts(getServerSpec(server)));
  select.onchange = () => {
    const parts = {...pickParts(chosen), [part]: Number(select.value) || undefined};
    applySpec(parts, notes.filter(Boolean).join(" "), {control: "server", value: formatServerSpec(parts), read});
  };
  return select;
}

const pickParts = (spec: ServerSpec): ServerSpec => ({...spec, name: undefined, usd: undefined});

/** Renders the input for a quoted price in the plan's currency. Entering one also fixes the server's parts. */
export function renderServerPriceInput(
  purchase: HardwarePurchase,
  {plan, catalog, currency}: PlanRenderContext
): HTMLElement {
  const {name, usd} = getServerSpec(plan.scenario.server);
  const {cores, memoryGiB, diskTB} = purchase.servers;
  const warning = catalog.prices && describeSuspiciousQuote(plan.scenario.server, catalog.prices, currency);
  const message = el("small", {class: "message", role: "alert"}, warning && `${warning}.`);
  const input = el("input", {
    type: "text",
    inputmode: "decimal",
    autocomplete: "off",
    class: usd !== undefined && "chosen",
    value: usd === undefined ? "" : String(Number((usd * currency.rate).toFixed(2))),
    placeholder: String(Math.round(purchase.unitPrice * currency.rate)),
    "aria-label": `Price per server in ${purchase.region} (${currency.code})`
  });

  input.onchange = () => {
    const parsed = input.value.trim()
      ? parseLocalizedNumber(input.value, {
          min: 0,
          max: Math.floor(MAX_SERVER_USD * currency.rate),
          unit: currency.code,
          written: "box"
        })
      : undefined;
    if (parsed && "problem" in parsed) return report(input, message, `The price ${parsed.problem}.`);
    applySpec({name, cores, memoryGiB, diskTB, usd: parsed && convertToUsd(parsed.value, currency.rate)});
  };
  return el("span", "license-price", el("span", "amount", input, message), el("small", "", currency.code));
}

function applySpec(spec: ServerSpec, message = "", choice?: ControlChoice): void {
  const text = formatServerSpec(spec);
  changeScenario({server: text ? [text] : undefined, serverSize: undefined}, message, choice);
}

function report(input: HTMLInputElement, message: HTMLElement, problem: string): void {
  setText(message, problem);
  input.ariaInvalid = "true";
}
