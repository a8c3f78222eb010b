#!/usr/bin/env bash
# Lists every Cluster API object in headroom-objects.txt. Each line has the API version, kind, UID, size in bytes and a
# control plane flag (1 for a control plane machine). The script is read-only and requests 500 objects at a time.
kubectl api-resources --categories=cluster-api --no-headers | LC_ALL=C awk '{
  version = $(NF - 2); kind = $NF; next_page = ""
  begins = "{\"apiVersion\":\"" version "\",\"kind\":\"" kind "\",\"metadata\":{"
  separator = begins; gsub(/[{]/, "[{]", separator)
  do {
    request = "kubectl get --raw \"/apis/" version "/" $1 "?limit=500&continue=" next_page "\""
    page = ""; request | getline page; close(request)
    if (page == "") { print "not listed: " $1 "." version; failed = 1; exit }
    next_page = match(page, /"metadata":[{]"continue":"[^"]+/) ? substr(page, RSTART + 24, RLENGTH - 24) : ""
    sub(/\],"kind":"[^"]*","metadata":[{][^{}]*[}][}]$/, ",", page)
    count = split(page, objects, separator)
    for (i = 2; i <= count; i++) {
      match(objects[i], /"resourceVersion":"[0-9]+","uid":"[^"]+/)
      uid = substr(objects[i], RSTART, RLENGTH); sub(/.*"/, "", uid)
      control_plane = index(objects[i], "\"cluster.x-k8s.io/control-plane\":") > 0
      print version, kind, uid, length(begins objects[i]) - 1, control_plane
    }
    total += count - 1
  } while (next_page != "")
} END { if (!failed) print "objects", total + 0 }' > headroom-objects.txt
