# Any response counts, even an API rejection.
try() {
  if curl -s -g -k --noproxy '*' --connect-timeout 2 --max-time 4 -o /dev/null "https://$1/livez"; then
    echo "upstream $1 answers"
  else
    echo "upstream $1 silent"
  fi
}
# nginx: server ADDRESS; haproxy: server NAME ADDRESS
servers() {
  echo "local-balancer $1"
  while read -r w x y _; do
    [ "$w" = server ] || continue
    case $x in *:*) x=${x%;} ;; *) x=$y ;; esac
    case $x in '' | *[!]A-Za-z0-9.:[-]*) ;; *) try "$x" & ;; esac
  done
  wait
}
if [ -e "$ROOT{path.manifests}/nginx-proxy.yml" ]; then
  servers /etc/nginx/nginx.conf <"$ROOT/etc/nginx/nginx.conf"
elif [ -e "$ROOT{path.manifests}/haproxy.yml" ]; then
  servers /etc/haproxy/haproxy.cfg <"$ROOT/etc/haproxy/haproxy.cfg"
else
  na no-local-balancer
fi
