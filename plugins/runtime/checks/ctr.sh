have crictl && na crictl-answers
ids=$(ctr --connect-timeout 2s -n k8s.io containers ls -q) || exit 1
section tasks
ctr --connect-timeout 2s -n k8s.io tasks ls
section containers
ctr --connect-timeout 2s -n k8s.io containers ls
n=0
for id in $ids; do
  n=$((n + 1)); [ $n -le 150 ] || break
  section "$id"
  ctr --connect-timeout 2s -n k8s.io containers info "$id"
done | awk '
  # The name, which ends with the attempt, stands near the start of what the CRI plugin keeps in base64.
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
  /"(io.cri-containerd.kind|io.kubernetes.(container.name|pod.name|pod.namespace|cri.sandbox-image-name)|CreatedAt|UpdatedAt)"/ { print }
  /"value": "ey/ && match(text = decoded(substr($2, 2)), /"Name":"[A-Za-z0-9._-]*"/) {
    print "    \"metadata-name\": " substr(text, RSTART + 7, RLENGTH - 7)
  }'
