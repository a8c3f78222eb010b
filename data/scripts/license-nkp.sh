# NKP starts as the Starter edition. The Prometheus Operator's types exist only after you add a Pro or Ultimate license.
types=(crd/{prometheusrules,podmonitors,servicemonitors}.monitoring.coreos.com)
deadline=$((SECONDS + 60 * ${LICENSE_WAIT_MINUTES:-30}))
has_asked=
while true; do
  found=$("$kubectl" get "${types[@]}" --ignore-not-found -o name)
  if [[ $found == *prometheusrules*podmonitors*servicemonitors* ]]; then break; fi
  if [[ -z $has_asked ]]; then
    echo "Add your Pro or Ultimate license in the NKP dashboard: nkp get dashboard --kubeconfig $kubeconfig"
    echo "Waiting for NKP to install Prometheus."
    has_asked=yes
  fi
  if ((SECONDS >= deadline)); then
    echo "NKP has not installed Prometheus. Add the license, then run this script again." >&2
    exit 1
  fi
  sleep 10
done
"$kubectl" wait "${types[@]}" --for=condition=Established
