// Renders the body of a health check: bottlenecks, recommended actions, recent changes and measurements.

import type {ResourceHeadroomRow} from "../../lib/analyses/growth/capacity-table.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {splitSentences} from "../../lib/common/text/format.js";
import type {ClusterReview} from "../../operations/review.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {renderCopyableCode} from "../files.js";
import {renderTable} from "../table.js";
import type {CompletedHealthCheck} from "./health-check.js";
import {renderMeasurementTables} from "./measurements.js";
import {isSettingDefaulted} from "./summary.js";

export async function renderHealthCheckReportBody(check: CompletedHealthCheck | undefined): Promise<HTMLElement> {
  if (!check) return el("div", "");
  const {review, verdict, files, isSample} = check;
  const measurements = await renderMeasurementTables(check);
  if (!review) return dimElementWhenStale(el("div", "", measurements));

  const hint = " To compare the cluster with its original plan, load the plan file that it was deployed from.";
  const conclusion = el("p", "", verdict, !files.baseline && !isSample && hint);
  const sections = await reviewSections(review, check);
  return dimElementWhenStale(el("div", "", sections, section("measured", "Measurements", conclusion, measurements)));
}

async function reviewSections(review: ClusterReview, check: CompletedHealthCheck): Promise<ElementChild> {
  const [{formatReasonAsSentence, formatGrowthTrendTableRow}, {renderRemainingCapacityTable: roomTable}] =
    await Promise.all([import("../../operations/review.js"), import("../headroom-table.js")]);
  const {room, steps, since, changes, pace, differences} = review;
  const convertAmounts = (text: string) => convertDollarAmountsInText(text, check.currency);

  const bottlenecks = room.map((row) => markAssumptions(row, check));
  const method =
    "Current usage is estimated from your cluster and machine counts, then calibrated against the etcd and API server metrics that you collected.";
  const actions = steps.map(({when, problem, why, command}) => {
    const [summary = "", ...instructions] = splitSentences(`${convertAmounts(problem)}.`);
    return el(
      "li",
      "",
      el("b", "", `${when}: ${summary}`),
      ` ${instructions.join(" ")}`,
      why && el("small", "", formatReasonAsSentence(convertAmounts(why))),
      command && renderCopyableCode(command, `Command: ${problem}`)
    );
  });
  const trendCaption = `Measured over the last ${pace.span}. Parentheses show the P10 to P90 range if the trend continues.`;

  return [
    room.length > 0 && section("room", "Bottlenecks", el("p", "", method), roomTable(bottlenecks, review.end)),
    steps.length > 0 && section("actions", "Recommended actions, in order", el("ol", "steps", actions)),
    since && section("changes", since, bulletList(changes)),
    since &&
      section(
        "pace",
        "Growth rate",
        renderTable(trendCaption, pace.trends.map(formatGrowthTrendTableRow)),
        bulletList(pace.notes)
      ),
    differences.length > 0 && section("differences", "Differences from the original plan", bulletList(differences))
  ];
}

/** The IDs of the capacity limits whose usage depends directly on the fleet's machine count. */
const machineCountLimitIds = ["prism-vms", "nodes-per-workload-cluster"];

function markAssumptions(row: ResourceHeadroomRow, check: CompletedHealthCheck): ResourceHeadroomRow {
  const limit = check.catalog.limits.find(({id}) => id === row.id);
  const isProviderLimit = limit && "provider" in limit && Boolean(limit.provider);
  if (isProviderLimit && isSettingDefaulted("provider", check)) return {...row, name: `${row.name} (assumed provider)`};
  if (machineCountLimitIds.includes(row.id) && isSettingDefaulted("machines", check))
    return {...row, name: `${row.name} (assumed count)`};
  return row;
}

function section(id: string, title: string, ...contents: ElementChild[]): HTMLElement {
  return el("section", {id, class: "review"}, el("h2", "", title), contents);
}

function bulletList(texts: readonly string[]): ElementChild {
  const items = texts.map((text) => el("li", "", text));
  return items.length > 0 && el("ul", "notices", items);
}
