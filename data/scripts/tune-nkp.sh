if [[ -e controllers/settings-policy.yaml ]]; then
  if [[ $("$kubectl" get --raw /apis/admissionregistration.k8s.io/v1) == *mutatingadmissionpolicies* ]]; then
    "${apply[@]}" -f controllers/settings-policy.yaml
  else
    echo "This cluster has no MutatingAdmissionPolicy API, so NKP can reset the controller flags. See README.md."
  fi
fi
controllers/patch-controllers.sh
