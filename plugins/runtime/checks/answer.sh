[ -S "$ROOT{path.runtime-socket}" ] || na no-containerd-socket
number PACE
# Avoid the version request: the first one makes containerd write a file.
said=$(timeout $((6 * PACE)) ctr --connect-timeout 4s namespaces ls -q 2>&1 >/dev/null)
code=$?
case $code:$said in
0:*) echo 'answer ok' ;;
124:* | 137:* | 143:* | *deadline* | *'timed out'*) echo 'answer none' ;;
*) echo 'answer refused' ;;
esac
i=
named() {
  case $1$2$3 in
  sandbox=[\"\']* | sandbox_image=[\"\']*) [ -n "$i" ] || {
    i=${ROW#*[\"\']}
    i=${i%%[\"\']*}
  } ;;
  esac
}
[ "$code" = 0 ] && recall dump containerd config dump && rows named "$dump"
if [ -n "$i" ] && recall l ctr --connect-timeout 2s -n k8s.io images ls -q; then
  case $NL$l$NL in *"$NL$i$NL"*) echo "sandbox-image present $i" ;; *) echo "sandbox-image absent $i" ;; esac
fi
pids containerd && {
  setting s State: "$ROOT/proc/${PIDS%%"$NL"*}/status"
  echo "state ${s%% *}"
}
true
