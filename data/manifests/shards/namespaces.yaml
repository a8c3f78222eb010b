# Two namespaces per shard: one for its clusters, and one for its controllers and their leases.
((each namespaces)):
  apiVersion: v1
  kind: Namespace
  metadata: {name: ((name))}
