// Shows how each answer to five questions constrains the layout, and describes the layout that the search recommends.

import {evaluateAsNumbers} from "../../common/engine/value.js";
import {formatDuration, upperFirst} from "../../common/text/format.js";
import type {MessageParams} from "../../common/text/message-template.js";
import {getManagementLayoutParameter, getModelParameterRow, getRowById} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {FleetDeploymentEnvironment} from "../../inputs/scenario/field-kinds.js";
import type {Scenario, ScenarioInput} from "../../inputs/scenario/fields.js";
import {getSizingMethodTraits} from "../../model/base/basis-traits.js";
import {createSizingContext} from "../../model/base/context.js";
import {hasCanaryCluster, hasSeparatelyManagedEnvironments, splitIntoSubfleets} from "../../model/base/environments.js";
import {getFleetControllerKind} from "../../model/cluster/shared-services.js";
import {usesHostedControlPlanes} from "../../model/placement/placement.js";
import {estimateSingleClusterRecoveryMinutes} from "../../model/placement/recovery-time.js";
import {countManageableClusters} from "../../model/plan/capacity.js";
import {type Plan, plan} from "../../model/plan/plan.js";
import {describeManagementClusters, formatUpfrontAndMonthlyPayments} from "../../notices/headline.js";
import {shouldUsePullBasedGitOps} from "../../notices/layout-notices.js";
import {diffPlans} from "../../notices/tiers.js";
import {describeRtoAssumptions} from "../failure/failure.js";
import {getLayoutNameAndDescription} from "./compare.js";

/** One possible answer to a question that determines the layout, such as "What is your management plane RTO?". */
interface Choice {
  readonly id: string;
  /** Whether this is the scenario's current answer. */
  readonly isCurrent: boolean;
  /** The scenario changes that select this answer. */
  readonly changes: ScenarioInput;
  /** The ID of the message that explains this answer, if it differs from `id`. */
  readonly reason?: string;
  readonly params?: MessageParams;
}

/** The environments that are suggested for a fleet that defines none. */
const defaultEnvironments: readonly FleetDeploymentEnvironment[] = [
  {name: "production", share: 0.7},
  {name: "test", share: 0.3}
];
const DEFAULT_CUSTOMERS = 3;
const DEFAULT_OUTAGE_MINUTES = ["none", 240, 0] as const;

const questions: Readonly<Record<string, (scenario: Scenario, catalog: Catalog) => Choice[]>> = {
  remote(scenario) {
    const regions = scenario.regions.length;
    const special = regions < 2 ? "one" : usesHostedControlPlanes(scenario) && "hosted";
    return [true, false].map((remoteManagement) => ({
      id: remoteManagement ? "yes" : "no",
      isCurrent: scenario.remoteManagement === remoteManagement,
      changes: {remoteManagement},
      params: {regions},
      ...(special && {reason: special})
    }));
  },
  production({environments}) {
    const separate = environments.map(({sharesWith: _, ...environment}) => environment);
    const [first, ...others] = separate;
    const name = first?.name ?? "";
    const isAlone =
      others.length > 0 &&
      environments.every((environment, index) => (index ? environment.sharesWith !== name : !environment.sharesWith));
    const shared = separate.map((environment, index) => (index ? {...environment, sharesWith: name} : environment));
    return [
      {id: "no", isCurrent: !isAlone, changes: {environments: shared}},
      {
        id: "yes",
        isCurrent: isAlone,
        changes: {environments: others.length ? separate : defaultEnvironments},
        params: {name, isAssumed: !others.length, others: others.map((environment) => environment.name)}
      }
    ];
  },
  outage(scenario, catalog) {
    const recovery = evaluateAsNumbers(() => {
      const fleetContext = createSizingContext(scenario, catalog);
      return estimateSingleClusterRecoveryMinutes(splitIntoSubfleets(fleetContext)[0]?.context ?? fleetContext);
    });
    const recoveryParams = {
      likely: formatDuration(recovery.likely),
      high: formatDuration(recovery.high),
      counted: describeRtoAssumptions(scenario, catalog)
    };
    return [...new Set([...DEFAULT_OUTAGE_MINUTES, scenario.outageMinutes])].map((outageMinutes) => {
      const minutes = outageMinutes === "none" ? Infinity : outageMinutes;
      return {
        id: minutes === Infinity ? "any" : minutes ? "some" : "never",
        isCurrent: scenario.outageMinutes === outageMinutes,
        changes: {outageMinutes},
        reason: recovery.likely > minutes ? "two" : "one",
        params: {...recoveryParams, time: Number.isFinite(minutes) && formatDuration(minutes)}
      };
    });
  },
  forbidden({residency, regions, customers}) {
    const count = customers === "none" ? DEFAULT_CUSTOMERS : customers;
    return [
      {
        id: "nothing",
        isCurrent: !residency.length && customers === "none",
        changes: {residency: [], customers: "none"}
      },
      {
        id: "law",
        isCurrent: residency.length > 0,
        changes: {residency: regions.map(({name}) => name)},
        params: {residency}
      },
      {id: "customers", isCurrent: customers !== "none", changes: {customers: count}, params: {count}}
    ];
  },
  upgrades(scenario) {
    // Separate environments or customers already let one management cluster upgrade first.
    const isStaged = hasSeparatelyManagedEnvironments(scenario) || scenario.customers !== "none";
    const given = hasCanaryCluster(scenario) ? "canary" : isStaged || scenario.upgradeFirst === "part" ? "part" : "all";
    return (["all", "part", "canary"] as const).slice(isStaged ? 1 : 0).map((id) => ({
      id,
      isCurrent: id === given,
      changes: {upgradeFirst: id},
      ...(isStaged && id === "part" && {reason: "environments"})
    }));
  }
};

/** The scenario settings that let Headroom choose the management cluster layout and count. */
const automaticLayout = {layout: "auto", managementClusters: "auto"} as const;

/** The effect on the plan of answering a layout question differently, such as choosing a shorter RTO. */
export interface AlternativeLayoutAnswerOutcome {
  /** The scenario changes that select the answer. */
  readonly changes: ScenarioInput;
  /** A sentence that describes the resulting management clusters and the change in cost. */
  readonly outcome: string;
  /** The change in cost as display text. */
  readonly price: string;
  /** The change in amortized cost in USD per month, or `undefined` without prices. */
  readonly month: number | undefined;
  /** Whether the answer changes the management clusters or the cost. */
  readonly changesPlan: boolean;
}

/** A question that determines the layout, such as "Can clusters be managed from another region?", with its answers. */
export interface LayoutQuestionWithAnswers {
  readonly id: string;
  readonly question: string;
  /** The explanation of how the current answer affects the layout. */
  readonly reason: string;
  readonly answers: readonly {
    readonly id: string;
    readonly answer: string;
    /** How the plan would change if the user chose this answer, or `null` if it is already chosen. */
    readonly instead: AlternativeLayoutAnswerOutcome | null;
  }[];
}

/** One row of the table that compares pull-based GitOps at edge sites with central management. */
export interface EdgeSiteComparisonRow {
  readonly name: string;
  /** The table cell for sites that pull their configuration, without a management cluster. */
  readonly pull: string;
  /** The table cell for sites that a central management cluster connects to. */
  readonly reach: string;
}

/** The layout of the design that the search ranks first. */
export interface AdvisedLayout {
  /** The layout, or "none" if edge sites should use pull-based GitOps instead of a management cluster. */
  readonly layout: string;
  readonly management: Plan["management"];
  readonly sentence: string;
  /** The scenario changes that select the design, or `null` if the scenario already has it. */
  readonly changes: ScenarioInput | null;
}

/** The questions that constrain the layout, with the effect of each answer. */
export interface LayoutQuestionnaire {
  readonly questions: readonly LayoutQuestionWithAnswers[];
  /** A description of the rule that determines the number of management clusters. */
  readonly rule: string;
  /**
   * A note on the cost of an optional fleet controller (a separate cluster that runs services for all management
   * clusters), or "" if it does not apply.
   */
  readonly fleetController: string;
  /**
   * The comparison of pull-based GitOps with central management. It is empty unless sites have unreliable connections.
   */
  readonly sites: readonly EdgeSiteComparisonRow[];
}

/** Describes the layout of the design that `changes` select. */
export function describeAdvisedLayout(input: ScenarioInput, changes: ScenarioInput, catalog: Catalog): AdvisedLayout {
  const advised = plan({...input, ...changes}, catalog);
  const isPulling = shouldUsePullBasedGitOps({scenario: advised.scenario, catalog});
  const params = {
    managers: describeManagementClusters(advised, catalog),
    name: getLayoutNameAndDescription(advised, catalog).name,
    paid: formatUpfrontAndMonthlyPayments(advised, catalog)
  };
  return {
    layout: isPulling ? "none" : advised.management.layout,
    management: advised.management,
    sentence: formatMessage(catalog, `layout-advice/${isPulling ? "pull" : "managed"}`, params),
    changes: Object.keys(changes).length ? changes : null
  };
}

/**
 * Lists the scenario's answers on remote management, production, outages, isolation and upgrades, and estimates the cost
 * of changing each of them in the automatic layout.
 */
export function answerLayoutQuestions(input: ScenarioInput, catalog: Catalog): LayoutQuestionnaire {
  const planWithChanges = (changes: ScenarioInput) => plan({...input, ...automaticLayout, ...changes}, catalog);
  const advised = planWithChanges({});
  const {scenario} = advised;

  const describeAlternative = (changes: ScenarioInput) => {
    const other = planWithChanges(changes);
    const {price, month} = diffPlans(advised, other, catalog);
    const managers = describeManagementClusters(other, catalog);
    const isSame = !month && haveSameManagementClusters(other, advised);
    const outcome = upperFirst(
      formatMessage(catalog, `layout-advice/${isSame ? "same" : "instead"}`, {managers, price})
    );
    return {changes: {...automaticLayout, ...changes}, outcome, price, month, changesPlan: !isSame};
  };

  const layoutQuestions = Object.entries(questions).map(([id, listChoices]) => {
    const choices = listChoices(scenario, catalog);
    const reasons = choices.flatMap((choice) =>
      choice.isCurrent ? formatMessage(catalog, `layout-reason/${id}/${choice.reason ?? choice.id}`, choice.params) : []
    );
    const answers = choices.map(({isCurrent, changes, params, ...choice}) => ({
      id: choice.id,
      answer: formatMessage(catalog, `layout-answer/${id}/${choice.id}`, params),
      instead: isCurrent ? null : describeAlternative(changes)
    }));
    return {id, question: formatMessage(catalog, `layout-question/${id}`), reason: reasons.join(" "), answers};
  });

  const canAddFleetController = advised.management.clusters > 1 && getFleetControllerKind(advised) === "none";
  return {
    questions: layoutQuestions,
    rule: describeCountRule(advised, catalog),
    fleetController: canAddFleetController
      ? formatMessage(catalog, "layout-advice/no-controller", {
          price: describeAlternative({fleetController: true}).price
        })
      : "",
    sites: scenario.connection === "unsteady" ? compareEdgeSiteOptions(advised, catalog) : []
  };
}

/** Returns whether a different answer to a layout question would change the plan's management clusters or its cost. */
export function doesLayoutAnswerAffectPlan({answers}: LayoutQuestionWithAnswers): boolean {
  return answers.some(({instead}) => instead?.changesPlan);
}

function haveSameManagementClusters(a: Plan, b: Plan): boolean {
  const countRegions = ({management}: Plan) =>
    management.regions.filter(({managementClusters}) => managementClusters > 0).length;
  return (
    a.management.clusters === b.management.clusters &&
    countRegions(a) === countRegions(b) &&
    a.management.canary === b.management.canary
  );
}

/** Returns text that explains how the number of management clusters was chosen. */
function describeCountRule(planned: Plan, catalog: Catalog): string {
  const {scenario, management} = planned;
  const capacity = countManageableClusters(planned);
  const {clusters, raised, environments = []} = management;
  return formatMessage(catalog, `layout-rule/${getSizingMethodTraits(scenario).usesScaleTiers ? "guide" : "demand"}`, {
    percent: 100 - scenario.headroomPercent,
    most: getModelParameterRow(catalog, "hub-clusters").value,
    isSplit: environments.length > 1,
    raised: raised && clusters,
    clusters,
    room: capacity >= scenario.clusters && capacity
  });
}

/** Builds the table that compares pull-based GitOps at edge sites with central management. */
function compareEdgeSiteOptions(advised: Plan, catalog: Catalog): EdgeSiteComparisonRow[] {
  const {cores, memoryGiB} = getRowById(catalog.components, "flux", "platform/components.csv");
  const likely = (id: string) => evaluateAsNumbers(() => getManagementLayoutParameter(id, catalog)).likely;
  const params = {
    cores,
    memoryGiB,
    managers: upperFirst(describeManagementClusters(advised, catalog)),
    paid: formatUpfrontAndMonthlyPayments(advised, catalog),
    advised: likely("workload-rtt-advised"),
    tested: likely("workload-rtt-validated"),
    mbit: likely("workload-mbit-validated")
  };
  return ["takes", "network", "line", "centre", "machines"].map((row) => {
    const cell = (column: string) => formatMessage(catalog, `sites/${row}/${column}`, params);
    return {name: cell("name"), pull: cell("pull"), reach: cell("reach")};
  });
}
