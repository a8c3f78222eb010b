if [[ -n $ETCD_SNAPSHOT_TARGET ]]; then # use stdin, because other users can see command arguments
  printf %s "$ETCD_SNAPSHOT_TARGET" |
    "$kubectl" -n kube-system create secret generic etcd-snapshot --from-file=target=/dev/stdin --dry-run=client -o yaml |
    "${apply[@]}" -f -
elif ! "$kubectl" -n kube-system get secret etcd-snapshot >/dev/null 2>&1; then
  echo "etcd backups are disabled. To enable the daily snapshot, set ETCD_SNAPSHOT_TARGET."
fi
