import {alertBoundOf} from "../../catalog/flags.js";
import {readTables} from "../../catalog/load.js";
import {type AlertRow, fioOptionRow, prometheusQueryRow, type Query} from "../../catalog/operations-schemas.js";
import {note, notedRow, quantity, type ReadFile, text, unlisted} from "../../catalog/read-table.js";
import {sentenceRow} from "../../catalog/schemas.js";
import {type Catalog, operationsTables} from "../../catalog/tables.js";
import {providerWords} from "../../catalog/vocabulary.js";
import {fieldKeys} from "../../scenario/fields.js";

/** What a real cluster is measured with; only the page and the command that verify load it. */
export type VerifyTables = ReturnType<typeof loadVerify>;

export type VerifyTexts = Pick<Catalog, "sentences">;

const verifyTables = {
  queries: {file: "verify/queries.csv", row: prometheusQueryRow},
  fioOptions: {file: "verify/fio.csv", row: fioOptionRow},
  trends: {file: "verify/trends.csv", row: notedRow({label: text, unit: note, noisePercent: quantity})},
  rules: {file: "verify/rules.csv", row: notedRow({value: quantity, unit: note})},
  sentences: {file: "verify/sentences.csv", row: sentenceRow},
  alerts: operationsTables.alerts
} as const;

/**
 * Reads the tables of data/verify, and checks that what they name is in the catalogue.
 *
 * @throws Error that names file, row and column of what is wrong
 */
export function loadVerify(read: ReadFile, {sources: source, limits: limit, rolloutChecks: check}: Catalog) {
  const {queries, fioOptions, trends, rules, sentences, alerts} = readTables(verifyTables, read);
  const input = fieldKeys.map((id) => ({id}));
  const problems = [
    ...unlisted(verifyTables.queries.file, queries, {source, limit, check, alert: alerts, input}),
    ...unlisted(verifyTables.fioOptions.file, fioOptions, {source}),
    ...unlisted(verifyTables.trends.file, trends, {source, id: queries}),
    ...unlisted(verifyTables.rules.file, rules, {source})
  ];
  if (problems.length) throw new Error(problems.join("\n"));
  return {
    queries: queries.map((query) => withAlertBound(withProviders(query), alerts)) as readonly Query[],
    fioOptions,
    trends,
    reviewRules: rules,
    sentences,
    /** What reads a running management cluster; its user needs kubectl alone. */
    clusterScript: read("verify/headroom-cluster.sh"),
    /** What asks a Prometheus the queries, with places for them. */
    promqlScript: read("verify/headroom-promql.sh"),
    /**
     * What lists every object of Cluster API and its providers, which are in one category. It asks for pages of 500 as they
     * come from the API server: kubectl itself keeps all objects in memory, several GB of them for some hundred clusters.
     */
    objectsScript: read("verify/headroom-objects.sh")
  };
}

/** Controllers are named after their kinds, which begin with the name of their provider. */
function withProviders(row: Query): Query {
  return {
    ...row,
    query: row.query.replace("((providers))", Array.from(providerWords.keys(), (word) => `${word}.*`).join("|"))
  };
}

function withAlertBound(query: Query, alerts: readonly AlertRow[]): Query {
  const {alert, expr} = alerts.find(({id}) => id === query.alert) ?? {};
  if (!alert || !expr) return query;
  const [asked = "", most] = [expr.split(" > ")[0], alertBoundOf(expr)];
  if (most === undefined || expr !== `${asked} > ${most}` || !query.query.includes(asked))
    throw new Error(
      `${verifyTables.queries.file} row ${query.id}, column alert: ${alert} must compare this query with a threshold, got ${expr}`
    );
  return {...query, alertBound: {alert, most}};
}
