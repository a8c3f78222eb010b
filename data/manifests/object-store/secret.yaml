# Thanos object storage configuration. ((if region: The management clusters in ((region)) use a bucket in that region.))
# The plan requires ((terabytes)) TB. ((if !keyless: Do not commit the access keys.
# Substitute the variables with envsubst, and apply the Secret manually or from a secret store.))
# ((if gcpWithKey: Remove the line breaks from the key first, as metrics.sh does.))
# ((if keyless: Substitute the variables with envsubst. If you use the tree from --with gitops, commit the result.))
# ((if keyless: Thanos authenticates with the identity of its nodes. Run grant-access.sh to authorize that identity.))

# The fields follow the Thanos v0.42.4 storage documentation. On-premises storage is Nutanix Objects or another
# S3-compatible store.
apiVersion: v1
kind: Secret
type: Opaque
metadata:
  name: thanos-object-store
  namespace: monitoring
stringData:
  ((if aws)):
    objstore.yaml: |
      type: S3
      config:
        bucket: "${OBJECT_STORE_BUCKET((suffix))}"
        endpoint: s3.${AWS_REGION((suffix))}.amazonaws.com
        region: "${AWS_REGION((suffix))}"
        aws_sdk_auth: true
  ((if gcp)):
    objstore.yaml: |
      type: GCS
      config:
        bucket: "${OBJECT_STORE_BUCKET((suffix))}"
  ((if azure)):
    objstore.yaml: |
      type: AZURE
      config:
        storage_account: "${AZURE_STORAGE_ACCOUNT((suffix))}"
        container: "${OBJECT_STORE_BUCKET((suffix))}"
  ((if gcpWithKey)):
    objstore.yaml: |
      type: GCS
      config:
        bucket: "${OBJECT_STORE_BUCKET((suffix))}"
        service_account: '${OBJECT_STORE_SERVICE_ACCOUNT((suffix))}'
  ((if azureWithKey)):
    objstore.yaml: |
      type: AZURE
      config:
        storage_account: "${AZURE_STORAGE_ACCOUNT((suffix))}"
        storage_account_key: "${OBJECT_STORE_ACCESS_KEY((suffix))}"
        container: "${OBJECT_STORE_BUCKET((suffix))}"
  ((if s3WithKey)):
    objstore.yaml: |
      type: S3
      config:
        bucket: "${OBJECT_STORE_BUCKET((suffix))}"
        endpoint: "${OBJECT_STORE_ENDPOINT((suffix))}"
        access_key: "${OBJECT_STORE_ACCESS_KEY((suffix))}"
        secret_key: "${OBJECT_STORE_SECRET_KEY((suffix))}"
        bucket_lookup_type: path
