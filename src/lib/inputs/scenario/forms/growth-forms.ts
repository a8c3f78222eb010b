// Defines the forms for the lists that describe growth: milestones and one-time events.

import {omitDayIfFirstOfMonth, parseDate} from "../../../common/text/dates.js";
import type {FleetSizeMilestone} from "../field-kinds.js";
import {scenarioFields} from "../fields.js";
import {eventClusterRange, formatGrowthEvent, listGrowthEvents} from "../growth-events.js";
import {parseMilestoneRows} from "../milestones.js";
import {
  FormError,
  type FormRowValues,
  formatNumberCell,
  parseNumberCell,
  type SettingFormDefinition,
  toValidatedScenarioChanges
} from "./form.js";

function toMilestoneRow({date, clusters, machines}: FleetSizeMilestone): FormRowValues {
  return {date: date.replace(/-01$/, ""), clusters: formatNumberCell(clusters), machines: formatNumberCell(machines)};
}

const milestonesForm: SettingFormDefinition = {
  label: scenarioFields.milestones.label,
  layout: "table",
  hint: () =>
    "Enter a date and cluster count per milestone, in date order, or paste a table. If you omit the machine count, the average cluster size stays the same.",
  list: {noun: "milestone", maxRows: scenarioFields.milestones.maxItems, add: (rows) => [...rows, {}]},
  columns: () => [
    {name: "date", label: "Date", placeholder: "YYYY-MM", width: 1.3},
    {name: "clusters", label: "Clusters"},
    {name: "machines", label: "Machines", placeholder: "Auto"}
  ],
  toRows: ({scenario}) => scenario.milestones.map(toMilestoneRow),
  toChanges(rows) {
    const tableRows = rows.map(({date = "", clusters = "", machines = ""}, index) => ({
      place: `row ${index + 1}`,
      cells: [date, clusters, machines].map((cell) => cell.trim())
    }));
    const parsed = parseMilestoneRows(
      tableRows.filter(({cells}) => cells.some(Boolean)),
      {written: "box"}
    );
    if ("problem" in parsed) throw new FormError(`${scenarioFields.milestones.label}, ${parsed.problem}.`);
    return {milestones: parsed.milestones.length ? parsed.milestones : undefined};
  }
};

const growthEventsForm: SettingFormDefinition = {
  label: scenarioFields.growthEvents.label,
  layout: "table",
  hint: () => "Clusters that join at once, such as in an acquisition, on top of the other growth.",
  list: {
    noun: "event",
    addText: "Add a one-time event",
    maxRows: scenarioFields.growthEvents.maxItems,
    add: (rows) => [...rows, {}]
  },
  columns: () => [
    {name: "date", label: "Date", placeholder: "YYYY-MM"},
    {name: "clusters", label: "Added clusters"}
  ],
  toRows: ({scenario}) =>
    listGrowthEvents(scenario.growthEvents).map(({date, clusters}) => ({
      date: omitDayIfFirstOfMonth(date),
      clusters: formatNumberCell(clusters)
    })),
  toChanges(rows) {
    const entries = rows.flatMap(({date: text = ""}, row) => {
      const location = `${scenarioFields.growthEvents.label}, row ${row + 1}`;
      const cell = {row, column: "clusters"};
      const clusters = parseNumberCell(rows, cell, `${location}: Added clusters`, eventClusterRange);
      if (!text.trim() && !clusters) return [];

      const parsed = parseDate(text.trim());
      if ("problem" in parsed) throw new FormError(`${location}: Date ${parsed.problem}.`, {row, column: "date"});
      return clusters ? formatGrowthEvent({date: parsed.date, clusters}) : [];
    });
    return toValidatedScenarioChanges("growthEvents", entries);
  }
};

export const growthFormsBySetting = {
  milestones: milestonesForm,
  growthEvents: growthEventsForm
} satisfies Record<string, SettingFormDefinition>;
