// Defines the forms for the servers, hosts and reservations that the user has.

import {sort, sum} from "d3-array";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import {getOwnedHardware, type OwnedHosts} from "../../inputs/scenario/approval.js";
import {getHostListKey} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {
  type FormRowValues,
  formatNumberCell,
  type ScenarioChanges,
  type ScenarioFormContext,
  type SettingFormDefinition
} from "../../inputs/scenario/forms/form.js";
import {hostsForm} from "../../inputs/scenario/forms/hosts-form.js";
import {MAX_SERVER_COUNT, type ServerSize} from "../../inputs/scenario/server-spec.js";
import {listOwnedServers} from "../../model/cost/owned-servers.js";
import {createPricingContext} from "../../model/cost/pricing.js";
import {findConfiguration, getServerModelCostParameter, getServerModelId} from "../../model/cost/server-models.js";
import {createNumberReader, createRegionColumns, toOwnedChanges} from "./owned-form-parts.js";

/** Lists the recorded hosts of one kind. */
export const listRecordedHosts = (scenario: Scenario, kind: OwnedHosts["kind"]): OwnedHosts[] =>
  getOwnedHardware(scenario)?.hosts.filter((hosts) => hosts.kind === kind) ?? [];

/** Returns the change that replaces the recorded hosts of one kind. */
export function replaceRecordedHosts(
  scenario: Scenario,
  kind: OwnedHosts["kind"],
  hosts: readonly OwnedHosts[]
): ScenarioChanges {
  const others = getOwnedHardware(scenario)?.hosts.filter((other) => other.kind !== kind) ?? [];
  return toOwnedChanges(scenario, {
    hosts: [...others, ...hosts],
    ...(kind === "servers" && {hostList: getHostListKey(scenario.ownHosts)})
  });
}

const countRange = {min: 0, max: MAX_SERVER_COUNT, integer: true};
const regionOutput = (row: FormRowValues | undefined) =>
  ({name: "name", label: "Region", control: "output", placeholder: row?.region ?? "", width: 2.2}) as const;

function findServerSize(model: string, {scenario, catalog}: ScenarioFormContext): ServerSize | undefined {
  const pricing = createPricingContext(scenario, catalog);
  if (!pricing) return findConfiguration(model);
  const read = (name: string) => evaluateAsNumbers(() => getServerModelCostParameter(name, model, pricing));
  return {cores: read("cores"), memoryGiB: read("memory-gib"), diskTB: read("disk-tb")};
}

/** Lists the servers that the plan counts, and the recorded ones of regions in which it counts none. */
function listCountedServers(scenario: Scenario): OwnedHosts[] {
  const counted = listOwnedServers(scenario);
  const rest = listRecordedHosts(scenario, "servers").filter(({region}) =>
    counted.every((other) => other.region !== region)
  );
  return sort([...counted, ...rest], ({region}) => scenario.regions.findIndex(({name}) => name === region));
}

/** The form that corrects the servers of an approved plan. */
export const deliveredServersForm: SettingFormDefinition = {
  label: "Servers",
  layout: "table",
  list: {
    noun: "server group",
    addText: "Add servers",
    minRows: 1,
    maxRows: 100,
    add(rows, {scenario}) {
      const {name: region = ""} =
        scenario.regions.find(({name}) => rows.every((row) => row.region !== name)) ?? scenario.regions[0] ?? {};
      return [...rows, {...rows[0], region, count: "0", source: JSON.stringify({model: readHosts(rows[0]).model})}];
    }
  },
  columns: ({scenario}) => [
    ...createRegionColumns(scenario),
    {name: "count", label: "Servers"},
    {name: "cores", label: "Cores"},
    {name: "memoryGiB", label: "RAM (GiB)"},
    {name: "diskTB", label: "SSD (TB)"}
  ],
  toRows: (context) =>
    listCountedServers(context.scenario).map((servers) => {
      const size = findServerSize(servers.model ?? "", context);
      return {
        source: JSON.stringify(servers),
        region: servers.region,
        count: formatNumberCell(servers.count),
        cores: formatNumberCell(size?.cores),
        memoryGiB: formatNumberCell(size?.memoryGiB),
        diskTB: formatNumberCell(size?.diskTB)
      };
    }),
  toChanges(rows, context) {
    const merged = new Map<string, OwnedHosts>();
    for (const [row, cells] of rows.entries()) {
      const source = readHosts(cells);
      const read = createNumberReader("Servers", rows, row);
      const count = read("count", "Servers", countRange);
      const entered = getServerModelId({
        cores: read("cores", "Cores", {min: 1, max: 1_024, integer: true, unit: "cores"}),
        memoryGiB: read("memoryGiB", "RAM", {min: 8, max: 32_768, integer: true, unit: "GiB"}),
        diskTB: read("diskTB", "SSD", {min: 0.1, max: 2_000, unit: "TB"})
      });
      const recorded = findServerSize(source.model ?? "", context);
      const model = recorded && getServerModelId(recorded) === entered ? (source.model ?? "") : entered;
      const {region = ""} = cells;

      const key = `${region}/${model}`;
      const earlier = merged.get(key);
      merged.set(key, {...source, ...earlier, kind: "servers", region, model, count: count + (earlier?.count ?? 0)});
    }
    return replaceRecordedHosts(context.scenario, "servers", [...merged.values()]);
  }
};

const readHosts = (row: FormRowValues | undefined): OwnedHosts => JSON.parse(row?.source ?? "{}");

const shortLabels: Readonly<Record<string, string>> = {
  cores: "Cores",
  memoryGiB: "RAM (GiB)",
  diskTB: "Disk (TB)",
  usedPercent: "Used (%)",
  cpuPercent: "CPU (%)",
  diskPercent: "Disk (%)"
};

/** The form for hypervisor hosts that also run other VMs. */
export const existingHostsForm: SettingFormDefinition = {
  ...hostsForm,
  layout: "table",
  hint: () => "Sizes are per host. Enter CPU or disk utilization only if it differs from that of RAM.",
  columns: (context, rows, index) =>
    hostsForm.columns(context, rows, index).map((column) => ({
      ...column,
      label: shortLabels[column.name] ?? column.label,
      width: column.options ? 2.4 : column.name === "memoryGiB" ? 1.25 : 1
    }))
};

/** The form for the servers of a plan that buys its own. They are stored as hosts, like those of `--existing-hosts`. */
export const listedServersForm: SettingFormDefinition = {
  ...existingHostsForm,
  label: "Servers",
  hint: () => "Unused servers are subtracted from the order. Enter their cores, RAM and disk.",
  list: {...(hostsForm.list as Required<SettingFormDefinition>["list"]), noun: "server group", addText: "Add servers"},
  columns: (context, rows, index) =>
    existingHostsForm
      .columns(context, rows, index)
      .filter(({name}) => !name.endsWith("Percent") || rows.some((row) => row[name]))
      .map((column) => (column.name === "hosts" ? {...column, label: "Servers"} : column)),
  // With hosts in the scenario, the automatic choice would be to run on them instead of buying any.
  toChanges: (rows, context) => ({...hostsForm.toChanges(rows, context), hosts: "new"})
};

/** The form that corrects the hosts that an approved plan added to the existing ones. */
export const addedHostsForm: SettingFormDefinition = {
  label: "Added hosts",
  layout: "table",
  columns: (_, rows, index) => [regionOutput(rows[index]), {name: "count", label: "Hosts"}],
  toRows: ({scenario}) =>
    listRecordedHosts(scenario, "listed").map(({region, count}) => ({region, count: formatNumberCell(count)})),
  toChanges(rows, {scenario}) {
    const hosts = listRecordedHosts(scenario, "listed").map((recorded, row) => ({
      ...recorded,
      count: createNumberReader(addedHostsForm.label, rows, row)("count", "Hosts", countRange)
    }));
    return replaceRecordedHosts(scenario, "listed", hosts);
  }
};

/** The form that corrects the VMs that were granted on existing hosts. The reservation changes by the same amount. */
export const reservedVmsForm: SettingFormDefinition = {
  label: "Reserved VMs",
  layout: "table",
  columns: (_, rows, index) => [
    regionOutput(rows[index]),
    {name: "count", label: "VMs"},
    {name: "vcpu", label: "vCPU"},
    {name: "memoryGiB", label: "RAM (GiB)"}
  ],
  toRows: ({scenario}) =>
    listRecordedHosts(scenario, "reserved").flatMap(({region, vms = []}) =>
      vms.map(([count, vcpu, memoryGiB]) => ({
        region,
        count: formatNumberCell(count),
        vcpu: formatNumberCell(vcpu),
        memoryGiB: formatNumberCell(memoryGiB)
      }))
    ),
  toChanges(rows, {scenario}) {
    const hosts = listRecordedHosts(scenario, "reserved").map((recorded): OwnedHosts => {
      const vms = rows.flatMap(({region}, row) => {
        if (region !== recorded.region) return [];
        const read = createNumberReader(reservedVmsForm.label, rows, row);
        const size = {min: 1, max: 10_000};
        return [
          [read("count", "VMs", countRange), read("vcpu", "vCPU", size), read("memoryGiB", "RAM", size)] as const
        ];
      });
      const adjust = (reserved: number | undefined, part: 1 | 2) => {
        const total = (list: OwnedHosts["vms"] = []) => sum(list, (vm) => vm[0] * vm[part]);
        return Math.max(0, (reserved ?? 0) + total(vms) - total(recorded.vms));
      };
      return {...recorded, vcpu: adjust(recorded.vcpu, 1), memoryGiB: adjust(recorded.memoryGiB, 2), vms};
    });
    return replaceRecordedHosts(scenario, "reserved", hosts);
  }
};
