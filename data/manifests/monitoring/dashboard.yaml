# Dashboard for Grafana 11 and later (schema version 39). Select the data source and the management cluster at the top
# of the dashboard.

# Written as JSON.
title: Cluster API at scale
uid: headroom-cluster-api
tags: [cluster-api, headroom]
schemaVersion: 39
editable: true
refresh: 1m
time: {from: now-6h, to: now}
templating:
  list:
    - hide: 0
      includeAll: false
      multi: false
      refresh: 1
      name: datasource
      label: Data source
      type: datasource
      query: prometheus
      regex: ""
    - hide: 0
      includeAll: true
      multi: false
      refresh: 1
      name: cluster
      label: Management cluster
      type: query
      datasource: {type: prometheus, uid: $datasource}
      query: {query: "label_values(up, management_cluster)", refId: cluster}
      allValue: .*
      current: {selected: true, text: All, value: $__all}
panels:
  - ((each panels)):
      id: ((number))
      title: ((title))
      type: ((type))
      datasource: {type: prometheus, uid: $datasource}
      gridPos: {x: ((x)), y: ((y)), w: 12, h: 8}
      targets:
        - refId: A
          datasource: {type: prometheus, uid: $datasource}
          expr: ((expr))
          legendFormat: ((legend))
      fieldConfig:
        defaults:
          unit: ((unit))
          thresholds:
            mode: absolute
            steps:
              - {color: green, value: null}
              - ((if bound)): {color: red, value: ((bound))}
          ((if line)):
            custom: {thresholdsStyle: {mode: line}}
        overrides: []
      options: {}
