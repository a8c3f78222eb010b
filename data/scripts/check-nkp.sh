registry=()
if [[ ! -s $kubeconfig ]]; then
  # Earlier releases have no flags for these credentials, and need none.
  if [[ $("$nkp" create cluster nutanix --help 2>/dev/null) == *--nutanix-registry-password* ]]; then
    if [[ -n $NUTANIX_REGISTRY_USERNAME && -n $NUTANIX_REGISTRY_PASSWORD ]]; then
      registry=(--nutanix-registry-username "$NUTANIX_REGISTRY_USERNAME")
      registry+=(--nutanix-registry-password "$NUTANIX_REGISTRY_PASSWORD")
    elif [[ ! " $* " =~ \ --(registry-mirror-url|airgapped|bundle)[\ =] ]]; then
      lacks "NUTANIX_REGISTRY_USERNAME and NUTANIX_REGISTRY_PASSWORD, or the flag --registry-mirror-url or --airgapped"
    fi
  fi
  [[ -s $SSH_PUBLIC_KEY_FILE ]] || lacks "the SSH public key file $SSH_PUBLIC_KEY_FILE"
  login=$NUTANIX_USER:$NUTANIX_PASSWORD
  login=${login//\\/\\\\}
  if ! images=$(curl --silent --fail --max-time 20 --config - --get --data-urlencode "\$filter=name eq '$NKP_IMAGE'" \
    "https://$NUTANIX_ENDPOINT:9440/api/vmm/v4.0/content/images" <<<"user = \"${login//\"/\\\"}\"" 2>/dev/null); then
    echo "Skipped the node image check: the request to Prism Central failed."
  elif [[ $images != *'"extId"'* ]]; then
    lacks "the image $NKP_IMAGE in Prism Central"
  fi
fi
