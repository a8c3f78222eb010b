// Declares the content of each JSON file that the site loads. The type checker holds both the file's loader and its
// readers to this declaration.

import type {Topology} from "topojson-specification";
import type {InventoryImportLookupTables} from "../importers/table/messages.js";
import type {MeasuredVsPredictedValue} from "../lib/analyses/compare/evidence.js";
import type {Place} from "../lib/inputs/catalog/place-schemas.js";
import type {PriceBook, PriceBookId} from "../lib/inputs/catalog/price-books.js";
import type {recomputeScalingGuideTotals} from "../lib/inputs/catalog/stated-totals.js";
import type {Catalog, OperationsTables, ReferenceTables} from "../lib/inputs/catalog/tables.js";
import type {WebPageTemplate} from "../lib/outputs/web-page/page.js";
import type {DeploymentConfigTables} from "../operations/config/tables.js";
import type {HealthCheckDefinitions} from "../operations/health-check/tables.js";
import type {buildScaleTierTable} from "./scale-tier-table.js";
import type {SearchIndex} from "./search-index.js";

/** The content of each data file, by its path in src/data without the extension. */
export interface DataFiles extends Record<`prices/${PriceBookId}`, PriceBook> {
  catalog: Catalog;
  "etcd-disk": ReferenceTables["etcdDiskLatency"];
  evidence: readonly MeasuredVsPredictedValue[];
  flags: DeploymentConfigTables;
  land: Topology;
  lists: InventoryImportLookupTables;
  operations: OperationsTables;
  places: readonly Place[];
  reference: ReferenceTables;
  "scale-tiers": ReturnType<typeof buildScaleTierTable>;
  search: SearchIndex;
  stated: ReturnType<typeof recomputeScalingGuideTotals>;
  verify: HealthCheckDefinitions;
  "web-page": WebPageTemplate;
}

/** Writes a loader's result to standard output. The type argument is required, and names the loader's file. */
export function writeDataFile<Name extends keyof DataFiles = never>(content: NoInfer<DataFiles[Name]>): void {
  process.stdout.write(JSON.stringify(content));
}
