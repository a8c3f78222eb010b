// Renders the top of a health check: its heading, the snapshot's key figures and the assumptions behind the result.

import {sum} from "d3-array";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {formatLongDate} from "../../lib/common/text/dates.js";
import {formatCount, formatNumber, splitSentences} from "../../lib/common/text/format.js";
import {getProviderMetadata} from "../../lib/inputs/catalog/vocabulary.js";
import type {FieldKey} from "../../lib/inputs/scenario/fields.js";
import {createButton, dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {openFieldEditor} from "../page-scenario.js";
import type {CompletedHealthCheck} from "./health-check.js";

const introduction = [
  "Check the capacity of a running management cluster",
  "A read-only script takes a snapshot of your management cluster in about 30 seconds and requires only kubectl.",
  "The snapshot contains counts, sizes, versions and flags, but no names, addresses or secrets.",
  "Load snapshots from several months to forecast from actual growth."
];

/**
 * Splits the health check's summary into the page heading (the first sentence) and the lead paragraph (the rest).
 * Before any check has run, it returns an introduction to the page.
 */
export function renderHealthCheckIntro(check: CompletedHealthCheck | undefined): {
  heading: HTMLElement;
  lead: HTMLElement;
} {
  const [first = "", ...rest] = check ? listResultSentences(check) : introduction;
  return {
    heading: dimElementWhenStale(el("span", "", check?.isSample && "Example: ", first.replace(/\.$/, ""))),
    lead: dimElementWhenStale(el("span", "", rest.join(" ")))
  };
}

function listResultSentences({review, verdict, currency}: CompletedHealthCheck): string[] {
  return splitSentences(
    convertDollarAmountsInText(review ? `${review.heading} ${review.lead}`.trim() : verdict, currency)
  );
}

/**
 * Returns whether the plan uses a setting's default, because neither the loaded files nor the user supplied a value.
 */
export function isSettingDefaulted(key: "machines" | "provider", {detected, input}: CompletedHealthCheck): boolean {
  if (key === "machines" && input.classes?.length) return false;
  return detected[key] === undefined && input[key] === undefined;
}

export function renderClusterSnapshotSummary(check: CompletedHealthCheck | undefined): HTMLElement {
  if (!check) return el("div", "");
  return dimElementWhenStale(el("div", "", snapshotFigures(check), assumptionNote(check)));
}

function snapshotFigures(check: CompletedHealthCheck): ElementChild {
  const {files, plan, detected, isSample} = check;
  const snapshot = files.snapshot;
  if (!snapshot) return undefined;

  const {scenario} = plan;
  const fromSnapshot = isSample ? "Synthetic" : "From the snapshot";
  const describeOrigin = (key: "clusters" | "machines" | "provider"): ElementChild => {
    if (key !== "clusters" && isSettingDefaulted(key, check)) return el("span", "tag assumed", "Assumed");
    return scenario[key] === detected[key] ? fromSnapshot : "From your settings";
  };
  const figure = (name: string, value: string, note: ElementChild) =>
    el("div", "", el("dt", "", name), el("dd", "", el("b", "", value), el("small", "", note)));

  const nodes = sum(snapshot.nodes, (pool) => pool.nodes);
  const {length: snapshots} = files.snapshots;
  const series = snapshots > 1 && `Latest of ${formatCount(snapshots, "snapshots")}`;
  return el(
    "dl",
    "key-figures",
    figure("Workload clusters", formatNumber(scenario.clusters), describeOrigin("clusters")),
    figure("Machines", formatNumber(scenario.machines), describeOrigin("machines")),
    figure("Provider", getProviderMetadata(scenario.provider).name, describeOrigin("provider")),
    snapshot.pools.count > 0 && figure("MachinePools", formatNumber(snapshot.pools.count), fromSnapshot),
    nodes > 0 && figure("Management cluster nodes", formatNumber(nodes), fromSnapshot),
    snapshot.collectedAt && figure("Snapshot date", formatLongDate(snapshot.collectedAt.slice(0, 10)), series)
  );
}

function assumptionNote(check: CompletedHealthCheck): ElementChild {
  if (!check.assumptions.length) return undefined;
  const items = check.assumptions.map((sentence) => el("li", "", sentence));
  const editButton = (text: string, key: FieldKey) => createButton(text, () => openFieldEditor(key));
  const actions = el(
    "span",
    "row",
    isSettingDefaulted("provider", check) && editButton("Set provider", "provider"),
    isSettingDefaulted("machines", check) && editButton("Enter machine count", "machines")
  );
  return el(
    "div",
    "caveats",
    el("div", "", el("b", "", "This result depends on assumptions"), el("ul", "", items)),
    actions
  );
}
