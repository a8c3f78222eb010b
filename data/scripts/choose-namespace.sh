# Each namespace supports a limited number of objects. Use the namespace that already contains this cluster, or else the
# namespace with the fewest clusters.
namespace=
fewest=
for one in "${namespaces[@]}"; do
  found=$("$kubectl" -n "$one" get clusters.cluster.x-k8s.io -o name)
  if grep -qx "cluster.cluster.x-k8s.io/$CLUSTER_NAME" <<<"$found"; then
    namespace=$one
    break
  fi
((if room))   ((room)) || continue
  count=$(grep -c . <<<"$found" || true)
  if [[ -z $fewest ]] || ((count < fewest)); then
    fewest=$count
    namespace=$one
  fi
done
((if room)) if [[ -z $namespace ]]; then
((if room))   echo "((noRoom))" >&2
((if room))   exit 1
((if room)) fi
