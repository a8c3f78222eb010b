// Turns an ambiguity in a fleet list into one question. Each answer's totals come from importing the list with it.

import {toSheetChoice} from "../../lib/common/text/sheets.js";
import {CellError} from "../table/cell-numbers.js";
import type {ImportChoices} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, toOneLine} from "../table/messages.js";

/** Several readings of a list. */
export interface Ambiguity {
  readonly text: string;
  readonly answers: readonly Omit<Answer, "totals">[];
  /** The index of the answer that the reading uses. It is `undefined` if the user must choose. */
  readonly chosen?: number | undefined;
}

export interface Answer {
  readonly label: string;
  readonly choices: ImportChoices;
  /** The fleet's size with this answer, such as "140 clusters and 3,100 machines". */
  readonly totals: string;
}

export interface Question {
  readonly text: string;
  readonly answers: readonly Answer[];
  /** The answer that the import uses, if it has one. */
  readonly chosen: Answer | undefined;
}

/** The error for a list that cannot be imported until the user answers a question. */
export class OpenQuestionError extends Error {
  readonly question: Question;

  constructor(question: Question, tables: InventoryImportLookupTables) {
    super(
      formatInventoryImportMessage(tables, "clusters/ambiguous", {
        question: question.text,
        answers: describeAnswers(question.answers, tables)
      })
    );
    this.question = question;
  }
}

/**
 * Returns the question for an ambiguity, without the answers that give no valid fleet. An answer stays if it only has
 * cells to fill in.
 *
 * @param count Returns the totals of the list with some choices, or throws if they are invalid.
 * @throws the first answer's error if no answer is valid
 */
export function createQuestion(
  {text, answers, chosen}: Ambiguity,
  count: (choices: ImportChoices) => string
): Question {
  const errors: unknown[] = [];
  const counted = answers.map((answer) => {
    try {
      return {...answer, totals: count(answer.choices)};
    } catch (error) {
      errors.push(error);
      return error instanceof CellError && error.lacksNumber
        ? {...answer, totals: "some rows need a count"}
        : undefined;
    }
  });
  if (errors.length === answers.length) throw errors[0];
  return {text, answers: counted.flatMap((answer) => answer ?? []), chosen: counted[chosen ?? -1]};
}

/** Returns the pairs that give some columns one field or rule. */
export const mapHeadings = (value: string, columns: readonly {readonly heading: string}[]): Record<string, string> =>
  Object.fromEntries(columns.map(({heading}) => [heading, value]));

/** Returns some choices with later ones on top. */
export const mergeChoices = <Choices extends ImportChoices>(earlier: Choices, later: ImportChoices): Choices => ({
  ...earlier,
  ...later,
  columns: {...earlier.columns, ...later.columns},
  cells: {...earlier.cells, ...later.cells}
});

export const formatColumnChoices = (columns: Readonly<Record<string, string>>): string =>
  Object.entries(columns)
    .map(([heading, field]) => `${toOneLine(heading)}=${field}`)
    .join();

function formatFlag({columns = {}, cells, sheets}: ImportChoices): string {
  if (sheets) return `--sheets "${sheets.map(toSheetChoice).join()}"`;
  return cells ? `--cells "${formatColumnChoices(cells)}"` : `--columns "${formatColumnChoices(columns)}"`;
}

/** Lists answers with their totals and flags. */
export function describeAnswers(answers: readonly Answer[], tables: InventoryImportLookupTables): string {
  const describe = ({label, totals, choices}: Answer) =>
    formatInventoryImportMessage(tables, "clusters/answer", {label, totals, flag: formatFlag(choices)});
  return answers.map(describe).join(". ");
}
