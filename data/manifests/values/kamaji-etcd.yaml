# Values for the kamaji-etcd chart. They put the three members of each DataStore on different nodes, and prefer the pool
# for hosted control planes. Pass this file to every release.

# Source: kamaji-etcd 0.17.0, values.yaml. The chart labels its pods with the release name, but does not spread them.
topologySpreadConstraints:
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    minDomains: 3 # a member waits for a third node instead of joining another member
    whenUnsatisfiable: DoNotSchedule
    labelSelector:
      matchLabels:
        app.kubernetes.io/name: kamaji-etcd
    matchLabelKeys:
      - app.kubernetes.io/instance
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels:
        app.kubernetes.io/name: kamaji-etcd
    matchLabelKeys:
      - app.kubernetes.io/instance
<<: ((placement))
