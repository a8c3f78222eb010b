import type {Catalog} from "../catalog/tables.js";
import {evaluateAsNumbers} from "../engine/value.js";
import {countedWords} from "../failure/failure.js";
import {layoutConstant, rowById, ruleRow} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import {managersWords, paidWords} from "../plan/headline.js";
import {shouldPull} from "../plan/layout-notices.js";
import {type Plan, plan} from "../plan/plan.js";
import {diffPlans} from "../plan/tiers.js";
import type {Environment} from "../scenario/field-kinds.js";
import type {Scenario, ScenarioInput} from "../scenario/fields.js";
import {traitsOf} from "../sizing/base/basis-traits.js";
import {createSizingContext} from "../sizing/base/context.js";
import {areSeparate, hasCanary, subfleetsOf} from "../sizing/base/environments.js";
import {layerOf} from "../sizing/cluster/shared-services.js";
import {hostsControlPlanes} from "../sizing/placement/placement.js";
import {recoveryOfOne} from "../sizing/placement/recovery-time.js";
import {formatDuration, upperFirst} from "../text/format.js";
import type {MessageParams} from "../text/message-template.js";
import {layoutWords} from "./compare.js";

/** An answer that can be given: whether the scenario gives it, what giving it sets, and which reason it then has. */
interface Choice {
  readonly id: string;
  readonly isGiven: boolean;
  readonly changes: ScenarioInput;
  readonly reason?: string;
  readonly words?: MessageParams;
}

/** What a fleet that names none is offered. */
const usualEnvironments: readonly Environment[] = [
  {name: "production", share: 0.7},
  {name: "test", share: 0.3}
];
const USUAL_CUSTOMERS = 3;
const USUAL_OUTAGES = ["none", 240, 0] as const;

const questions: Readonly<Record<string, (scenario: Scenario, catalog: Catalog) => Choice[]>> = {
  remote(scenario) {
    const regions = scenario.regions.length;
    const special = regions < 2 ? "one" : hostsControlPlanes(scenario) && "hosted";
    return [true, false].map((remoteManagement) => ({
      id: remoteManagement ? "yes" : "no",
      isGiven: scenario.remoteManagement === remoteManagement,
      changes: {remoteManagement},
      words: {regions},
      ...(special && {reason: special})
    }));
  },
  production({environments}) {
    const own = environments.map(({sharesWith: _, ...environment}) => environment);
    const [first, ...others] = own;
    const name = first?.name ?? "";
    const isAlone =
      others.length > 0 && environments.every((one, at) => (at ? one.sharesWith !== name : !one.sharesWith));
    const shared = own.map((one, at) => (at ? {...one, sharesWith: name} : one));
    return [
      {id: "no", isGiven: !isAlone, changes: {environments: shared}},
      {
        id: "yes",
        isGiven: isAlone,
        changes: {environments: others.length ? own : usualEnvironments},
        words: {name, isAssumed: !others.length, others: others.map((one) => one.name)}
      }
    ];
  },
  outage(scenario, catalog) {
    const back = evaluateAsNumbers(() => {
      const whole = createSizingContext(scenario, catalog);
      return recoveryOfOne(subfleetsOf(whole)[0]?.context ?? whole);
    });
    const words = {
      likely: formatDuration(back.likely),
      high: formatDuration(back.high),
      counted: countedWords(scenario, catalog)
    };
    return [...new Set([...USUAL_OUTAGES, scenario.outageMinutes])].map((outageMinutes) => {
      const minutes = outageMinutes === "none" ? Infinity : outageMinutes;
      return {
        id: minutes === Infinity ? "any" : minutes ? "some" : "never",
        isGiven: scenario.outageMinutes === outageMinutes,
        changes: {outageMinutes},
        reason: back.likely > minutes ? "two" : "one",
        words: {...words, time: Number.isFinite(minutes) && formatDuration(minutes)}
      };
    });
  },
  forbidden({residency, regions, customers}) {
    const count = customers === "none" ? USUAL_CUSTOMERS : customers;
    return [
      {id: "nothing", isGiven: !residency.length && customers === "none", changes: {residency: [], customers: "none"}},
      {
        id: "law",
        isGiven: residency.length > 0,
        changes: {residency: regions.map(({name}) => name)},
        words: {residency}
      },
      {id: "customers", isGiven: customers !== "none", changes: {customers: count}, words: {count}}
    ];
  },
  upgrades(scenario) {
    const isStaged = areSeparate(scenario) || scenario.customers !== "none"; // then one goes ahead anyway
    const given = hasCanary(scenario) ? "canary" : isStaged || scenario.upgradeFirst === "part" ? "part" : "all";
    return (["all", "part", "canary"] as const).slice(isStaged ? 1 : 0).map((id) => ({
      id,
      isGiven: id === given,
      changes: {upgradeFirst: id},
      ...(isStaged && id === "part" && {reason: "environments"})
    }));
  }
};

/** What leaves layout and number to the answers. */
const byAnswers = {layout: "auto", managementClusters: "auto"} as const;

export type Advice = ReturnType<typeof adviceFor>;

/** The layout that follows from five answers: with a reason for each, and with what each other answer would lead to and cost. */
export function adviceFor(input: ScenarioInput, catalog: Catalog) {
  const planWith = (changes: ScenarioInput) => plan({...input, ...byAnswers, ...changes}, catalog);
  const advised = planWith({});
  const {scenario} = advised;
  const instead = (changes: ScenarioInput) => {
    const other = planWith(changes);
    const {price, month} = diffPlans(advised, other, catalog);
    const managers = managersWords(other, catalog);
    const isSame = !month && managers === managersWords(advised, catalog);
    const outcome = upperFirst(
      formatMessage(catalog, `layout-advice/${isSame ? "same" : "instead"}`, {managers, price})
    );
    return {changes: {...byAnswers, ...changes}, outcome, price, month};
  };
  const asked = Object.entries(questions).map(([id, choicesOf]) => {
    const choices = choicesOf(scenario, catalog);
    const reasons = choices.flatMap((one) =>
      one.isGiven ? formatMessage(catalog, `layout-reason/${id}/${one.reason ?? one.id}`, one.words) : []
    );
    const answers = choices.map(({isGiven, changes, words, ...choice}) => ({
      id: choice.id,
      answer: formatMessage(catalog, `layout-answer/${id}/${choice.id}`, words),
      /** Null for the answer that is given. */
      instead: isGiven ? null : instead(changes)
    }));
    return {id, question: formatMessage(catalog, `layout-question/${id}`), reason: reasons.join(" "), answers};
  });
  const isPulling = shouldPull({scenario, catalog});
  const words = {
    managers: managersWords(advised, catalog),
    name: layoutWords(advised, catalog).name,
    paid: paidWords(advised, catalog)
  };
  const canBeAbove = advised.management.clusters > 1 && layerOf(advised) === "none";
  const isSet = (input.layout ?? "auto") !== "auto" || (input.managementClusters ?? "auto") !== "auto";
  return {
    layout: isPulling ? "none" : advised.management.layout,
    management: advised.management,
    sentence: formatMessage(catalog, `layout-advice/${isPulling ? "pull" : "managed"}`, words),
    /** What takes the advice, where somebody has set the layout or the number. */
    changes: isSet ? byAnswers : null,
    questions: asked,
    rule: ruleWords(advised, catalog),
    fleetController: canBeAbove
      ? formatMessage(catalog, "layout-advice/no-controller", {price: instead({fleetController: true}).price})
      : "",
    sites: scenario.connection === "unsteady" ? sitesSideBySide(advised, catalog) : []
  };
}

/** Whether another answer to a question would change the plan's management clusters or its cost. */
export function affectsPlan({answers}: Advice["questions"][number], catalog: Catalog): boolean {
  const unchanged = formatMessage(catalog, "layout-advice/same");
  return answers.some(({instead}) => instead && instead.outcome !== unchanged);
}

/** The one rule for the number of management clusters, and what it comes to. */
function ruleWords({scenario, management, room}: Plan, catalog: Catalog): string {
  const {clusters, raised, environments = []} = management;
  return formatMessage(catalog, `layout-rule/${traitsOf(scenario).byTier ? "guide" : "demand"}`, {
    percent: 100 - scenario.headroomPercent,
    most: ruleRow(catalog, "hub-clusters").value,
    isSplit: environments.length > 1,
    raised: raised && clusters,
    clusters,
    room: room.clusters >= scenario.clusters && room.clusters
  });
}

/** No management cluster beside those that reach the sites, row by row. */
function sitesSideBySide(advised: Plan, catalog: Catalog) {
  const {cores, memoryGiB} = rowById(catalog.components, "flux", "platform/components.csv");
  const likely = (id: string) => evaluateAsNumbers(() => layoutConstant(id, catalog)).likely;
  const words = {
    cores,
    memoryGiB,
    managers: upperFirst(managersWords(advised, catalog)),
    paid: paidWords(advised, catalog),
    advised: likely("workload-rtt-advised"),
    tested: likely("workload-rtt-validated"),
    mbit: likely("workload-mbit-validated")
  };
  return ["takes", "network", "line", "centre", "machines"].map((row) => {
    const cell = (column: string) => formatMessage(catalog, `sites/${row}/${column}`, words);
    return {name: cell("name"), pull: cell("pull"), reach: cell("reach")};
  });
}
