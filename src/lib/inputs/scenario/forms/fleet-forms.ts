// Defines the forms for the lists that describe a fleet: regions, profiles, environments, milestones and hosts.

import {omitDayIfFirstOfMonth, parseDate} from "../../../common/text/dates.js";
import {formatCount} from "../../../common/text/format.js";
import {
  type ClusterProfileFormRow,
  createClusterProfileFormRow,
  findClusterProfileFormError,
  generateRowName,
  parseClusterProfileFormRows,
  toClusterProfileFormRows
} from "../drafts.js";
import {type FleetSizeMilestone, joinHostTypes, listHostTypes} from "../field-kinds.js";
import {type Scenario, scenarioFields} from "../fields.js";
import {eventClusterRange, formatGrowthEvent, listGrowthEvents} from "../growth-events.js";
import {parseMilestoneRows} from "../milestones.js";
import {parseMilestonesTable} from "../milestones-table.js";
import {allowedControlPlaneReplicaCounts, sumClustersAndMachinesInProfiles} from "../parse.js";
import {
  formatProfileGrowth,
  indexProfileGrowth,
  PROFILE_GROWTH_REQUIREMENT,
  type ProfileGrowth,
  parseProfileGrowth
} from "../profile-growth.js";
import {
  type FormColumn,
  FormError,
  type FormOption,
  type FormRowValues,
  formatNumberCell,
  joinCheckedValues,
  parseNumberCell,
  type SettingFormDefinition,
  splitCheckedValues,
  toFormOptions,
  toValidatedScenarioChanges
} from "./form.js";
import {asShareDrafts, followRenames, rebalance} from "./list-rows.js";
import {regionFormsBySetting} from "./region-forms.js";

/**
 * Builds a cluster profile from the fleet's average cluster, so that adding the first profile barely changes the plan.
 */
function createFirstProfile({clusters, machines, controlPlaneMachines, machineDeployments}: Scenario): FormRowValues[] {
  const size = Math.round(machines / clusters);
  const controlPlane = size < controlPlaneMachines ? 1 : controlPlaneMachines;
  const workers = size - controlPlane;
  return toClusterProfileFormRows([
    {name: "standard", clusters, controlPlaneMachines: controlPlane, workers, machineDeployments}
  ]);
}

const profilesForm: SettingFormDefinition = {
  label: scenarioFields.classes.label,
  layout: "cards",
  hint({scenario: {classes, clusters, machines}}) {
    if (!classes.length) return "Use profiles if your clusters differ in size, such as edge sites and data centers.";
    return `The profiles set the fleet size: ${formatCount(clusters, "clusters")}, ${formatCount(machines, "machines")}.`;
  },
  list: {
    noun: "profile",
    maxRows: scenarioFields.classes.maxItems,
    add: (rows, {scenario}) =>
      rows.length
        ? [...rows, createClusterProfileFormRow(rows as ClusterProfileFormRow[])]
        : createFirstProfile(scenario)
  },
  columns: () => [
    {name: "name", label: "Name"},
    {name: "clusters", label: "Clusters"},
    {
      name: "controlPlaneMachines",
      label: "Control plane machines",
      control: "select",
      options: allowedControlPlaneReplicaCounts.map((count) => [
        String(count),
        count ? String(count) : "0 (managed or hosted)"
      ])
    },
    {name: "workers", label: "Workers per cluster"},
    {name: "machineDeployments", label: "MachineDeployments"}
  ],
  toRows: ({scenario}) => toClusterProfileFormRows(scenario.classes),
  toChanges(rows, {scenario}) {
    if (!rows.length)
      return {
        classes: undefined,
        ...(scenario.classes.length > 0 && sumClustersAndMachinesInProfiles(scenario.classes))
      };

    const {label} = scenarioFields.classes;
    const problem = findClusterProfileFormError(rows as ClusterProfileFormRow[]);
    if (problem) throw new FormError(problem.includes(label) ? problem : problem.replace(/^Row/, `${label}, row`));
    const classes = parseClusterProfileFormRows(rows as ClusterProfileFormRow[]);
    return {classes, ...followRenames(scenario, "classes", classes)};
  }
};

const profileGrowthForm: SettingFormDefinition = {
  label: scenarioFields.profileGrowth.label,
  layout: "cards",
  hint: () => "Enter a target cluster count, an annual rate such as 30%, or none.",
  columns: ({scenario}) => scenario.classes.map(({name}) => ({name, label: name, placeholder: "Like the fleet"})),
  toRows({scenario}) {
    const growth = indexProfileGrowth(scenario.profileGrowth);
    const describe = (own?: ProfileGrowth) => (own ? formatProfileGrowth(own) : "");
    return [Object.fromEntries(scenario.classes.map(({name}) => [name, describe(growth.get(name))]))];
  },
  toChanges([row = {}]) {
    const entries = Object.entries(row).flatMap(([name, text]) => {
      if (!text.trim()) return [];
      const growth = parseProfileGrowth(text);
      if (!growth)
        throw new FormError(`The growth of ${name} must be ${PROFILE_GROWTH_REQUIREMENT}, got ${text}.`, {
          row: 0,
          column: name
        });
      return `${name}:${formatProfileGrowth(growth)}`;
    });
    return toValidatedScenarioChanges("profileGrowth", entries);
  }
};

const isByShare = (rows: readonly FormRowValues[]): boolean => rows[0]?.unit !== "clusters";

const environmentsForm: SettingFormDefinition = {
  label: scenarioFields.environments.label,
  layout: "cards",
  hint: () => "List production first. By default, each environment gets its own management clusters.",
  list: {
    noun: "environment",
    maxRows: scenarioFields.environments.maxItems,
    add(rows) {
      if (!rows.length)
        return [
          {name: "production", percent: "70", unit: "share"},
          {name: "test", percent: "30", unit: "share"}
        ];
      const name = generateRowName("environment", asShareDrafts(rows));
      return isByShare(rows)
        ? rebalance([...rows, {name, unit: "share"}])
        : [...rows, {name, clusters: "1", unit: "clusters"}];
    },
    afterRemove: (rows) => (isByShare(rows) ? rebalance(rows) : rows)
  },
  columns({scenario}, rows, index) {
    const others = rows.toSpliced(index, 1).filter(({sharesWith}) => !sharesWith);
    const sharing: FormOption[] = [
      ["", "Dedicated"],
      ...others.map(({name = ""}): FormOption => [name, `Shared with ${name}`])
    ];
    const units: FormOption[] = [
      ["share", "Share of the fleet"],
      ["clusters", "Cluster count"]
    ];
    const checkboxes = (name: "regions" | "classes", label: string): FormColumn[] => {
      const options = toFormOptions(scenario[name].map((item) => item.name));
      return options.length > 1 ? [{name, label, control: "checkboxes", options, width: "full"}] : [];
    };
    return [
      {name: "name", label: "Name"},
      {name: "sharesWith", label: "Management clusters", control: "select", options: sharing},
      {name: "unit", label: "Sized by", control: "select", options: units},
      {
        ...(isByShare(rows) ? {name: "percent", label: "Share (%)"} : {name: "clusters", label: "Clusters"}),
        placeholder: "Auto"
      },
      ...checkboxes("regions", "Only in these regions"),
      ...checkboxes("classes", "Only these profiles")
    ];
  },
  toRows: ({scenario}) =>
    scenario.environments.map(({name, share, clusters, regions, classes, sharesWith = ""}) => ({
      name,
      sharesWith,
      unit: clusters ? "clusters" : "share",
      percent: formatNumberCell(share && Number((share * 100).toPrecision(12))),
      clusters: formatNumberCell(clusters),
      regions: joinCheckedValues(regions),
      classes: joinCheckedValues(classes)
    })),

  /** Applies the edited row's unit (percentage or cluster count) to every environment. */
  afterEdit: (rows, index) => rows.map((row) => ({...row, unit: rows[index]?.unit ?? "share"})),
  toChanges(rows) {
    const environments = rows.map(({name = "", sharesWith, regions, classes}, row) => {
      const location = `${scenarioFields.environments.label}, row ${row + 1}`;
      const size = isByShare(rows)
        ? parseNumberCell(rows, {row, column: "percent"}, `${location}: Share`, {min: 0, max: 100, unit: "%"})
        : parseNumberCell(rows, {row, column: "clusters"}, `${location}: Clusters`, scenarioFields.clusters);
      return {
        name,
        ...(size !== undefined && (isByShare(rows) ? {share: size / 100} : {clusters: size})),
        ...(regions && {regions: splitCheckedValues(regions)}),
        ...(classes && {classes: splitCheckedValues(classes)}),
        ...(sharesWith && {sharesWith})
      };
    });
    return toValidatedScenarioChanges("environments", environments);
  }
};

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
  fromTable(text) {
    const parsed = parseMilestonesTable(text);
    if ("problem" in parsed) throw new FormError(`${scenarioFields.milestones.label}, ${parsed.problem}.`);
    return parsed.milestones.map(toMilestoneRow);
  },
  toChanges(rows) {
    const tableRows = rows.map(({date = "", clusters = "", machines = ""}, index) => ({
      place: `row ${index + 1}`,
      cells: [date, clusters, machines].map((cell) => cell.trim())
    }));
    const parsed = parseMilestoneRows(
      tableRows.filter(({cells}) => cells.some(Boolean)),
      {written: "typed"}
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

const {max} = scenarioFields.ownHosts;
const hostColumns = [
  {name: "hosts", label: "Hosts", min: 1, max, integer: true},
  {name: "cores", label: "Cores per host", min: 0, max, unit: "cores"},
  {name: "memoryGiB", label: "RAM per host (GiB)", min: 0, max, unit: "GiB"},
  {name: "diskTB", label: "Disk per host (TB)", min: 0, max, unit: "TB"},
  {name: "usedPercent", label: "Utilization (%)", min: 0, max: 100, unit: "%"},
  {name: "cpuPercent", label: "CPU utilization (%)", min: 0, max: 100, unit: "%"}
];

const hostsForm: SettingFormDefinition = {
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

const residencyForm: SettingFormDefinition = {
  label: scenarioFields.residency.label,
  layout: "cards",
  columns: ({scenario}) => [
    {
      name: "regions",
      label: "Require in-region management for",
      control: "checkboxes",
      options: toFormOptions(scenario.regions.map(({name}) => name)),
      width: "full"
    }
  ],
  toRows: ({scenario}) => [{regions: joinCheckedValues(scenario.residency)}],
  toChanges: ([row]) => toValidatedScenarioChanges("residency", splitCheckedValues(row?.regions))
};

export const fleetFormsBySetting = {
  ...regionFormsBySetting,
  profileGrowth: profileGrowthForm,
  classes: profilesForm,
  environments: environmentsForm,
  milestones: milestonesForm,
  growthEvents: growthEventsForm,
  ownHosts: hostsForm,
  residency: residencyForm
} satisfies Record<string, SettingFormDefinition>;
