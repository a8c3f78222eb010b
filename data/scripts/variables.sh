# The variables of all scripts and templates.
#
# shellcheck shell=bash disable=SC2034,SC2317

# Fill in what is yours, between :- and the bracket; what the environment has counts more.
((variables))

# From the plan
((if gates)) export ((gates))
((ofInstaller))
((if !ofInstaller)) provider=((provider))
((if !ofInstaller)) provider_version=((providerVersion))
((if !ofInstaller)) providers=((providers))
sites=((sites))
namespaces=((namespaces))
sizes=((sizes)) # each with its control-plane machines and workers
available=((available))
timeout=((timeout))

needed_here=(((needed)))
empty=
for name in "${needed_here[@]}"; do
  if [[ -z ${!name} ]]; then empty+=" $name"; fi
done
if [[ -n $empty ]]; then
  echo "variables.sh: no value yet for$empty" >&2
  return 1 2>/dev/null || exit 1 # a shell that reads it stays
fi
