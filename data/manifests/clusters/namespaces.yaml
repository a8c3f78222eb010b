# Namespaces for the workload clusters that ((id)) manages.
((each namespaces)):
  apiVersion: v1
  kind: Namespace
  metadata: {name: ((name)), labels: ((labels))}
