// Offers the other answers to the layout questions, and describes the layout that the search recommends.

import {evaluateAsNumbers} from "../../../common/engine/value.js";
import {upperFirst} from "../../../common/text/format.js";
import {getManagementLayoutParameter, getModelParameterRow, getRowById} from "../../../inputs/catalog/lookup.js";
import {formatMessage, formatVariant, type MessageKey} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {getSizingMethodTraits} from "../../../model/base/basis-traits.js";
import {getFleetControllerKind} from "../../../model/cluster/shared-services.js";
import {isWorkable} from "../../../model/evaluation/violations.js";
import {countManageableClusters} from "../../../model/plan/capacity.js";
import {type Plan, plan} from "../../../model/plan/plan.js";
import {describeManagementClusters, formatUpfrontAndMonthlyPayments} from "../../../notices/headline.js";
import {shouldUsePullBasedGitOps} from "../../../notices/layout-notices.js";
import {assessDesign} from "../assessment/assess.js";
import {layoutQuestions} from "../candidates/questions.js";
import {applyChanges} from "../candidates/settings.js";
import {priceOffer} from "./offer.js";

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
  /** The change in amortized cost in USD per month. */
  readonly month: number;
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

/** Describes the layout of the design that `changes` select, and compares its cost with the scenario's own plan. */
export function describeAdvisedLayout(
  input: ScenarioInput,
  changes: ScenarioInput,
  catalog: Catalog,
  today: string
): AdvisedLayout {
  const changed = applyChanges(input, changes);
  const advised = plan(changed, catalog);
  const isPulling = shouldUsePullBasedGitOps({scenario: advised.scenario, catalog});
  const isCurrent = !Object.keys(changes).length;
  const params = {
    managers: describeManagementClusters(advised, catalog),
    paid: describePayments(changed, catalog, today)
  };
  const sentences = [
    formatMessage(catalog, `layout-advice/${isPulling ? "pull" : "managed"}`, params),
    !isCurrent &&
      formatMessage(catalog, "layout-advice/compared", {price: priceOffer(input, changes, catalog, today).price})
  ];
  return {
    layout: isPulling ? "none" : advised.management.layout,
    management: advised.management,
    sentence: sentences.filter(Boolean).join(" "),
    changes: isCurrent ? null : changes
  };
}

/** Formats a scenario's upfront and monthly payments, as the key figures show them. */
export function describePayments(input: ScenarioInput, catalog: Catalog, today: string): string {
  const {upfront, monthly} = assessDesign(input, catalog, today);
  return formatUpfrontAndMonthlyPayments(plan(input, catalog), catalog, {atStart: upfront, eachMonth: monthly});
}

/**
 * Lists the scenario's answers on remote management, production, outages, isolation and upgrades, and prices each other
 * answer against the scenario's own plan.
 *
 * @throws Error if the catalog has no price book
 */
export function answerLayoutQuestions(input: ScenarioInput, catalog: Catalog, today: string): LayoutQuestionnaire {
  const planWithChanges = (changes: ScenarioInput) => plan(applyChanges(input, changes), catalog);
  const current = planWithChanges({});
  const {scenario} = current;
  const isLayoutFixed = scenario.layout !== "auto" || scenario.managementClusters !== "auto";

  const describeAlternative = (answer: ScenarioInput): AlternativeLayoutAnswerOutcome => {
    // The user's layout is kept unless it cannot follow the answer.
    const needsOtherLayout = isLayoutFixed && !followsItsRules(planWithChanges(answer));
    const changes = needsOtherLayout ? {...automaticLayout, ...answer} : answer;
    const other = planWithChanges(changes);
    const {price, amortizedChange, changesCost} = priceOffer(input, changes, catalog, today);

    const managers = describeManagementClusters(other, catalog);
    const isSame = !changesCost && haveSameManagementClusters(other, current);
    const outcome = upperFirst(
      formatMessage(catalog, `layout-advice/${isSame ? "same" : "instead"}`, {managers, price})
    );
    return {changes, outcome, price, month: amortizedChange, changesPlan: !isSame};
  };

  const questions = Object.entries(layoutQuestions).map(([id, listChoices]) => {
    const choices = listChoices(scenario, catalog);
    const reasons = choices.flatMap((choice) =>
      choice.isCurrent
        ? formatVariant(catalog, "layout-reason", `${id}/${choice.reason ?? choice.id}`, choice.params)
        : []
    );
    const answers = choices.map(({isCurrent, changes, params, ...choice}) => ({
      id: choice.id,
      answer: formatVariant(catalog, "layout-answer", `${id}/${choice.id}`, params),
      instead: isCurrent ? null : describeAlternative(changes)
    }));
    return {id, question: formatVariant(catalog, "layout-question", id), reason: reasons.join(" "), answers};
  });

  const canAddFleetController = current.management.clusters > 1 && getFleetControllerKind(current) === "none";
  return {
    questions,
    rule: describeCountRule(current, catalog),
    fleetController: canAddFleetController
      ? formatMessage(catalog, "layout-advice/no-controller", {
          price: describeAlternative({fleetController: true}).price
        })
      : "",
    sites:
      scenario.connection === "unsteady"
        ? compareEdgeSiteOptions(current, describePayments(input, catalog, today), catalog)
        : []
  };
}

const followsItsRules = ({evaluation: {verdict, violations}}: Plan): boolean =>
  isWorkable(verdict) && !violations.placement.length;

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
function compareEdgeSiteOptions(planned: Plan, paid: string, catalog: Catalog): EdgeSiteComparisonRow[] {
  const {cores, memoryGiB} = getRowById(catalog.components, "flux", "platform/components.csv");
  const likely = (id: string) => evaluateAsNumbers(() => getManagementLayoutParameter(id, catalog)).likely;
  const params = {
    cores,
    memoryGiB,
    managers: upperFirst(describeManagementClusters(planned, catalog)),
    paid,
    advised: likely("workload-rtt-advised"),
    tested: likely("workload-rtt-validated"),
    mbit: likely("workload-mbit-validated")
  };
  return (["takes", "network", "line", "centre", "machines"] as const).map((row) => {
    const cell = (column: MessageKey<"sites/takes">) => formatMessage(catalog, `sites/${row}/${column}`, params);
    return {name: cell("name"), pull: cell("pull"), reach: cell("reach")};
  });
}
