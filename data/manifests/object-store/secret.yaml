# The object store, for ((terabytes)) TB by the plan. ((if own: Fill in its variables with envsubst. Apply it by hand or from a
# secret store: its keys do not belong into the repository.)) ((if keyless: Fill in its variables with envsubst, in the
# repository too: Argo CD applies it as it stands there.)) ((if aws: Access comes from the role of the service account.))
# ((if gcp: Access comes from Workload Identity.)) ((if azure: Access comes from the identity of the machines, which needs the
# role Storage Blob Data Contributor there.))

# Fields as Thanos' storage page lists them at v0.42.4. One's own is Nutanix Objects, or another store that speaks S3.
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
        bucket: "${OBJECT_STORE_BUCKET}"
        endpoint: s3.${AWS_REGION}.amazonaws.com
        region: "${AWS_REGION}"
        aws_sdk_auth: true
  ((if gcp)):
    objstore.yaml: |
      type: GCS
      config:
        bucket: "${OBJECT_STORE_BUCKET}"
  ((if azure)):
    objstore.yaml: |
      type: AZURE
      config:
        storage_account: "${AZURE_STORAGE_ACCOUNT}"
        container: "${OBJECT_STORE_BUCKET}"
  ((if own)):
    objstore.yaml: |
      type: S3
      config:
        bucket: "${OBJECT_STORE_BUCKET}"
        endpoint: "${OBJECT_STORE_ENDPOINT}"
        access_key: "${OBJECT_STORE_ACCESS_KEY}"
        secret_key: "${OBJECT_STORE_SECRET_KEY}"
        bucket_lookup_type: path
