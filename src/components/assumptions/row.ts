// Renders one fact of "This plan assumes": its inputs, its Confirm button, its bar and the bar's explanation.

import {answerFact, confirmFact, reopenFact} from "../../lib/analyses/decision/assumptions/answers.js";
import {COMMAND_HINT, describeEnd, formatEndTco} from "../../lib/analyses/decision/assumptions/describe.js";
import {listFacts} from "../../lib/analyses/decision/assumptions/facts.js";
import {getQuestion, type Question, type QuestionContext} from "../../lib/analyses/decision/assumptions/questions.js";
import type {Assumption, RangeEnd} from "../../lib/analyses/decision/assumptions/rank.js";
import {
  type Currency,
  convertDollarAmountsInText,
  formatUsdInCurrency,
  getDisplayCurrency
} from "../../lib/common/text/currency.js";
import {upperFirst} from "../../lib/common/text/format.js";
import type {FactId} from "../../lib/inputs/scenario/confirmed.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {paysChargebackRates} from "../../lib/model/cost/chargeback-rates.js";
import {formatSeriesCountQuery} from "../../lib/model/demand/metrics-filter.js";
import {createButton, createSegmentedControl, dimElementWhenStale, el, setText} from "../dom.js";
import {renderCopyableCode} from "../files.js";
import {getSiteRootUrl} from "../site-root.js";
import type {ScenarioStore} from "../state/store.js";
import {createFactBox, type FactBox} from "./fact-box.js";

/** Converts a TCO to its position on the bars' common scale, from 0 to 1. */
export type Scale = (tco: number) => number;

export interface FactRow {
  readonly element: HTMLElement;
  /** Brings the inputs up to date. */
  readonly show: (context: QuestionContext) => void;
  /** Draws the bar. Without a range, the row says that the fact is answered. */
  readonly showRange: (range: Assumption | undefined, scale: Scale) => void;
}

export function createFactRow(id: FactId, store: ScenarioStore): FactRow {
  let context: QuestionContext;
  let question: Question;
  let currency: Currency;
  let isOpen = true;
  /** From the first key until the user leaves the row, its button stays Confirm, although the value already applies. */
  let isEditing = false;
  const boxes: FactBox[] = [];

  // An answer can follow another before its plan has arrived.
  const getCurrent = (): QuestionContext => ({...context, scenario: completeScenario(store.value, store.catalog)});
  const answer = (changes: ScenarioInput) => store.answer(answerFact(id, changes, getCurrent()));

  const label = el("span", "fact-name");
  const printedValue = el("span", "print-only");
  const inputs = el("div", "fact-inputs", printedValue);
  // A drag can change the server whose price the row asks for.
  if (id === "server") dimElementWhenStale(inputs);
  const messages = el("div", "fact-messages");
  const action = createButton("", confirmOrReopen, "text-link fact-action screen-only");
  const range = dimElementWhenStale(el("div", "fact-range"));
  const explanation = el("p", "");
  const query = el("div", "");
  const details = el("div", {class: "fact-details", hidden: ""}, explanation, query);
  const element = el(
    "div",
    {class: "fact", role: "group", "data-fact": id},
    label,
    inputs,
    action,
    range,
    messages,
    details
  );

  function confirmOrReopen(): void {
    const current = getCurrent();
    const isAnswered = !listFacts(current.scenario, current.catalog).open.includes(id);
    const isRefused = element.querySelector('[aria-invalid="true"]');
    if (!isEditing) store.answer((isOpen ? confirmFact : reopenFact)(id, current));
    else if (!isAnswered && !isRefused) store.answer(confirmFact(id, current));
    setEditing(false);
  }

  function setEditing(value: boolean): void {
    if (value === isEditing) return;
    isEditing = value;
    show(getCurrent());
  }
  element.addEventListener("input", () => setEditing(isEditing || isOpen));
  element.addEventListener("focusout", ({relatedTarget}) => {
    // Safari does not give a clicked button the focus.
    if (!element.contains(relatedTarget as Node | null) && !action.matches(":hover")) setEditing(false);
  });

  const createToggle = (text: string, className: string) =>
    Object.assign(createButton(text, toggleDetails, className), {ariaExpanded: String(!details.hidden)});

  function toggleDetails(): void {
    details.hidden = !details.hidden;
    for (const button of element.querySelectorAll("[aria-expanded]")) button.ariaExpanded = String(!details.hidden);
  }

  const filters = {filtered: scenarioFields.metricsFilter.labels?.filtered ?? "", all: "All"};
  const filter =
    id === "metrics" &&
    createSegmentedControl(scenarioFields.metricsFilter.label, filters, undefined, (metricsFilter) =>
      answer({metricsFilter})
    );
  if (filter) inputs.append(filter, createToggle("Series count", "text-link screen-only"));

  function addBox(index: number): FactBox {
    const box = createFactBox(question.inputs[index] as Question["inputs"][number], ({write}, value) => {
      const changes = write(value, store.value);
      return value === undefined ? store.answer(changes) : answer(changes);
    });
    if (filter) query.after(box.element);
    else inputs.append(box.element);
    messages.append(...box.messages);
    return box;
  }

  function show(next: QuestionContext): void {
    context = next;
    const {scenario, catalog} = context;
    question = getQuestion(id, context);
    currency = getDisplayCurrency(scenario);
    const {open, answered} = listFacts(scenario, catalog);
    isOpen = open.includes(id);

    setText(label, question.label);
    inputs.ariaBusy = null;
    setText(printedValue, isOpen ? upperFirst(question.assumed) : "");
    element.ariaLabel = `Assumption: ${question.label}`;
    setText(action, isOpen || isEditing ? "Confirm" : "Reopen");
    action.ariaLabel = `${action.textContent}: ${question.label}`;
    // A value from elsewhere, such as a price book, can answer a fact too.
    const reopened = completeScenario({...scenario, ...reopenFact(id, context)}, catalog);
    action.hidden = !isOpen && !isEditing && !listFacts(reopened, catalog).open.includes(id) && id !== "pods";
    element.dataset.state = isOpen ? "open" : answered.includes(id) ? "answered" : "moot";

    // The storage rates appear with the first key that is typed.
    const isShort = id === "chargeback" && !isEditing && !paysChargebackRates(scenario, catalog.prices);
    const count = isShort ? 2 : question.inputs.length;
    for (const [index, input] of question.inputs.entries()) {
      boxes[index] ??= addBox(index);
      boxes[index].show(input, currency);
    }
    for (const [index, box] of boxes.entries())
      box.element.hidden = index >= count && !box.element.querySelector("input")?.value;

    if (question.command && !query.hasChildNodes()) {
      inputs.append(createToggle("How to read it", "text-link screen-only"));
      query.append(`${COMMAND_HINT}:`, renderCopyableCode(question.command, `${question.label} command`));
    }

    if (!filter) return;
    for (const button of filter.querySelectorAll("button"))
      button.ariaPressed = String(button.value === scenario.metricsFilter);
    const text = formatSeriesCountQuery(scenario);
    if (query.querySelector("code")?.textContent !== text)
      query.replaceChildren(
        "Run this query on a workload cluster's Prometheus, and enter the result:",
        renderCopyableCode(text, "Series count query")
      );
  }

  function renderEnd(end: RangeEnd | undefined, side: "low" | "high"): HTMLElement | undefined {
    return (
      end && el("span", `fact-end ${side}`, createToggle(formatEndTco(end, currency), "number"), ` ${describeEnd(end)}`)
    );
  }

  function showRange(assumption: Assumption | undefined, scale: Scale): void {
    const focused = [...range.querySelectorAll("button")].indexOf(document.activeElement as HTMLButtonElement);
    const {tco = 0, low, high} = assumption ?? {};
    for (const [name, value] of Object.entries({low: low?.tco ?? tco, high: high?.tco ?? tco}))
      range.style.setProperty(`--${name}`, String(scale(value)));

    const note = assumption
      ? describeNoEffect(question)
      : element.dataset.state === "moot"
        ? "Included in the chargeback rates"
        : "Answered";
    const ends = low || high ? [renderEnd(low, "low"), renderEnd(high, "high")] : el("span", "fact-end high", note);
    range.classList.toggle("empty", !assumption);
    range.replaceChildren(assumption ? el("div", "fact-bar", el("i", "")) : "", el("div", "fact-ends", ends));
    range.ariaBusy = null;
    range.querySelectorAll("button")[focused]?.focus();

    const examples = [low, high].flatMap((end) =>
      end ? `The TCO is ${formatUsdInCurrency(end.tco, currency)} ${end.values ? `at ${end.values}` : end.at}. ` : []
    );
    const {why, source} = question.row;
    const title = context.catalog.sources.find((row) => row.id === source)?.title;
    explanation.replaceChildren(
      examples.length ? el("b", "", "The bar's ends are examples, not bounds. ") : "",
      ...examples,
      `${convertDollarAmountsInText(why, currency)}. Source: `,
      el("a", {href: `${getSiteRootUrl()}pages/measurements.html#${source}`}, title)
    );
  }
  return {element, show, showRange};
}

const describeNoEffect = ({examples}: Question): string => `Same TCO ${examples[0]?.at}`;
