read -r size control_planes workers <<<"$(printf '%s\n' "${sizes[@]}" | grep -m 1 "^${2:+$2 }" || true)"
if [[ -z $size ]]; then
  echo "The size must be one of: ${sizes[*]%% *}" >&2
  exit 1
fi
