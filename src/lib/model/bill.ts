import type {BillRow} from "../catalog/schemas.js";
import type {Role} from "../catalog/vocabulary.js";
import {product} from "../engine/common-formulas.js";
import {fixedRange, type Range} from "../engine/estimates.js";
import {type Evaluated, figure, type Value} from "../engine/value.js";
import type {FieldKey} from "../scenario/fields.js";

/** What of a line of the bill does not depend on where it stands. Sizes are for one node, or for one instance. */
export interface BillLineSpec {
  readonly role: Role;
  readonly component: string;
  readonly hostsEtcd: boolean;
  readonly nodes: Range<Value>;
  readonly vcpu: Range<Value>;
  readonly memoryGiB: Range<Value>;
  readonly storageGB: Range<Value>;
  /** max(nodes, instances) × size */
  readonly total: {readonly vcpu: Range<Value>; readonly memoryGiB: Range<Value>; readonly storageGB: Range<Value>};
  /** vCPU of each that share no core, where pods run beside etcd; where none do, that is all of a control plane. */
  readonly unsharedVcpu?: Value;
  readonly storageClass: string;
  /** Whose figures the plan's are: the guide's, or the demand's where it asks for more. */
  readonly basis: "guide" | "demand";
  readonly source: string;
}

export interface BillLineValues extends BillLineSpec {
  readonly id: string;
  readonly region: string;
  readonly managementCluster: string | null;
  readonly instances?: Value;
  /** The same with its bounds, where more demand takes more instances and not larger ones. */
  readonly instanceRange?: Range<Value>;
  readonly objectTB?: Range<Value>;
  /** What each of its disks has to do at its busiest, where it is written to; the time of a write is p99, etcd's fsync. */
  readonly iops: Value | null;
  readonly writeMBps?: Value;
  readonly latencyMs: Value | null;
}

export type BillLine = Evaluated<BillLineValues>;

export const BILL = "guide/bill.csv";

type Sizing = Pick<BillLineValues, "nodes" | "vcpu" | "memoryGiB" | "storageGB">;

export function sizedRow(row: BillRow, sizes: Sizing, count: Range<Value>): BillLineSpec {
  const {component, hostsEtcd, storageClass, source} = row;
  const role = row.role as Role;
  return withTotals({role, component, hostsEtcd, storageClass, basis: "guide", source}, sizes, count);
}

export function withTotals(
  row: Omit<BillLineSpec, keyof Sizing | "total">,
  sizes: Sizing,
  count: Range<Value>
): BillLineSpec {
  const total = (what: string, unit: string, size: Range<Value>) =>
    figure(`${row.component}: total ${what}`, unit, product, count, size);
  const {role, component, hostsEtcd, storageClass, basis, source} = row;
  const vcpu = total("vCPU", "vCPU", sizes.vcpu);
  const [memoryGiB, storageGB] = [total("memory", "GiB", sizes.memoryGiB), total("disk", "GB", sizes.storageGB)];
  return {role, component, hostsEtcd, ...sizes, total: {vcpu, memoryGiB, storageGB}, storageClass, basis, source};
}

/** Nodes, or instances of a workload. */
export const unitsOfLine = <V>(line: {
  nodes: Range<V>;
  instances?: V | undefined;
  instanceRange?: Range<V> | undefined;
}): Range<V> => line.instanceRange ?? (line.instances === undefined ? line.nodes : fixedRange(line.instances));

/**
 * The lines of a bill that meet a condition: `role=etcd`, `region=us-east`, alternatives with "|", several joined with
 * "&"; `like=mc1-etcd` stands for all lines sized like that one.
 */
export function filterBillLines(bill: readonly BillLine[], condition: string): BillLine[] {
  const tests = condition.split("&").map((test) => {
    const [key = "", values = ""] = test.split("=");
    return {key, values: values.split("|").map(decodeURIComponent)};
  });
  return bill.filter((line) =>
    tests.every(({key, values}) => (key === "like" ? isLike(bill, line, values) : values.includes(text(line, key))))
  );
}

/** A condition that linesWhere reads; dots are escaped as well, since paths are split at them. */
export function buildLineSelector(tests: Readonly<Record<string, string | readonly string[]>>): string {
  const written = (value: string) => encodeURIComponent(value).replaceAll(".", "%2E");
  return Object.entries(tests)
    .map(([key, values]) => `${key}=${[values].flat().map(written).join("|")}`)
    .join("&");
}

/** Lines with the same key are bought alike: same role, same sizes, wherever they stand. */
export function sizeKey(line: BillLine): string {
  const {role, component, instances, nodes, vcpu, memoryGiB, storageGB, objectTB, iops, latencyMs} = line;
  const ranges = [nodes, vcpu, memoryGiB, storageGB, objectTB].map(
    (range) => range && [range.low, range.plan, range.high]
  );
  return JSON.stringify([role, component, instances, ranges, iops, latencyMs]);
}

function isLike(bill: readonly BillLine[], line: BillLine, ids: readonly string[]): boolean {
  const models = bill.filter(({id}) => ids.includes(id));
  return models.some((model) => sizeKey(model) === sizeKey(line));
}

function text(line: BillLine, key: string): string {
  return String(Object.hasOwn(line, key) ? line[key as keyof BillLine] : "");
}

/** Something the reader of a plan must know; `field` is the input that would change it. */
export interface Notice {
  readonly level: "info" | "warning";
  readonly code: string;
  readonly message: string;
  readonly field?: FieldKey;
  readonly source?: string;
  /** Why the plan cannot be built as it is asked for, and what it takes instead; only where that is so. */
  readonly obstacle?: string;
}
