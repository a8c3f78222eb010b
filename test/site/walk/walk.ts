// Walks through the site as a planning meeting would: in a seeded random order, or along given steps.

import {cumsum, randomLcg} from "d3";
import {expect} from "vitest";
import {formatScenarioQuery} from "../../../src/lib/inputs/scenario/link.js";
import {referenceCases} from "../../answers/cases.js";
import {catalog} from "../../support/library.js";
import {assumptionActions} from "./assumption-actions.js";
import {checkScreen, checks} from "./checks.js";
import {designActions} from "./design-actions.js";
import {documentActions} from "./document-actions.js";
import {fleetActions} from "./fleet-actions.js";
import {Meeting} from "./meeting.js";
import {notebookActions} from "./notebook-actions.js";
import {checkOtherOptions, optionActions} from "./option-actions.js";
import {regionActions} from "./region-actions.js";
import {compareFigures, hasNoPlan} from "./screen.js";

const actions = {
  ...fleetActions,
  ...regionActions,
  ...designActions,
  ...assumptionActions,
  ...notebookActions,
  ...optionActions,
  ...documentActions
};
const starts = ["Example", "Bank", "Retailer", "Telco", "Cloud", "Insurer", "Manufacturer"];

/** Takes steps such as "Bank; provider aws; check reverse", and fails on any fault. The first names a reference plan. */
export function replay(script: string): Promise<Meeting> {
  const [start = "", ...steps] = script.split(/;\s*/);
  return hold(start, async (meeting) => {
    for (const step of steps) await take(meeting, step);
  });
}

/** Takes `length` random actions with checks between them, and fails with the steps to replay. */
export function walk(seed: number, length: number): Promise<Meeting> {
  // The first draws of neighboring seeds would be nearly the same.
  const random = randomLcg(Math.abs(Math.sin(seed)));
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)];

  return hold(starts[seed % starts.length] ?? "", async (meeting) => {
    const countActions = () => meeting.steps.filter((step) => !step.startsWith("check ")).length - 1;
    let linkAt = length * random();
    while (countActions() < length && !hasNoPlan(meeting.now)) {
      const name = pickAction(meeting.title, random());
      await goToPage(meeting, actions[name]?.on);
      const argument = pick((await actions[name]?.list?.(meeting)) ?? [""]);
      if (argument === undefined) continue;

      await take(meeting, `${name} ${argument}`.trim());
      const check = pickCheck(meeting, name, random());
      if (check) await take(meeting, `check ${check}`);
      if (countActions() > linkAt) {
        linkAt = Number.POSITIVE_INFINITY;
        await take(meeting, "check link");
      }
    }

    await goToPage(meeting, "Overview");
    for (const step of [
      "check link",
      "check files",
      "check leftovers",
      `page ${pick(["Cost", "Decision memo"])}`,
      "check sheet"
    ])
      await take(meeting, step);
  });
}

/** People tend to finish with a page before they leave it. */
function pickAction(title: string, roll: number): string {
  const totals = cumsum(
    Object.values(actions),
    ({weight = 1, on}) => weight * (on && on !== title ? 0.7 : on === "BOM" ? 3 : 1)
  );
  return Object.keys(actions)[totals.findIndex((total) => total > roll * Number(totals.at(-1)))] ?? "";
}

function pickCheck({before, now, reverse}: Meeting, name: string, roll: number): string | undefined {
  if (actions[name]?.breaksPlan) return "reverse-later";
  if (!compareFigures(before, now) || !now.canUndo) return undefined;
  // The provider decides more defaults than any other control.
  if (reverse && roll < (name === "provider" ? 0.6 : 0.2)) return "reverse-later";
  if (reverse && roll < 0.35) return "reverse";
  return roll > 0.85 && !actions[name]?.skipsUndo ? "undo" : undefined;
}

async function hold(start: string, proceed: (meeting: Meeting) => Promise<void>): Promise<Meeting> {
  if (!starts.includes(start)) throw new Error(`a walk must start with one of ${starts.join(", ")}, got "${start}"`);

  const {input} = referenceCases[start.toLowerCase() as keyof typeof referenceCases]();
  const meeting = await Meeting.open(start === "Example" ? "" : formatScenarioQuery(input, catalog));
  meeting.steps.push(start);
  await proceed(meeting).catch((error: Error) => meeting.report("could not continue", error.message.slice(0, 500)));
  if (meeting.faults.length)
    expect.fail([`npm run fuzz -- walks "${meeting.steps.join("; ")}"`, ...meeting.faults].join("\n"));
  return meeting;
}

async function take(meeting: Meeting, step: string): Promise<void> {
  const [, name = "", argument = ""] = /^(\S+) ?(.*)$/.exec(step) ?? [];
  const action = actions[name];
  await goToPage(meeting, action?.on);
  meeting.steps.push(step);
  if (name === "check" && checks[argument]) return checks[argument](meeting);
  if (!action) throw new Error("there is no such step");

  meeting.before = meeting.now;
  meeting.reverse = undefined;
  await action.run(meeting, argument);
  meeting.now = await meeting.lookAtTop();
  checkScreen(meeting, action);
  checkOtherOptions(meeting, name);
}

async function goToPage(meeting: Meeting, title: string | undefined): Promise<void> {
  if (title && title !== meeting.title) await take(meeting, `page ${title}`);
}
