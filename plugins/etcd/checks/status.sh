{use:embedded-etcd}

m="$ROOT{path.manifests}/etcd.yaml"
setting ca --trusted-ca-file= "$m"
setting cert --cert-file= "$m"
setting kf --key-file= "$m"
setting l --listen-client-urls= "$m"
[ -n "$l" ] || setting l ETCD_LISTEN_CLIENT_URLS= "$ROOT{path.etcd-settings}"
ca=${ca:-{path.etcd-ca-cert}}
cert=${cert:-{path.etcd-server-cert}}
kf=${kf:-{path.etcd-server-key}}
[ -e "$m" ] || [ -e "$ROOT$cert" ] || na no-etcd
{use:flag-paths}
# shellcheck disable=SC2034 # path_on_node reads it
FLAG_PATHS=$(flag_paths "$m")
host_ca=$ca host_cert=$cert host_kf=$kf
path_on_node --trusted-ca-file && host_ca=$FOUND
path_on_node --cert-file && host_cert=$FOUND
path_on_node --key-file && host_kf=$FOUND
case "$l" in *127.0.0.1* | '') u=https://127.0.0.1:2379 ;; *) u=${l%%,*} ;; esac
id=
if ! have etcdctl; then
  have crictl || na no-etcdctl
  id=$(cri ps --label io.kubernetes.pod.namespace=kube-system --state Running --name '^etcd$' -q 2>/dev/null) ||
    incomplete failed 'crictl ps'
  id=${id%%"$NL"*}
  operand "$id" || na etcd-container-not-running
elif ! etcdctl version >/dev/null 2>&1; then
  # Before 3.4, etcdctl defaults to the v2 API, which lacks this command. Since 3.6, it warns about the variable.
  export ETCDCTL_API=3
fi
ctl() {
  if [ -n "$id" ]; then
    # With --sync, crictl drops the output of a command that fails, as etcdctl does while any member is down.
    cri exec "$id" etcdctl --endpoints="$u" --cacert="$ca" --cert="$cert" --key="$kf" \
      --command-timeout=2s --dial-timeout=2s "$@" 2>&1
  else
    etcdctl --endpoints="$u" --cacert="$ROOT$host_ca" --cert="$ROOT$host_cert" --key="$ROOT$host_kf" \
      --command-timeout=2s --dial-timeout=2s "$@" 2>&1
  fi
}
section status
# A member answers this without a quorum. If it does not, the other requests would only time out too.
ctl endpoint status -w json || incomplete failed 'etcdctl endpoint status' || exit 0
section health
ctl endpoint health -w json
section alarms
ctl alarm list || incomplete failed 'etcdctl alarm list'
section members
if ctl member list -w json; then
  section cluster
  ctl endpoint status --cluster -w json
elif have curl; then
  # Since 3.5 etcdctl lists members only with a quorum. The API answers from the member's own state by default.
  members=$(curl -qsf --max-time 2 --noproxy '*' --cacert "$ROOT$host_ca" --cert "$ROOT$host_cert" \
    --key "$ROOT$host_kf" -d '{}' --url "$u/v3/cluster/member/list") ||
    incomplete failed 'etcdctl member list' || exit 0
  printf '%s\n' "$members"
  u=$(printf '%s\n' "$members" | grep -o '"clientURLs":\["[^"]*' | cut -d '"' -f 4 | tr '\n' ,)
  u=${u%,}
  section cluster
  ctl endpoint status -w json
else
  incomplete failed 'etcdctl member list'
fi
:
