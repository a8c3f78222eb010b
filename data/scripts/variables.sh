# Variables for all scripts and templates.
#
# shellcheck shell=bash disable=SC1090,SC2034,SC2317

# Set your values in values.sh, in the format below. A variable that is set in the environment takes precedence.
if [[ -e ${BASH_SOURCE[0]%variables.sh}values.sh ]]; then . "${BASH_SOURCE[0]%variables.sh}values.sh"; fi
((variables))

# From the plan
((if gates)) export ((gates))
((ofInstaller))
provider=((provider))
((if !isInstaller)) provider_version=((providerVersion))
((if !isInstaller)) providers=((providers))
sites=((sites))
namespaces=((namespaces))
((if isInstaller)) workspaces=((workspaces))
sizes=((sizes)) # name, control plane machines, workers
available=((available))
timeout=((timeout))

needed_here=((needed))
empty=
for name in "${needed_here[@]}"; do
  if [[ -z ${!name} ]]; then empty+=" $name"; fi
done
if [[ -n $empty ]]; then
  echo "Set these required variables in values.sh or the environment (see variables.sh):$empty" >&2
  return 1 2>/dev/null || exit 1 # do not exit a shell that sources this file
fi
