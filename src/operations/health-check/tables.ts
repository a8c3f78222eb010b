// Loads and validates the queries, rules, messages and scripts in data/verify that the health check uses.

import type {z} from "zod";
import {parseAlertThreshold} from "../../lib/inputs/catalog/flags.js";
import {loadDataTables} from "../../lib/inputs/catalog/load.js";
import {
  type AlertRow,
  type FioOption,
  fioOptionSchema,
  type HealthCheckQuery,
  healthCheckQuerySchema
} from "../../lib/inputs/catalog/operations-schemas.js";
import {
  createRowSchemaWithCitationAndNote,
  type DataFileReader,
  findBrokenReferences,
  nonNegativeNumberCellSchema,
  optionalTextCellSchema,
  textCellSchema
} from "../../lib/inputs/catalog/read-table.js";
import {messageTemplateSchema} from "../../lib/inputs/catalog/schemas.js";
import {type Catalog, operationsTableDefinitions} from "../../lib/inputs/catalog/tables.js";
import {providersByAlias} from "../../lib/inputs/catalog/vocabulary.js";
import {fieldKeys} from "../../lib/inputs/scenario/fields.js";

/** The queries, parameters, messages and scripts of the health check. Only its page and `headroom verify` load them. */
export interface HealthCheckDefinitions {
  queries: readonly HealthCheckQuery[];
  fioOptions: readonly FioOption[];
  /** The metrics whose growth is tracked across snapshots. */
  trends: readonly z.infer<typeof verifyTables.trends.row>[];
  reviewRules: readonly z.infer<typeof verifyTables.rules.row>[];
  sentences: Catalog["sentences"];
  /** The script that collects a snapshot of a management cluster. It requires only kubectl. */
  clusterScript: string;
  /** The template of the script that runs the health check queries against Prometheus. */
  promqlScript: string;
  /**
   * The script that lists all objects of Cluster API and its providers. It fetches pages of 500 directly from the API
   * server, because `kubectl get` would hold all objects in memory, which takes several GB for a few hundred clusters.
   */
  objectsScript: string;
}

export type HealthCheckMessages = Pick<Catalog, "sentences">;

const verifyTables = {
  queries: {file: "verify/queries.csv", row: healthCheckQuerySchema},
  fioOptions: {file: "verify/fio.csv", row: fioOptionSchema},
  trends: {
    file: "verify/trends.csv",
    row: createRowSchemaWithCitationAndNote({
      label: textCellSchema,
      unit: optionalTextCellSchema,
      noisePercent: nonNegativeNumberCellSchema
    })
  },
  rules: {
    file: "verify/rules.csv",
    row: createRowSchemaWithCitationAndNote({value: nonNegativeNumberCellSchema, unit: optionalTextCellSchema})
  },
  sentences: {file: "verify/sentences.csv", row: messageTemplateSchema},
  alerts: operationsTableDefinitions.alerts
} as const;

/**
 * Loads the tables in data/verify, and checks that the ids they refer to exist in the catalog.
 *
 * @throws Error that names the file, row and column of each problem
 */
export function loadHealthCheckDefinitions(
  read: DataFileReader,
  {sources: source, limits: limit, rolloutChecks: check}: Catalog
): HealthCheckDefinitions {
  const {queries, fioOptions, trends, rules, sentences, alerts} = loadDataTables(verifyTables, read);

  const input = fieldKeys.map((id) => ({id}));
  const problems = [
    ...findBrokenReferences(verifyTables.queries.file, queries, {source, limit, check, alert: alerts, input}),
    ...findBrokenReferences(verifyTables.fioOptions.file, fioOptions, {source}),
    ...findBrokenReferences(verifyTables.trends.file, trends, {source, id: queries}),
    ...findBrokenReferences(verifyTables.rules.file, rules, {source})
  ];
  if (problems.length) throw new Error(problems.join("\n"));

  return {
    queries: queries.map((query) => withAlertBound(withProviders(query), alerts)) as readonly HealthCheckQuery[],
    fioOptions,
    trends,
    reviewRules: rules,
    sentences,
    clusterScript: read("verify/headroom-cluster.sh"),
    promqlScript: read("verify/headroom-promql.sh"),
    objectsScript: read("verify/headroom-objects.sh")
  };
}

/**
 * Replaces `((providers))` in a PromQL query with a regular expression that matches any infrastructure provider's
 * controller names, which start with the provider's name (`aws.*`).
 */
function withProviders(row: HealthCheckQuery): HealthCheckQuery {
  return {
    ...row,
    query: row.query.replace("((providers))", Array.from(providersByAlias.keys(), (word) => `${word}.*`).join("|"))
  };
}

function withAlertBound(query: HealthCheckQuery, alerts: readonly AlertRow[]): HealthCheckQuery {
  const {alert, expr} = alerts.find(({id}) => id === query.alert) ?? {};
  if (!alert || !expr) return query;
  const alertQuery = expr.split(" > ")[0] ?? "";
  const threshold = parseAlertThreshold(expr);
  if (threshold === undefined || expr !== `${alertQuery} > ${threshold}` || !query.query.includes(alertQuery))
    throw new Error(
      `${verifyTables.queries.file} row ${query.id}, column alert: ${alert} must compare this query with a threshold, got ${expr}`
    );
  return {...query, alertBound: {alert, max: threshold}};
}
