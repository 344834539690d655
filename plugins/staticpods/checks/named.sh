m=$ROOT{path.manifests}
[ -d "$m" ] || na no-directory
asked=
have ctr && recall images ctr --connect-timeout 2s -n k8s.io images ls -q && asked=yes
look() {
  what=${ROW#* * }
  if [ "$1" = file ]; then
    if [ -e "$ROOT$what" ]; then echo "file present $2 $what"; else echo "file absent $2 $what"; fi
  elif [ -n "$asked" ]; then
    case $NL$images$NL in *"$NL$what$NL"*) echo "image present $2 $what" ;; *) echo "image absent $2 $what" ;; esac
  fi
}
set --
for c in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  [ -f "$m/$c.yaml" ] && [ -r "$m/$c.yaml" ] && set -- "$@" "$m/$c.yaml"
done
rows look "$(awk 'FNR == 1 { c = FILENAME; sub(/.*\//, "", c); sub(/[.]yaml$/, "", c) }
  sub(/^ *- ["\047]?--[a-z-]*=/, "") && /^\/etc\// { sub(/[,"\047].*/, ""); if (!told[c, $0]++) print "file", c, $0 }
  sub(/^ *(- )?image: *["\047]?/, "") && !told[c]++ {
    sub(/["\047 ].*/, "")
    if ($0 != "") print "image", c, $0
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
