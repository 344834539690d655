have_cri && na crictl-answers
all=$(ctr --connect-timeout 2s -n k8s.io containers ls) || incomplete failed containers || exit 1
section tasks
ctr --connect-timeout 2s -n k8s.io tasks ls || incomplete failed tasks
section containers
printf '%s\n' "$all"
# ctr reports one container per run. The CRI plugin's records cover all: it names a container
# NAME_POD_NAMESPACE_UID_ATTEMPT, a sandbox the same without NAME, and writes a sandbox's hostname on creation.
# Fall back to ctr for anything not found there.
# https://github.com/containerd/containerd/blob/main/internal/cri/server/helpers.go (makeContainerName, makeSandboxName)
kept=$ROOT{path.runtime-data}/io.containerd.grpc.v1.cri
names=$(grep -a -o '"ID":"[0-9a-f]*","Name":"[A-Za-z0-9._-]*"' \
  "$ROOT{path.runtime-data}/io.containerd.metadata.v1.bolt/meta.db" 2>/dev/null)
made=$(stat -c '%n %Y000000000' "$kept"/sandboxes/*/hostname 2>/dev/null)
recorded() {
  case $names in
  *"\"$1\",\"Name\":\""*)
    name=${names#*"\"$1\",\"Name\":\""}
    name=${name%%\"*}
    ;;
  *) return 1 ;;
  esac
  case $made in
  *"/$1/hostname "*) kind=sandbox pod=$name created=${made#*"/$1/hostname "} ;;
  *)
    kind=container pod=${name#*_} created=
    read -r created 2>/dev/null <"$kept/containers/$1/status"
    created=${created#*CreatedAt\":}
    ;;
  esac
  created=${created%%[!0-9]*} space=${pod#*_}
  [ -n "$created" ] || return 1
  section "$1"
  stamp created "${created%?????????}"
  printf '    "%s": "%s",\n' io.cri-containerd.kind "$kind" io.kubernetes.pod.name "${pod%%_*}" \
    io.kubernetes.pod.namespace "${space%%_*}" CreatedAt "$created" metadata-name "$name"
  [ "$kind" = sandbox ] || printf '    "%s": "%s",\n' io.kubernetes.container.name "${name%%_*}"
}
n=0 ids=
each() {
  n=$((n + 1))
  [ "$1" = CONTAINER ] || [ $n -gt 151 ] || ! operand "$1" || recorded "$1" || ids="$ids $1"
}
rows each "$all"
[ $n -le 151 ] || incomplete limit containers
[ -z "$ids" ] || for id in $ids; do
  section "$id"
  ctr --connect-timeout 2s -n k8s.io containers info "$id"
done | awk '
  # The name, which ends with the attempt, is near the start of the base64 CRI plugin record.
  function decoded(text,  i, bits, held, out) {
    for (i = 1; i <= length(text) && i <= 1000; i++) {
      held = held * 64 + index("BCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/", substr(text, i, 1))
      if ((bits += 6) >= 8) {
        bits -= 8
        unit = bits == 4 ? 16 : bits == 2 ? 4 : 1
        out = out sprintf("%c", int(held / unit))
        held %= unit
      }
    }
    return out
  }
  /^[^ {}]/ { print; over = 0; next }
  /"Spec": / { over = 1 }
  over { next }
  /"(io.cri-containerd.kind|io.kubernetes.(container.name|pod.name|pod.namespace|cri.sandbox-image-name)|CreatedAt|UpdatedAt)"/ {
    print
  }
  /"value": "ey/ && match(text = decoded(substr($2, 2)), /"Name":"[A-Za-z0-9._-]*"/) {
    print "    \"metadata-name\": " substr(text, RSTART + 7, RLENGTH - 7)
  }'
