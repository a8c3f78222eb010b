# Controllers for shard ((shard)). They watch the ((watched)) namespace, which contains all of the shard's clusters.

# Each shard keeps its leases in a separate namespace. Certificates must reference the renamed Issuer.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../controllers/cluster-api]
namespace: ((namespace))
nameSuffix: ((nameSuffix))
configurations: [issuer-names.yaml]
patches: ((patches))
