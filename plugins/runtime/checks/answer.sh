{use:containerd-settings}
[ -S "$ROOT{path.runtime-socket}" ] || na no-containerd-socket
number PACE
# Avoid the version request: the first one makes containerd write a file.
said=$(timeout $((6 * PACE)) ctr --connect-timeout 4s namespaces ls -q 2>&1 >/dev/null)
code=$?
case $code:$said in
0:*) answer=ok ;;
124:* | 137:* | 143:* | *deadline* | *'timed out'*) answer=none ;;
# ctr has given up waiting for the greeting, and closed the connection itself.
*'server preface'*'use of closed'*) answer=none ;;
*) answer=refused ;;
esac
said=${said:-no output}
echo "answer $answer (ctr namespaces ls exits with $code: ${said##*"$NL"})"
i=
named() {
  case $1$2$3 in
  sandbox=[\"\']* | sandbox_image=[\"\']*) [ -n "$i" ] || {
    i=${ROW#*[\"\']}
    i=${i%%[\"\']*}
  } ;;
  esac
}
[ "$code" = 0 ] && containerd_settings && rows named "$dump"
if [ -n "$i" ] && recall l ctr --connect-timeout 2s -n k8s.io images ls -q; then
  case $NL$l$NL in
  *"$NL$i$NL"*) echo "sandbox-image present $i" ;;
  *)
    echo "sandbox-image absent $i"
    # Any pod can bring an image named pause, so only repositories that root has configured count.
    ours=" ${i%:*} $(sed -n -e 's|.*--pod-infra-container-image=\([^" ]*\):.*|\1|p' \
      -e 's|^ *image: \(.*\)/kube-apiserver:.*|\1/pause|p' \
      "$ROOT{path.kubelet-flags}" "$ROOT{path.manifests}/kube-apiserver.yaml" 2>/dev/null | tr '\n' ' ')"
    usable() { case $ours in *" ${1%:*} "*) echo "sandbox-image local $1" ;; esac }
    rows usable "$l" | sort -V | tail -n 1
    ;;
  esac
fi
pids containerd && {
  setting s State: "$ROOT/proc/${PIDS%%"$NL"*}/status"
  echo "state $s"
}
true
