import {cloudProviders} from "../catalog/price-books.js";
import {MOST_COMPARED} from "../compare/comparison.js";
import {partNames} from "../config/parts.js";
import {defaultWords} from "../config/versions.js";
import {type GrowthKey, growthFields, growthKeys} from "../growth/fields.js";
import {riskFields} from "../risk/link.js";
import {type Field, specialValueOf} from "../scenario/field-kinds.js";
import {fieldKeys, fields, flagOf} from "../scenario/fields.js";
import {runsOnChoices} from "../scenario/runs-on.js";
import {sweepFormats} from "../sweep/rows.js";
import {compareFormats, configFormats, explainFormats, planFormats, printable, verifyFormats} from "./arguments.js";
import {growFlagOf, growFormats, growRows, riskFormats, riskOutcomes, riskRows} from "./command-arguments.js";
import {exitCodeLines} from "./exit-codes.js";

export function helpText(): string {
  const flags = fieldKeys.map((key) => `  --${flagOf(key).padEnd(26)} ${fields[key].help} ${takes(fields[key])}`);
  const services = runsOnChoices.flatMap(({id, input}) => (input.managedControlPlane ? id : []));
  const growth = growthKeys.flatMap((key) => (key === "milestones" ? [] : [describeGrowth(key)]));
  return `Headroom plans the management clusters of a Kubernetes Cluster API fleet.

  headroom plan [flags]                   the plan of a fleet
  headroom compare <a.json> <b.json> ...  two to ${MOST_COMPARED} scenarios side by side; flags apply to all of them
  headroom explain <path> [flags]         where a number of the plan comes from, such as bill.mc1-control-plane.vcpu.plan
  headroom risk [flags]                   the range of the plan's figures, and what drives one of them
  headroom grow [flags]                   a growing fleet month by month: limits, steps, cost, what to order by when
  headroom config --out DIR [flags]       configuration for the plan: patches, kubeadm, etcd, priorities and more
  headroom config --diff DIR [flags]      what the plan would change in a configuration written before
  headroom config --check FILE [flags]    flags in a manifest or list that your versions do not accept
  headroom sweep [flags]                  one row per scenario of a grid: lists and ranges instead of single values
  headroom verify [flags]                 compares results of fio and Prometheus with the plan's targets, demand and limits
  headroom cluster --print script         a script that reads a running management cluster, for --cluster
  headroom prices --cloud C --region R    today's list prices of a cloud, as a price book for --book and the cost page
  headroom serve [flags]                  the workbook in a browser, from this machine; prints the address of the scenario

Flags (one FILE can be -, for standard input):
  --scenario FILE        a scenario or plan saved as JSON; flags override it
  --cluster FILE         what the script of headroom cluster wrote about a running management cluster: its fleet, its nodes and
                         what was measured there; scenario and flags override it
  --provider SERVICE     ${services.join(", ")}: the provider with managed pools and managed control planes, that of the management cluster too
  --book FILE            your own price book as CSV or Excel workbook, with the columns that the cost page writes
  --confirm-prices LIST  ids of prices that are right though a hundred times off Headroom's, or all: no warning is given
                         for them
  --format FORMAT        plan: ${planFormats.join(", ")}; compare: ${compareFormats.join(", ")}; explain: ${explainFormats.join(", ")}; risk: ${riskFormats.join(", ")}; grow: ${growFormats.join(", ")}; config: ${configFormats.join(", ")}; sweep: ${sweepFormats.join(", ")}; verify: ${verifyFormats.join(", ")}; the first is the default
  --fail-on WHAT         plan, grow, the last file of compare: exit with 3 if it cannot be built or exceeds a limit: hard, advice (hard or advice)
                         or policy (any); quota, if it needs more than the provider's default quotas; "cost>50000", if it costs more
                         USD a month; or several, comma-separated
  --out DIR              config: the directory to write to, which must be empty. sweep, prices: the file to write, which must not exist
  --cloud CLOUD          prices: ${cloudProviders.join(", ")}
  --region LIST          prices: regions of that cloud, such as westeurope,northeurope
  --from URL             prices: address of the price list, such as a mirror; by default the provider's public one
  --key-file FILE        prices: a file with the API key that Google's price list requires
  --force                config: write into a directory that is not empty, and keep its other files. sweep, prices: overwrite the file
  --parquet              sweep: also writes the rows as Parquet, next to the file of --out; needs the package @duckdb/node-api
  --with NAME,...        config: further files: ${partNames.join(", ")}. Without it only the way that the plan takes
  --diff DIR             config: a directory written by --out; prints the lines that would change, and writes nothing
  --check FILE           config: checks the flags of a manifest, list, patch, chart's values, kubeadm's, RKE2's or k3s'
                         configuration, systemd unit or script; up to 64 MB. Exits with 3 if one is wrong, with 4 if
                         it knows none of them
  --etcd-version V       config: a minor version of etcd, such as v3.5; by default ${defaultWords.etcd}
  --kubernetes-version V config: a minor version of Kubernetes, such as v1.33; by default ${defaultWords.kubernetes}
  --fio FILE             verify: the JSON output of fio, from one node or several; repeat the flag for each file
  --prometheus FILE      verify: the answers collected by the script, or one answer in a file named after its query
  --objects FILE         verify: the Cluster API objects, as listed by the script of --print kubectl or by kubectl itself
  --management-cluster ID  verify: which management cluster of the plan was measured, such as mc2; the largest by default
  --print WHAT           verify: the command or script to measure with; ${printable.join(", ")}
  --growth FILE          grow: the growth settings as JSON; flags override them
  --milestones FILE      grow: date, clusters and machines as CSV, as an Excel workbook, or as copied from a spreadsheet
  --uncertain LIST       risk, grow: ranges of uncertain figures, comma-separated: input/clusters=250~300~400 for low, likely and
                         high, price/onprem/pue=P1.4~1.5~1.8 for P10, P50 and P90, constant/bolt-factor=1.2 for one value;
                         grow also takes growth/clustersPercent and the like. With it, --draws or --seed, grow also gives
                         chances, and bands of cost and utilisation
  --draws N, --seed N    risk, grow: how many plans are drawn, ${riskFields.draws.default} by default, and from which seed
  --outcome WHAT         risk: the figure whose drivers are shown; ${riskOutcomes.join(", ")}, or limit/ID such as limit/etcd-db
  --rows WHAT            what the rows of CSV are; grow: ${growRows.join(", ")}; risk: ${riskRows.join(", ")}
  --needed-by DATE       plan: when --format order is needed, such as 2027-01-31; by default as soon as it can come
  --today DATE           grow: orders due before this day are late, such as 2027-01-31; today by default
  --regions-count AXIS   sweep: how many regions with equal shares, such as 1..5
  --shard I/N            sweep: only part I of N, from 1; all parts in order make up the whole
  --job N                sweep: prints a Kubernetes Indexed Job of N parts instead; it needs --image
  --image IMAGE          sweep: the container image of the Job, with this repository and its packages as working directory
  --claim NAME           sweep: the volume claim the Job writes its parts to; headroom-sweep by default
  --parallelism N        sweep: how many parts of the Job run at once; all by default
  --port N, --host NAME  serve: where the workbook is served; by default 3000 and 127.0.0.1, which other machines cannot reach
  --help                 this text

Axes of a sweep, in place of the value of a field:
  100,200,300            a list of numbers, of choices, or true,false
  1..5                   every whole number from 1 to 5
  1..100/lin10           ten evenly spaced points; 1..100/10 is the same
  100..15000/log50       fifty points at equal ratios; for whole numbers without those that round to the same
The first axis varies slowest. A row whose fields do not fit together says so in the column error.
The columns needed_management_clusters_* ignore limits that a flag raises, such as client-wave; over_* include them.

How the fleet grows, for grow:
${growth.join("\n")}

What to plan for:
${flags.join("\n")}

Exit codes:
${exitCodeLines().join("\n")}`;
}

function describeGrowth(key: Exclude<GrowthKey, "milestones">): string {
  const field = growthFields[key];
  return `  --${growFlagOf(key).padEnd(26)} ${field.help} ${takes(field)}`;
}

function takes(field: Field): string {
  switch (field.type) {
    case "number":
      return `[${specialValueOf(field) ? `${specialValueOf(field)} or ` : ""}${field.among?.join(", ") ?? `${field.min} to ${field.max}`}${typeof field.default === "number" ? `; ${field.default}` : ""}]`;
    case "date":
      return `[${field.default}, 2027-01 or 2027-01-31]`;
    case "switch":
      return `[true or false; ${field.default}]`;
    case "classes":
      return `[up to ${field.most} classes, or a CSV file or Excel workbook with these columns]`;
    case "amounts":
      return `[up to ${field.most} of ${field.names?.join(", ") ?? "any name"}]`;
    case "names":
      return `[up to ${field.most} names]`;
    case "choice":
      return `[${field.options.join(", ")}; ${field.default}]`;
    case "text":
      return `[up to ${field.most} characters]`;
    case "regions":
      return `[1 to ${field.most} regions; ${field.default[0]?.name}]`;
  }
}
