// Renders the requirement questions that determine the layout. Questions that cannot change the plan are collapsed.

import type {LayoutQuestionnaire} from "../../lib/analyses/designs/offers/layout-advice.js";
import {type Currency, convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {insertNonBreakingCharacters} from "../../lib/common/text/unbroken.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {createApplyButton} from "../designs/apply-button.js";
import {createButton, el} from "../dom.js";
import {createScenarioChangeButton, openFieldEditor} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";

type Question = LayoutQuestionnaire["questions"][number];

export function renderLayoutQuestionnaire(result: BackgroundCalculationResult<LayoutQuestionnaire>): HTMLElement {
  const {input, plan, currency, value: advice} = result;
  const convert = (text: string) => convertDollarAmountsInText(text, currency);
  const list = (questions: readonly Question[]) =>
    el(
      "ol",
      "rows questions",
      questions.map((question) => questionItem(question, input, currency))
    );

  // The RTO field replaces the question on outages, which remains for the scenarios that answer it.
  const asked = advice.questions.filter(({id}) => id !== "outage" || plan.scenario.outageMinutes !== "none");
  const decisive = asked.filter(({answers}) => answers.some(({instead}) => instead?.changesPlan));
  const others = asked.filter((question) => !decisive.includes(question));
  const sites = advice.sites.map(({name, pull, reach}) => ({
    Aspect: name,
    "Pull-based GitOps (no management cluster)": pull,
    "Central management clusters": convert(reach)
  }));

  const root = el(
    "div",
    "",
    decisive.length
      ? list(decisive)
      : el("p", "", "None of the questions below changes the number of management clusters or the cost."),
    others.length > 0 &&
      collapsibleSection(
        "unchanged-questions",
        `Questions that do not change this plan (${others.length})`,
        list(others)
      ),
    collapsibleSection(
      "rule",
      "What determines the number of management clusters",
      el("p", "", convert(`${advice.rule} ${advice.fleetController}`))
    ),
    el(
      "p",
      "row",
      createButton("Define environments", () => openFieldEditor("environments")),
      connectionButton(plan)
    ),
    renderTable("Options for sites with unreliable WAN links", sites, {id: "sites"}),
    environmentTable(plan)
  );
  keepFocusOnQuestion(root);
  return root;
}

function questionItem(
  {id, question, reason, answers}: Question,
  input: ScenarioInput,
  currency: Currency
): HTMLElement {
  return el(
    "li",
    {id: `question-${id}`, tabindex: "-1"},
    el("div", "", el("h3", "", question), el("p", "", reason)),
    el(
      "ul",
      "",
      answers.map((answer) => answerItem(answer, input, currency))
    )
  );
}

function answerItem(
  {answer, instead}: Question["answers"][number],
  input: ScenarioInput,
  currency: Currency
): HTMLElement {
  if (!instead) return el("li", "", el("b", {"aria-current": "true"}, answer), el("small", "", "Selected"));
  const outcome = insertNonBreakingCharacters(convertDollarAmountsInText(instead.outcome, currency));
  return el("li", "", createApplyButton(answer, answer, instead.changes, input), el("small", "", outcome));
}

/** Creates a `<details>` element. If it replaces an open element with the same ID, it starts open. */
function collapsibleSection(id: string, summary: string, content: HTMLElement): HTMLElement {
  const details = el("details", {id}, el("summary", "", summary), content);
  details.open = document.querySelector<HTMLDetailsElement>(`#${id}`)?.open ?? false;
  return details;
}

/**
 * Moves keyboard focus to the question just answered. Re-rendering removes the clicked button, which would lose focus.
 */
function keepFocusOnQuestion(root: HTMLElement): void {
  const id = document.activeElement?.closest(".questions > li")?.id;
  if (id) requestAnimationFrame(() => root.querySelector<HTMLElement>(`#${id}`)?.focus({preventScroll: true}));
}

function connectionButton({scenario}: Plan): HTMLElement {
  return scenario.connection === "steady"
    ? createScenarioChangeButton(
        "My sites have unreliable WAN links",
        {connection: "unsteady"},
        "WAN links set to unreliable."
      )
    : createScenarioChangeButton(
        "My sites have reliable WAN links",
        {connection: undefined},
        "WAN links set to reliable."
      );
}

function environmentTable({management: {environments = []}}: Plan): HTMLElement {
  const rows = environments.map(({name, workloadClusters, machines, ids, regions}, index) => ({
    Environment: name,
    "Workload clusters": renderExplainableNumber(workloadClusters, `management.environments.${index}.workloadClusters`),
    Machines: renderExplainableNumber(machines, `management.environments.${index}.machines`),
    Regions: formatTruncatedList(regions.flatMap((region) => (region.workloadClusters ? region.name : []))),
    "Managed by": formatTruncatedList(ids)
  }));
  return renderTable("Environments with dedicated management clusters", rows, {id: "environments"});
}
