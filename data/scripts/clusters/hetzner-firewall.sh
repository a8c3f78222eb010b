#!/usr/bin/env bash
# Creates or updates the firewalls for all cluster machines in the project of HCLOUD_TOKEN. Workers accept no public
# traffic, including SSH. The kubelet, Calico, metrics and load balancers use the private network. Do not run the script
# in a project that has clusters without a private network.
#
# kubeadm advertises the API server and etcd on the public IPv4 address, so control plane machines accept those ports,
# which require TLS authentication. A Hetzner rule selects sources only by address, and a new machine's address is not
# known in advance. If you know the ranges of your machines, set SOURCE_RANGES, such as "192.0.2.0/24 198.51.100.0/24".
# With --if-missing, a firewall that is already applied keeps its rules.
set -euo pipefail

mode=${1:-}
if [[ -n $mode && $mode != --if-missing ]]; then
  echo "Unknown argument: $mode. Usage: clusters/hetzner-firewall.sh [--if-missing]" >&2
  exit 1
fi
if ! command -v hcloud >/dev/null; then
  echo "Missing: the hcloud command, which creates the firewalls" >&2
  exit 1
fi

: "${HCLOUD_TOKEN:?"set it to an API token of the project"}"
ports=((publicPorts))
read -ra ranges <<<"${SOURCE_RANGES:-0.0.0.0/0}"
sources=$(printf '"%s",' "${ranges[@]}")

# firewall NAME LABEL_SELECTOR RULES
firewall() {
  local description
  hcloud firewall describe "$1" >/dev/null 2>&1 || hcloud firewall create --name "$1"
  description=$(hcloud firewall describe "$1")
  if [[ $mode == --if-missing && $description == *"$2"* ]]; then return; fi
  hcloud firewall replace-rules "$1" --rules-file - <<<"$3"
  if [[ $description != *"$2"* ]]; then
    hcloud firewall apply-to-resource "$1" --type label_selector --label-selector "$2"
  fi
}

rule='{"direction": "in", "protocol": "tcp", "port": "%s", "description": "%s", "source_ips": [%s]},'
rules=$(for entry in "${ports[@]}"; do
  # shellcheck disable=SC2059 # the format is defined above
  printf "$rule" "${entry%% *}" "${entry#* }" "${sources%,}"
done)

# A machine accepts what any of its firewalls allows, so open the control plane before closing everything else.
firewall cluster-api-control-plane machine_type=control_plane "[${rules%,}]"
firewall cluster-api machine_type '[]'
