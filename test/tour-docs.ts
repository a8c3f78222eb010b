import type {Catalog} from "../src/lib/catalog/tables.js";
import {formatComparison} from "../src/lib/compare/link.js";
import {answer} from "../src/lib/export/compare.js";
import {failureOf} from "../src/lib/failure/failure.js";
import {worstFailure} from "../src/lib/failure/messages.js";
import {growthOf} from "../src/lib/growth/growth.js";
import {growthHeadline} from "../src/lib/growth/headline.js";
import {moneyRows} from "../src/lib/growth/money.js";
import {costHeadline, headline} from "../src/lib/plan/headline.js";
import {type Plan, plan} from "../src/lib/plan/plan.js";
import {budgetOf} from "../src/lib/risk/budget.js";
import type {ScenarioInput} from "../src/lib/scenario/fields.js";
import {formatLink} from "../src/lib/scenario/link.js";
import {limitUsed} from "../src/lib/sizing/limits.js";
import {formatNumber, formatUsd} from "../src/lib/text/format.js";
import {pricedCatalog} from "./library.js";

const opening = `# A decision, step by step

A platform team runs 140 clusters with 3,100 machines in two regions, Virginia and Ireland, and grows by 30 % a year. By Friday it has to say what manages them. Each step asks one question, and its link opens the workbook where it is answered: run \`npm ci && npm start\` first.

<!-- Written by npm run baseline: the figures are the model's. -->
`;

/** The document of the tour, with the figures of the model. */
export async function tourDocs(): Promise<string> {
  return [opening, ...tourSteps(await pricedCatalog("aws")).map(section)].join("\n");
}

function section({question, answer, next, link}: TourStep, index: number): string {
  return `## ${index + 1}. ${question}\n\n${answer}\n\n${next} [Open it](http://localhost:3000/${link})\n`;
}

interface TourStep {
  readonly question: string;
  readonly answer: string;
  readonly next: string;
  /** The page below the root of the site, with the scenario. */
  readonly link: string;
}

const halves = ["us-east-1", "eu-west-1"].map((name) => ({name, share: 0.5}));
const single: ScenarioInput = {
  name: "One for all",
  clusters: 140,
  machines: 3_100,
  regions: halves,
  layout: "single",
  provider: "aws",
  priceBook: "aws"
};
const regional: ScenarioInput = {...single, name: "One in each region", layout: "regional"};
const growth: ScenarioInput = {start: "2027-01-01", clustersPercent: 30, horizon: 60};

/** @param catalog the tables with the prices of AWS */
function tourSteps(catalog: Catalog): TourStep[] {
  const [one, two] = [plan(single, catalog), plan(regional, catalog)];
  const at = (page: string, input = single) => `${page}${formatLink(input, catalog)}`;
  const ahead = growthOf({...single, ...growth}, catalog, "2026-12-01");
  const compared = [one, two].map((planned) => ({name: planned.scenario.name, plan: planned, catalog}));
  const lost = ({plan}: {plan: Plan}) => worstFailure(failureOf(plan, catalog), "region").message;
  const inAll = ahead.money && moneyRows(ahead.money, catalog, budgetOf(ahead)).at(-1);
  return [
    {
      question: "What does the fleet need?",
      answer: headline(one, catalog),
      next: "Click a number to see the formula behind it, down to a row of a table with its source.",
      link: at("")
    },
    {
      question: "What does it cost?",
      answer: costHeadline(one, catalog),
      next: "Commit for a year, and see what that saves.",
      link: at("pages/cost.html")
    },
    {
      question: "How sure is that?",
      answer: inAll ? `${inAll.name}: ${formatUsd(inAll.usd)}, for ${inAll.notes.join(". ")}.` : "",
      next: "See which figure drives the range. That is the one to measure before the meeting.",
      link: `${at("pages/cost.html")}#uncertainty`
    },
    {
      question: "What breaks first?",
      answer: one.limits[0] ? `${limitUsed(one.limits[0])}.` : "",
      next: "A hard limit fails when it is passed. Advice is a published maximum that somebody vouches for.",
      link: at("pages/limits.html")
    },
    {
      question: "One management cluster, or one in each region?",
      answer: answer(compared, catalog),
      next: "Choose the other layout: every figure of the workbook follows.",
      link: at("pages/layouts.html")
    },
    {
      question: "What does a lost region take with it?",
      answer: compared.map((option) => `${option.name}: ${lost(option)}`).join(" "),
      next: "This is what the second management cluster is paid for.",
      link: at("pages/layouts.html", regional)
    },
    {
      question: "How fast must the disks of etcd be?",
      answer: diskWords(two),
      next: "Run the command of fio on a machine of the kind you mean to buy, and drop its result into the page that checks a real cluster.",
      link: at("pages/targets.html", regional)
    },
    {
      question: "When do we outgrow one for all, at 30 % a year?",
      answer: growthHeadline(ahead, catalog),
      next: "The table says what to order by when. Put in how long your orders take.",
      link: at("pages/limits.html", {...single, ...growth})
    },
    {
      question: "What do we propose?",
      answer: "Both options on one sheet, with what each costs and risks.",
      next: "Pick one, write down why, and print it.",
      link: `pages/memo.html${formatComparison({scenarios: [single, regional], reason: ""}, catalog)}`
    }
  ];
}

function diskWords({targets}: Plan): string {
  const [iops, fsync] = (["iops", "fsync-p99"] as const).map((metric) => {
    const target = targets.find((one) => one.metric === metric);
    return `${typeof target?.value === "number" ? formatNumber(target.value) : target?.value} ${target?.unit}`;
  });
  return `${iops}, and 99 of 100 flushes within ${fsync}.`;
}
