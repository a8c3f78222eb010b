// Defines the form for the hosts that the user has.

import {joinHostTypes, listHostTypes} from "../field-kinds.js";
import {scenarioFields} from "../fields.js";
import {
  FormError,
  formatNumberCell,
  parseNumberCell,
  type SettingFormDefinition,
  toFormOptions,
  toValidatedScenarioChanges
} from "./form.js";

const {max} = scenarioFields.ownHosts;
const hostColumns = [
  {name: "hosts", label: "Hosts", min: 1, max, integer: true},
  {name: "cores", label: "Cores per host", min: 0, max, unit: "cores"},
  {name: "memoryGiB", label: "RAM per host (GiB)", min: 0, max, unit: "GiB"},
  {name: "diskTB", label: "Disk per host (TB)", min: 0, max, unit: "TB"},
  {name: "usedPercent", label: "Utilization (%)", min: 0, max: 100, unit: "%"},
  {name: "cpuPercent", label: "CPU utilization (%)", min: 0, max: 100, unit: "%"},
  {name: "diskPercent", label: "Disk utilization (%)", min: 0, max: 100, unit: "%"}
];

export const hostsForm: SettingFormDefinition = {
  label: scenarioFields.ownHosts.label,
  layout: "cards",
  hint: () => "Enter the hosts that each region has. Headroom checks whether the plan fits, and for how long.",
  list: {
    noun: "host type",
    maxRows: scenarioFields.ownHosts.sizes * scenarioFields.regions.maxItems,
    add: (rows) => [...rows, {}]
  },
  columns({scenario}) {
    const columns = hostColumns.map(({name, label}) => ({name, label}));
    if (scenario.regions.length < 2) return columns;
    const options = toFormOptions(scenario.regions.map(({name}) => name));
    return [
      ...columns,
      {name: "region", label: "Region", control: "select", options: [["", "Every region"], ...options]}
    ];
  },
  toRows: ({scenario}) =>
    listHostTypes(scenario.ownHosts).map(({region, spec}) => ({
      ...Object.fromEntries(hostColumns.map(({name}) => [name, formatNumberCell(spec[name])])),
      ...(region && {region})
    })),
  toChanges(rows) {
    const nonEmptyRows = [...rows.keys()].filter((row) => hostColumns.some(({name}) => rows[row]?.[name]?.trim()));
    const parseRow = (row: number) =>
      hostColumns.flatMap(({name, label, ...options}) => {
        const cell = {row, column: name};
        const subject = `${scenarioFields.ownHosts.label}, row ${row + 1}: ${label}`;
        const value = parseNumberCell(rows, cell, subject, options);
        if (value !== undefined) return [[name, value] as const];

        if (name === "hosts") throw new FormError(`${subject} is required, such as 4.`, cell);
        if (rows.some((other) => other[name]?.trim()))
          throw new FormError(`${subject} is required, because another row has it.`, cell);
        return [];
      });
    const types = nonEmptyRows.map((row) => ({
      region: rows[row]?.region ?? "",
      spec: Object.fromEntries(parseRow(row))
    }));
    return toValidatedScenarioChanges("ownHosts", joinHostTypes(types));
  }
};
