if [[ ! -s $kubeconfig ]]; then
  "$nkp" create cluster nutanix --cluster-name "$MANAGEMENT_CLUSTER_NAME" "${nutanix[@]}" "${management[@]}" \
    --control-plane-endpoint-ip "$MANAGEMENT_ENDPOINT_IP" \
    --kubernetes-service-load-balancer-ip-range "$MANAGEMENT_LOAD_BALANCER_RANGE" \
    --timeout "$timeout" ${registry[@]+"${registry[@]}"} "$@" --self-managed
  if [[ ! -s $kubeconfig ]]; then
    "$nkp" get kubeconfig --cluster-name "$MANAGEMENT_CLUSTER_NAME" >"$kubeconfig.partial"
    mv "$kubeconfig.partial" "$kubeconfig"
  fi
fi
