import {sum} from "d3-array";
import type {PriceBook} from "../catalog/price-books.js";
import type {PriceRow, ShapeRow} from "../catalog/price-schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {type Commitment, commitments} from "../catalog/vocabulary.js";
import {HOURS_PER_MONTH} from "../engine/common-formulas.js";
import type {bounds} from "../engine/estimates.js";
import {gbToGib} from "../engine/formula-compiler.js";
import {memoize} from "../engine/memoize.js";
import type {Value} from "../engine/value.js";
import {ruleValue} from "../model/catalog-lookup.js";
import type {Scenario} from "../scenario/fields.js";
import {formatList, formatNumber} from "../text/format.js";
import type {MessageParams} from "../text/message-template.js";
import {pricesOf, usdOf} from "./pricing.js";

export interface Need {
  readonly vcpu: number;
  readonly memoryGiB: number;
  /** Block storage in GB (10^9 B); 0 for none. */
  readonly storageGB: number;
  /** GB that its system takes, for which it has a disk of its own where it starts from no other. */
  readonly systemGB: number;
  readonly iops: number | null;
  /** What is written at the busiest, in MB/s. */
  readonly writeMBps?: number;
  /** Longest time of a write in ms (WAL fsync p99), where the line has a target. */
  readonly latencyMs: number | null;
  /** Whether it hosts etcd or a control plane: no shared cores, and local disks are said to be ephemeral. */
  readonly critical: boolean;
  readonly hostsEtcd: boolean;
  /** Whether a unit that no instance is large enough for may be split into equal parts. */
  readonly divisible: boolean;
}

/** A disk for a node: a volume, or the local disks of the instance. */
export interface DiskChoice {
  /** The last part of a volume's id, "local" for local NVMe, "none" where no data is kept. */
  readonly volume: string;
  readonly sizeGiB: number;
  /** IOPS paid for beyond the included ones. */
  readonly extraIops: number;
  readonly usdPerMonth: number;
}

/** An instance with a disk that satisfies a need, `parts` of them for each unit. */
export interface Candidate {
  readonly instance: string;
  readonly parts: number;
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly disk: DiskChoice;
  /** The disk that it starts from, where that is not the one with its data. */
  readonly system: DiskChoice | null;
  /** The id of the instance's price, and whether it is of a shorter term than asked for. */
  readonly priceId: string;
  readonly shorterTerm: boolean;
  readonly allUpfront: boolean;
  /** USD a month for one unit with its disk. */
  readonly usdPerMonth: number;
}

/** Why an instance was not chosen, in words: "m6i.2xlarge: 32 GiB < 64 GiB". */
interface Rejection {
  readonly instance: string;
  readonly reason: string;
}

export interface FitOf {
  readonly lineId: string;
  readonly region: string;
  readonly priceRegion: string;
  readonly chosen: Readonly<Record<(typeof bounds)[number], Candidate>>;
  /** The next cheapest that also fit. */
  readonly runnersUp: readonly Candidate[];
  /** Some that do not, the nearest misses first. */
  readonly rejected: readonly Rejection[];
  /** What is paid for and not asked for, for one unit of the plan. */
  readonly stranded: {readonly vcpu: number; readonly memoryGiB: number};
  readonly warnings: readonly ("ephemeral-etcd" | "shorter-term" | "latency-unknown")[];
}

const MOST_PARTS = 64;
const RUNNERS_UP = 3;

/** The cheapest first. */
export type Fitted =
  | {readonly chosen: Candidate; readonly runnersUp: readonly Candidate[]; readonly rejected: readonly Rejection[]}
  | ({readonly chosen: null; readonly rejected: readonly Rejection[]} & NoFit);

/** Ties go to fewer vCPU, then less memory, then the id. */
export const fitLine = memoize(search, (need, market) => [market, keyOf(need)]);

function keyOf({vcpu, memoryGiB, storageGB, systemGB, iops, writeMBps, latencyMs, critical, divisible}: Need): string {
  return `${vcpu} ${memoryGiB} ${storageGB} ${systemGB} ${iops} ${writeMBps} ${latencyMs} ${critical} ${divisible}`;
}

/** A unit that is too large for any instance is bought in the fewest equal parts that fit, where it may be. */
function search(need: Need, market: Market): Fitted {
  for (let parts = 1; parts <= (need.divisible ? MOST_PARTS : 1); parts++) {
    const part = partOf(need, parts);
    const [chosen, ...runnersUp] = candidatesFor(part, market, parts);
    if (chosen) return {chosen, runnersUp, rejected: rejectionsOf(part, market, chosen)};
  }
  return {chosen: null, ...whyNoInstance(need, market), rejected: rejectionsOf(need, market)};
}

function partOf(need: Need, parts: number): Need {
  const {vcpu, memoryGiB, storageGB, iops, writeMBps = 0} = need;
  const share = {vcpu: vcpu / parts, memoryGiB: memoryGiB / parts, storageGB: storageGB / parts};
  return {...need, ...share, writeMBps: writeMBps / parts, iops: iops === null ? null : iops / parts};
}

/** The cheapest candidates. Offers come in the order of their price, so that the search ends where it must. */
function candidatesFor(need: Need, market: Market, parts: number, like?: Candidate): Candidate[] {
  const all = disksFor(need, market.volumes);
  const data = like ? all.filter(({volume}) => kindOf(volume, market) === kindOf(like.disk.volume, market)) : all;
  const sold = {data, system: systemDisksFor(need, market.volumes), local: (like?.disk.volume ?? "local") === "local"};
  const best: {offer: Offer; disks: Disks; usd: number}[] = [];
  for (const offer of market.offers) {
    const dearest = best[RUNNERS_UP];
    if (dearest && offer.usdPerMonth > dearest.usd) break;
    if (!isLargeEnough(need, offer.shape) || (like && !isAlike(offer, like))) continue;
    const disks = cheapestDisks(need, offer.shape, sold);
    if (!disks) continue;
    best.push({offer, disks, usd: offer.usdPerMonth + disks.usdPerMonth});
    best.sort((a, b) => a.usd - b.usd || smallestFirst(a.offer.shape, b.offer.shape));
    best.length = Math.min(best.length, RUNNERS_UP + 1);
  }
  return best.map(({offer: {shape, row, shorterTerm}, disks: {disk, system}, usd}) => {
    const {instance, vcpu, memoryGiB} = shape;
    const paid = {priceId: row.id, shorterTerm, allUpfront: row.allUpfront, usdPerMonth: parts * usd};
    return {instance, parts, vcpu, memoryGiB, disk, system, ...paid};
  });
}

/** Enough vCPU and memory; what hosts etcd or a control plane shares its cores with nobody. */
function isLargeEnough({vcpu, memoryGiB, critical}: Need, shape: ShapeRow): boolean {
  return shape.vcpu >= vcpu && shape.memoryGiB >= memoryGiB && !(critical && shape.sharedCores);
}

function isAlike({shape, row}: Offer, {vcpu, memoryGiB, allUpfront}: Candidate): boolean {
  return shape.vcpu >= vcpu && shape.memoryGiB >= memoryGiB && row.allUpfront === allUpfront;
}

/** Disks of fixed sizes are of one kind, whatever their size. */
function kindOf(name: string, {volumes}: Market): string {
  return volumes.some((priced) => priced.name === name && priced.disk.length) ? "fixed" : name;
}

/** The cheapest for a larger need that is like a candidate: no smaller, as many parts, the kind of disk and the way to pay. */
export function fitLike(candidate: Candidate, need: Need, market: Market): Candidate | undefined {
  const {parts} = candidate;
  return candidatesFor(partOf(need, parts), market, parts, candidate)[0];
}

/** The same instance, parts and kind of disk for a smaller need, the disk as large as that asks for. */
export function refit(candidate: Candidate, need: Need, {volumes}: Market): Candidate {
  const {disk, parts, usdPerMonth} = candidate;
  const volume = volumes.find(({name}) => name === disk.volume);
  const smaller = volume && diskOf(partOf(need, parts), volume);
  if (!smaller) return candidate;
  return {...candidate, disk: smaller, usdPerMonth: usdPerMonth + parts * (smaller.usdPerMonth - disk.usdPerMonth)};
}

export type Offer = ReturnType<typeof offerOf>[number];

/** What can be bought in a price region on the scenario's terms, cheapest instances first. */
export type Market = ReturnType<typeof openMarket>;

/** The market of a price region; remembered for each book, since a slider asks for the same one at every step. */
export const marketOf = memoize(
  openMarket,
  (book, region, {commitment, architecture, discountPercent, prices}) => [
    book,
    JSON.stringify([region, commitment, architecture, discountPercent, prices])
  ],
  64
);

function openMarket(book: PriceBook, region: string, scenario: Scenario) {
  const volumes = pricedVolumes(book, region, scenario);
  return {
    book,
    region,
    scenario,
    offers: book.shapes
      .flatMap((shape) => offerOf(shape, book, region, scenario))
      .sort((a, b) => a.usdPerMonth - b.usdPerMonth || smallestFirst(a.shape, b.shape)),
    volumes,
    unpricedVolumes: book.volumes.filter((volume) => !volumes.some((priced) => priced.volume === volume))
  };
}

function offerOf(shape: ShapeRow, book: PriceBook, region: string, scenario: Scenario) {
  if (scenario.architecture !== "any" && shape.architecture !== scenario.architecture) return [];
  const price = instancePrice(book, region, shape.instance, scenario.commitment);
  if (!price) return [];
  const discounted = price.row.term === "on-demand" && shape.sustainedUse > 0;
  const usd = usdOf(price.row, scenario) * (discounted ? 1 - shape.sustainedUse : 1);
  return [{shape, ...price, discounted, usdPerMonth: usd * HOURS_PER_MONTH}];
}

function smallestFirst(a: ShapeRow, b: ShapeRow): number {
  return a.vcpu - b.vcpu || a.memoryGiB - b.memoryGiB || (a.id < b.id ? -1 : 1);
}

/** Where an instance has no price for a term, the next shorter one's holds: a longer commitment never costs more. */
function instancePrice(book: PriceBook, region: string, instance: string, term: Commitment) {
  for (let length = commitments.indexOf(term); length >= 0; length--) {
    const row = pricesOf(book, region, instance, commitments[length])[0];
    if (row) return {row, shorterTerm: row.term !== term};
  }
  return undefined;
}

const noDisk: DiskChoice = {volume: "none", sizeGiB: 0, extraIops: 0, usdPerMonth: 0};

/** The volumes that a machine can start from, large enough for its system, cheapest first. */
function systemDisksFor(need: Need, volumes: readonly PricedVolume[]): DiskChoice[] {
  const system = {...need, storageGB: need.systemGB, iops: null, writeMBps: 0, latencyMs: null};
  const bootable = volumes.filter(({volume}) => volume.boots);
  return disksFor(system, bootable);
}

function disksFor(need: Need, volumes: readonly PricedVolume[]): DiskChoice[] {
  return volumes.flatMap((priced) => diskOf(need, priced) ?? []).sort((a, b) => a.usdPerMonth - b.usdPerMonth);
}

/** Undefined where the type cannot satisfy the need. */
function diskOf(need: Need, priced: PricedVolume): DiskChoice | undefined {
  const {volume, name} = priced;
  const iops = need.iops ?? 0;
  if (!volume.solidState || isTooSlow(need, priced) || !carries(need, priced) || iops > volume.maxIops)
    return undefined;
  const sizeGiB = sizeOf(need, priced);
  if (sizeGiB === undefined || sizeGiB > volume.maxGiB) return undefined;
  const extra = volume.iopsBy === "provisioned" ? Math.max(0, iops - volume.includedIops) : 0;
  if (extra > 0 && !priced.iops.length) return undefined;
  return {volume: name, sizeGiB, extraIops: extra, usdPerMonth: volumeCost(priced, sizeGiB, extra ? iops : 0)};
}

/**
 * Targets of latency are p99; the nearest to it that is published of a volume is the high end of its write time. A
 * volume without one may be as slow or as fast, and is taken with a warning; one that promises no IOPS is not.
 */
function isTooSlow({latencyMs}: Need, {volume}: PricedVolume): boolean {
  if (latencyMs === null) return false;
  return !volume.steady || (volume.writeMsHigh !== null && volume.writeMsHigh > latencyMs);
}

/** The throughput that comes with a volume has to do, and is never paid for; where none comes with it, it follows the IOPS. */
function carries({writeMBps = 0}: Need, {volume: {includedMiBps, maxMiBps}}: PricedVolume): boolean {
  return 1_024 * gbToGib(writeMBps / 1_000) <= (includedMiBps || maxMiBps || Number.POSITIVE_INFINITY);
}

function sizeOf(need: Need, priced: PricedVolume): number | undefined {
  const {volume, disk} = priced;
  const atLeast = leastGiB(need.iops ?? 0, priced);
  if (atLeast === undefined) return undefined;
  const sizeGiB = Math.max(Math.ceil(gbToGib(need.storageGB)), atLeast);
  return disk.length && sizeGiB <= volume.maxGiB ? volume.maxGiB : sizeGiB;
}

/** The smallest volume that gives some IOPS: provisioned ones are limited by the GiB, others follow the size or end. */
export function leastGiB(iops: number, {volume}: Pick<PricedVolume, "volume">): number | undefined {
  const {iopsBy, includedIops, iopsPerGiB, minGiB} = volume;
  if (iops <= includedIops) return minGiB;
  if (iopsBy === "fixed") return undefined;
  const perGiB = iopsPerGiB ?? (iopsBy === "size" ? 0 : Number.POSITIVE_INFINITY);
  return Math.max(minGiB, Math.ceil((iopsBy === "size" ? iops - includedIops : iops) / perGiB));
}

/** Whether the connection of an instance to its volumes carries the IOPS; one whose limit nobody states is taken to. */
function volumesKeepUp({iops}: Need, {volumeIops}: ShapeRow): boolean {
  return iops === null || volumeIops === null || volumeIops >= iops;
}

/** Whether the local disks of an instance can hold the data: temporary ones never do, and IOPS must be stated. */
function localDiskFits({storageGB, iops}: Need, shape: ShapeRow): boolean {
  if (shape.localDisk !== "nvme" || (shape.localDiskGB ?? 0) < storageGB) return false;
  return iops === null || (shape.localIops ?? -1) >= iops;
}

type Disks = Pick<Candidate, "disk" | "system" | "usdPerMonth">;

interface Sold {
  readonly data: readonly DiskChoice[];
  readonly system: readonly DiskChoice[];
  readonly local: boolean;
}

/** The cheapest disks with which an instance satisfies a need; undefined where it takes none that do. */
function cheapestDisks(need: Need, shape: ShapeRow, {data, system, local}: Sold): Disks | undefined {
  const boot = system.find(({volume}) => shape.volumes.includes(volume));
  if (!boot) return undefined;
  const withBoot = (disk: DiskChoice) => ({disk, system: boot, usdPerMonth: disk.usdPerMonth + boot.usdPerMonth});
  if (need.storageGB === 0) return withBoot(noDisk);
  let best: Disks | undefined;
  for (const disk of volumesKeepUp(need, shape) ? data : []) {
    if (best && disk.usdPerMonth >= best.usdPerMonth) break;
    if (!shape.volumes.includes(disk.volume)) continue;
    const boots = system.some(({volume}) => volume === disk.volume);
    const disks = boots ? {disk, system: null, usdPerMonth: disk.usdPerMonth} : withBoot(disk);
    if (!best || disks.usdPerMonth < best.usdPerMonth) best = disks;
  }
  const localDisk = {...noDisk, volume: "local", sizeGiB: Math.ceil(gbToGib(need.storageGB))};
  const within = local && localDiskFits(need, shape) ? withBoot(localDisk) : undefined;
  return within && (!best || within.usdPerMonth < best.usdPerMonth) ? within : best;
}

/** A volume type with its prices in a region, in tiers: for GiB and IOPS, or for a disk of fixed size. */
export type PricedVolume = ReturnType<typeof pricedVolumes>[number];

function pricedVolumes(book: PriceBook, region: string, scenario: Scenario) {
  return book.volumes.flatMap((volume) => {
    const name = volume.id.slice(volume.id.indexOf("/") + 1);
    const rows = (what: string) => pricesOf(book, region, `${name}/${what}`);
    const [capacity, disk] = [rows("capacity"), rows("disk")];
    if (!capacity.length && !disk.length) return [];
    return [{name, volume, capacity, disk, iops: rows("iops"), scenario}];
  });
}

/** Each tier on its own, and nothing for the IOPS that are included. */
export function volumeCost({capacity, disk, iops, scenario}: PricedVolume, sizeGiB: number, allIops: number): number {
  const usd = (rows: readonly PriceRow[], quantity: number) =>
    rows.map((row) => usdOf(row, scenario) * inTier(quantity, row));
  return sum([...(disk.length ? usd(disk, 1) : usd(capacity, sizeGiB)), ...usd(iops, allIops)]);
}

/** GB that every machine has a disk for, whether or not it keeps data: its system, container images and logs. */
export function systemStorage(catalog: Catalog): Value {
  return ruleValue(catalog, "node-system-storage");
}

export function inTier(quantity: number, {above, upTo}: Pick<PriceRow, "above" | "upTo">): number {
  return Math.max(0, Math.min(quantity, upTo ?? Number.POSITIVE_INFINITY) - above);
}

const MOST = 5;

/**
 * The instances that miss a need by the least, in words. An instance that fits, but whose local disks do not, is among
 * them where it would have been cheaper than the chosen one with them.
 */
function rejectionsOf(need: Need, market: Market, chosen?: Candidate): Rejection[] {
  const takes = market.volumes.filter((priced) => diskOf(need, priced)).map(({name}) => name);
  const misses = market.offers.map((offer) => ({offer, miss: missOf(need, offer, takes, chosen)}));
  const nearest = misses.filter(({miss}) => miss > 0).sort((a, b) => a.miss - b.miss);
  return nearest.slice(0, MOST).map(({offer}) => ({
    instance: offer.shape.instance,
    reason: `${offer.shape.instance}: ${reasonOf(need, offer.shape, takes, market)}`
  }));
}

/** How far an instance is from a need: the largest ratio of what is asked for to what it has, 1 for a mere no, 0 for a fit. */
function missOf(need: Need, {shape, usdPerMonth}: Offer, takes: readonly string[], chosen?: Candidate): number {
  const short = Math.max(need.vcpu / shape.vcpu, need.memoryGiB / shape.memoryGiB);
  if (short > 1) return short;
  if (need.critical && shape.sharedCores) return 1;
  if (need.storageGB === 0 || localDiskFits(need, shape)) return 0;
  if (!volumesKeepUp(need, shape)) return (need.iops ?? 0) / (shape.volumeIops ?? 1);
  if (!takes.some((volume) => shape.volumes.includes(volume))) return 1;
  const cheaper = chosen !== undefined && usdPerMonth * chosen.parts < chosen.usdPerMonth;
  return cheaper && shape.localDisk !== "" && shape.instance !== chosen.instance ? 1 : 0;
}

function reasonOf(need: Need, shape: ShapeRow, takes: readonly string[], market: Market): string {
  const {vcpu, memoryGiB, critical} = need;
  if (shape.memoryGiB < memoryGiB) return `${shape.memoryGiB} GiB < ${formatNumber(memoryGiB)} GiB`;
  if (shape.vcpu < vcpu) return `${shape.vcpu} vCPU < ${formatNumber(vcpu)} vCPU`;
  if (critical && shape.sharedCores) return "shared-core instance";
  if (!volumesKeepUp(need, shape))
    return `volume limit of ${formatNumber(shape.volumeIops ?? 0)} IOPS < ${formatNumber(need.iops ?? 0)} IOPS`;
  if (takes.some((volume) => shape.volumes.includes(volume))) return localReason(need, shape);
  return shape.localDisk === "" ? noVolume(need, market) : localReason(need, shape);
}

function localReason({storageGB, iops}: Need, {localDisk, localDiskGB, localIops}: ShapeRow): string {
  if (localDisk === "temporary") return "local disk is temporary";
  if ((localDiskGB ?? 0) < storageGB)
    return `local disk has ${formatNumber(localDiskGB ?? 0)} GB < ${formatNumber(storageGB)} GB`;
  if (localIops === null) return "local disk IOPS not published";
  return `local disk has ${formatNumber(localIops)} IOPS < ${formatNumber(iops ?? 0)} IOPS`;
}

function noVolume({storageGB, iops, latencyMs}: Need, {unpricedVolumes, volumes}: Market): string {
  const [unpriced] = unpricedVolumes;
  if (!volumes.length) return `no priced volume type${unpriced ? ` (such as ${unpriced.label})` : ""}`;
  const what = [
    `${formatNumber(storageGB)} GB`,
    ...(iops === null ? [] : [`${formatNumber(iops)} IOPS`]),
    ...(latencyMs === null ? [] : [`${formatNumber(latencyMs)} ms write latency`])
  ];
  return `no volume type that provides ${formatList(what)}`;
}

export interface NoFit {
  readonly lacks: "instances" | "size" | "cores" | "disk";
  readonly fillings: MessageParams;
}

function whyNoInstance(need: Need, market: Market): NoFit {
  const {offers, scenario, region: place} = market;
  const {vcpu, memoryGiB, critical} = need;
  const architecture = scenario.architecture !== "any" && scenario.architecture;
  const fillings = {vcpu, memoryGiB, architecture, place, volume: noVolume(need, market)};
  if (!offers.length) return {lacks: "instances", fillings};
  const large = offers.filter(({shape}) => shape.vcpu >= vcpu && shape.memoryGiB >= memoryGiB);
  if (!large.length) return {lacks: "size", fillings};
  return {lacks: critical && large.every(({shape}) => shape.sharedCores) ? "cores" : "disk", fillings};
}
