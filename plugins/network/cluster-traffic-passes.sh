for test in $(echo {list.network.repeatable-test} | tr + ' '); do
  case $test in
  *=*)
    pid=${test%%=*} from=${test#*=}
    [ ! -d /proc/"$pid" ] || nsenter -t "$pid" -n ping -q -n -c 1 -W 2 -I "${from%=*}" "${test##*=}" >/dev/null
    ;;
  *)
    case $(curl -vk --noproxy '*' --connect-timeout 3 --max-time 5 "https://$test/" 2>&1) in
    *'Connected to'* | *'Established connection'*) ;;
    # A server that is down refuses connections too.
    *refused*) [ -z "$(ip -o address show to "${test%:*}")" ] || ! ss -Hltn "sport = :${test#*:}" | grep -q . ;;
    *'imed out'* | *Timeout* | *'No route'*) false ;;
    esac
    ;;
  esac || {
    echo "$test: no answer"
    exit 1
  }
done
