m=$ROOT{path.manifests}
[ -d "$m" ] || na no-directory
asked=
have ctr && recall images ctr --connect-timeout 2s -n k8s.io images ls -q && asked=yes
{use:flag-paths}
look() {
  file_state "$2" "$3" "${ROW#* * * }" || return 0
  case $seen in *"$NL$1 ${ROW#* * * }$NL"*) return ;; esac
  seen="$seen$1 ${ROW#* * * }$NL"
  echo "file $STATE $1 ${ROW#* * * }"
}
pulled() {
  case $NL$images$NL in *"$NL$2$NL"*) echo "image present $1 $2" ;; *) echo "image absent $1 $2" ;; esac
}
seen=$NL
set --
for c in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  [ -f "$m/$c.yaml" ] && [ -r "$m/$c.yaml" ] && set -- "$@" "$m/$c.yaml"
done
rows look "$(flag_paths "$@")"
[ -z "$asked" ] || rows pulled "$(awk 'FNR == 1 { c = FILENAME; sub(/.*\//, "", c); sub(/[.]yaml$/, "", c) }
  sub(/^ *(- )?image: *["\047]?/, "") && !told[c]++ {
    sub(/["\047 ].*/, "")
    if ($0 != "") print c, $0
  }' "$@")"
host() {
  h=${1#*://}
  case ${h##*:} in *[!0-9]*) ;; *) h=${h%:*} ;; esac
}
setting listen --listen-client-urls= "$m/etcd.yaml"
setting u --advertise-client-urls= "$m/etcd.yaml"
listen=$listen,$u
[ "$listen" != , ] || setting listen ETCD_LISTEN_CLIENT_URLS= "$ROOT{path.etcd-settings}" || listen=,
setting servers --etcd-servers= "$m/kube-apiserver.yaml"
[ "$listen" != , ] || exit 0
set -f
IFS=', '
own=
for u in $listen; do
  host "$u"
  own="$own $h"
done
for u in $servers; do
  host "$u"
  [ "$h" = localhost ] && h=127.0.0.1
  case ",$listen," in
  *",$u,"*) echo "etcd-server listed $u" ;;
  *) case $own in *"$h"*) [ "$u" = "https://localhost:2379" ] || echo "etcd-server other $u" ;; esac ;;
  esac
done
true
