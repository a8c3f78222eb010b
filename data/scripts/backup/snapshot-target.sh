if [[ -n $ETCD_SNAPSHOT_TARGET ]]; then # by standard input: arguments are seen by everybody
  printf %s "$ETCD_SNAPSHOT_TARGET" |
    "$kubectl" -n kube-system create secret generic etcd-snapshot --from-file=target=/dev/stdin --dry-run=client -o yaml |
    "${apply[@]}" -f -
elif ! "$kubectl" -n kube-system get secret etcd-snapshot >/dev/null 2>&1; then
  echo "etcd is not backed up: its daily snapshot needs ETCD_SNAPSHOT_TARGET."
fi
