// Generates the Secrets and scripts that connect Thanos to its buckets. In a hybrid fleet, a bucket can be on another
// provider than the management clusters that upload to it.

import {getProviderMetadata} from "../../../lib/inputs/catalog/vocabulary.js";
import {getRegionProvider} from "../../../lib/inputs/scenario/region-providers.js";
import type {ConfigFile} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {coversRegion} from "../folder-scope.js";
import {renderManifestFile, renderScriptFile} from "../template-renderer.js";
import {formatBucketVariableSuffix, listUsedBuckets, type MetricsBucket} from "./ingestion.js";

type Inputs = Pick<ConfigGenerationInputs, "plan" | "catalog">;

export const formatObjectStoreFolder = ({slug}: MetricsBucket): string => `object-store${slug && `-${slug}`}`;

/** Returns the cloud whose object store has the bucket, or `undefined` for any other S3-compatible store. */
const findCloud = ({region}: MetricsBucket, {plan}: Inputs): string | undefined =>
  getProviderMetadata(getRegionProvider(region, plan.scenario)).objectStore;

/** Nodes can authenticate with their own identity only to a bucket in the same cloud. */
const isKeyless = (bucket: MetricsBucket, context: Inputs): boolean =>
  findCloud(bucket, context) !== undefined && coversRegion(bucket.region, context.plan);

/** Returns whether no bucket needs an access key, so that the Secrets are safe to commit to Git. */
export const usesKeylessObjectStoreAuth = (context: Inputs): boolean =>
  listUsedBuckets(context).every((bucket) => isKeyless(bucket, context));

/** Returns whether a Secret contains the JSON key of a Google Cloud service account. */
export const usesGoogleKey = (context: Inputs): boolean =>
  listUsedBuckets(context).some((bucket) => findCloud(bucket, context) === "gcp" && !isKeyless(bucket, context));

/** Generates a Secret for each bucket that the folder's management clusters upload to, and the scripts for access. */
export function generateObjectStoreFiles(context: ConfigGenerationInputs): ConfigFile[] {
  const buckets = listUsedBuckets(context);
  const keyless = buckets.filter((bucket) => isKeyless(bucket, context));
  const cloud = keyless[0] && findCloud(keyless[0], context);
  return [
    ...buckets.map((bucket) => generateSecret(bucket, context)),
    ...(cloud ? [generateAccessScript(keyless, cloud, context)] : []),
    ...(cloud === "aws" ? [renderScriptFile("object-store/create-endpoint.sh", context)] : [])
  ];
}

function generateSecret(bucket: MetricsBucket, context: ConfigGenerationInputs): ConfigFile {
  const {bill, demand} = context.plan;
  const line = bill.find(
    ({role, region, basis}) => role === "object-storage" && region === bucket.region && basis === "demand"
  );
  const cloud = findCloud(bucket, context);
  const keyless = isKeyless(bucket, context);
  return renderManifestFile("object-store/secret.yaml", context, {
    path: `${formatObjectStoreFolder(bucket)}/secret.yaml`,
    params: {
      terabytes: Number((line?.objectTB?.plan ?? demand.fleet.objectStorageTB.likely).toPrecision(3)),
      region: bucket.slug,
      suffix: formatBucketVariableSuffix(bucket),
      keyless,
      aws: keyless && cloud === "aws",
      gcp: keyless && cloud === "gcp",
      azure: keyless && cloud === "azure",
      s3WithKey: !keyless && cloud !== "gcp" && cloud !== "azure",
      gcpWithKey: !keyless && cloud === "gcp",
      azureWithKey: !keyless && cloud === "azure"
    }
  });
}

function generateAccessScript(
  buckets: readonly MetricsBucket[],
  cloud: string,
  context: ConfigGenerationInputs
): ConfigFile {
  const variables = ["OBJECT_STORE_BUCKET", ...(cloud === "azure" ? ["AZURE_STORAGE_ACCOUNT"] : [])];
  const regionalBuckets = buckets
    .filter(({slug}) => slug)
    .map((bucket) => {
      const assignments = variables.map((name) => `${name}=$${name}${formatBucketVariableSuffix(bucket)}`);
      return `  ${bucket.sites.map(({id}) => id).join(" | ")}) ${assignments.join(" ")} ;;`;
    });
  const params = {
    aws: cloud === "aws",
    gcp: cloud === "gcp",
    azure: cloud === "azure",
    hasResidency: regionalBuckets.length > 0,
    regionalBuckets
  };
  return renderScriptFile("object-store/grant-access.sh", context, {params});
}
