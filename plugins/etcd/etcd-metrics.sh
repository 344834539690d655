# metrics PATH OPTION...: queries the metrics port. A service has one only if configured; otherwise use the client port,
# as a client.
m="$ROOT{path.manifests}/etcd.yaml" e="$ROOT{path.etcd-settings}" cert=
setting u --listen-metrics-urls= "$m" || setting u ETCD_LISTEN_METRICS_URLS= "$e"
if [ -z "$u" ] && [ -e "$e" ] && [ ! -e "$m" ]; then
  [ -r "$e" ] || na needs-root
  setting u ETCD_LISTEN_CLIENT_URLS= "$e"
  case $u in *//127.0.0.1:2379* | '') u=https://127.0.0.1:2379 ;; esac
  cert="$ROOT{path.etcd-client-cert}" kf="$ROOT{path.etcd-client-key}"
fi
u=${u%%,*}
case $u in http:* | https:*) ;; *) u=http://127.0.0.1:2381 ;; esac
# Call it in a subshell, which it replaces.
metrics() {
  at=$1
  shift
  exec curl -sS -g -k ${cert:+--cert "$cert" --key "$kf"} --noproxy '*' --connect-timeout 2 --max-time 5 "$@" "$u/$at"
}
