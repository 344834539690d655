have curl || have wget || na no-http-client
request() { # ADDRESS:PORT SECONDS
  if have curl; then
    curl -gsS --noproxy '*' -m "$2" "http://$1/healthz" 2>&1
  else
    wget -q -T "$2" -O - "http://$1/healthz" 2>&1 || {
      echo 'wget: failed'
      false
    }
  fi
}
setting port healthzPort: "$ROOT{path.kubelet-config}"
port=${port%%[!0-9]*}
configured=127.0.0.1:${port:-10248}
answer=$(request "$configured" 4)
status=$?
# A flag, a drop-in, or an edit since the start can make the running kubelet listen elsewhere. 10250 needs TLS.
if [ $status != 0 ] && have ss && pids kubelet; then
  listeners=$(ss -lntup |
    awk -v owner="pid=${PIDS%%"$NL"*}," '
      $1 == "tcp" && index($0, owner) { sub(/^(\*|0\.0\.0\.0|\[::\]):/, "127.0.0.1:", $5); print $5 }')
  try_listener() {
    case $1 in
    *:10250) ;;
    *) [ "$(request "$1" 1)" != ok ] || {
      echo ok
      exit 0
    } ;;
    esac
  }
  case $NL$listeners$NL in *"$NL$configured$NL"*) ;; *) rows try_listener "$listeners" ;; esac
  [ "$port" != 0 ] || [ -z "$listeners" ] || na healthz-disabled
fi
printf '%s\n' "$answer"
exit $status
