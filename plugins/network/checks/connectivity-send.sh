# Gordian sets TESTS (METHOD,SOURCE,TARGET,PORT or SIZE,PID,COUNT,NAME[,CLUSTER IP,PORT] ...), WAIT (seconds),
# ROUTES (SOURCE,TARGET[,PID] ...) and FLOWS (SOURCE,TARGET,PROTOCOL,PORT ...).
# With $measures, it also measures the path MTU.
[ -n "${TESTS-}" ] || na no-tests
number WAIT PACE
limit=$((WAIT * PACE))
# Each of these prints "sent", and one word for each answer.
icmp() {
  have ping || {
    echo missing=ping
    return
  }
  nsenter -t "$pid" -n ping -n -c "$count" -i 0.02 -W "$limit" "$@" "$target" 2>&1 | awk '
    / bytes from .*time=/ && !/DUP/ { sub(/.*time=/, ""); print "ok ms=" $1 }
    /[Uu]nreachable|Prohibited|filtered|exceeded|Frag needed|too (long|big)/ { print "sent unreachable" }
    /packets transmitted/ { print "sent" }
    /(invalid|unrecognized) option/ { print "missing=iputils-ping" }'
}
# PROTOCOL PORT [QUERY [records]]
socket() {
  for tool in bash timeout dd od; do
    have "$tool" || {
      echo "missing=$tool"
      return
    }
  done
  # dd joins the query into one datagram: bash flushes at each byte 10, which is the length of "kubernetes".
  # A lost SYN is sent again after 1 s, and a Service may then choose another endpoint, so a connection that late does
  # not count (bash 5).
  # shellcheck disable=SC2016 # expanded by bash
  nsenter -t "$pid" -n timeout "$limit" bash -c '
    attempt() {
      begun=${EPOCHREALTIME/[.,]/}
      exec 3<>"/dev/$1/$2/$3" || return
      [ -n "$5" ] || { (( ${EPOCHREALTIME/[.,]/} - begun > 900000 * $7 )) || echo connected; return; }
      printf "$5" | dd ibs=512 obs=512 >&3 2>/dev/null
      if [ -n "$6" ]; then
        echo "$1" $(dd bs=512 count=1 <&3 | od -An -tu1 -v)
      else
        echo "$1" $(od -An -tu1 -N10 <&3)
      fi
    }
    started=
    while [ "${#started}" -lt "$4" ]; do started=x$started; attempt "$@" & done
    echo sent
    wait' gordian "$1" "$target" "$2" "$count" "${3-}" "${4-}" "$PACE" 2>&1 | awk '
      $0 == "sent" { print }
      $0 == "connected" { print "ok" }
      /^(udp|tcp) / && NF >= 11 {
        at = $1 == "udp" ? 5 : 7
        code = $at % 16
        print code ? "rcode=" code : $(at + 3) + $(at + 4) ? "ok" : "ok empty"
      }
      # An A record: type, class, TTL, length and address.
      match($0, / 0 1 0 1 [0-9]+ [0-9]+ [0-9]+ [0-9]+ 0 4 /) && split(substr($0, RSTART + RLENGTH), byte, " ") > 3 {
        print "address=" byte[1] "." byte[2] "." byte[3] "." byte[4]
      }
      /(connect|od|dd): .*refused/ { print "refused" }
      /(connect|od|dd): .*(unreachable|No route|denied|not permitted|Invalid)/ { print "unreachable" }'
}
# A DNS query (RFC 1035, section 4) as a printf format: A for a name, NS for the root.
query() {
  awk -v transport="$1" -v name="$2" 'BEGIN {
    labels = split(name, label, "."); size = 17
    for (i = 1; i <= labels; i++)
      if (label[i] != "") { text = text sprintf("\\x%02x%s", length(label[i]), label[i]); size += length(label[i]) + 1 }
    if (transport == "tcp") printf "\\x00\\x%02x", size
    printf "GD\\x01\\x00\\x00\\x01\\x00\\x00\\x00\\x00\\x00\\x00%s\\x00\\x00\\x0%d\\x00\\x01", text,
      text == "" ? 2 : 1 }'
}
# RECORDS CLUSTER-IP PORT: a name that leads elsewhere works if the port of the Service is open there.
# No packet goes to a loopback, link-local or multicast address.
follow_override() {
  case $1 in *address=*) ;; *) return ;; esac
  target=${1#*address=} count=1
  target=${target%%"$NL"*}
  case $target in "$2" | 0.* | 127.* | 169.254.* | 22[4-9].* | 2[3-5][0-9].*) return ;; esac
  case $(socket tcp "$3") in *ok*) echo "connects=$target" ;; esac
}
# Not inline in send: without a parenthesis before each pattern, old versions of bash can misread a case inside $(...).
answers_to() {
  case $1 in
  icmp) icmp ;;
  full-size) icmp -M 'do' -s "$4" ;;
  tcp) socket tcp "$4" ;;
  dns-*) socket "${1#*-}" "$4" "$(query "${1#*-}" "$7")" ;;
  name/*)
    name=${1#*/}
    records=$(socket udp "$4" "$(query udp "${name#*/}.${name%/*}.${7#*.*.}")" records)
    echo "$records"
    follow_override "$records" "${8-}" "${9-}"
    ;;
  # Hosts often filter either ICMP or the port.
  host)
    first=$(
      limit=$PACE
      icmp
    )
    case $first in
    *ok*) echo "$first" ;;
    *)
      limit=$PACE
      socket tcp "$4"
      ;;
    esac
    ;;
  esac
}
# PINGS SIZE: whether a packet of that size gets an answer.
fits() {
  nsenter -t "$pid" -n ping -n -q -c "$1" -i 0.02 -W "0.$((2 * PACE))" -M 'do' -s "$2" "$target" >/dev/null 2>&1
}
# SOURCE SIZE: bisects between the smallest MTU of IPv6 and the size that was lost. The result counts only if it fits
# once more and one more byte is lost five times, which random loss rarely imitates.
path_mtu() {
  case $target in *:*) headers=48 ;; *) headers=28 ;; esac
  number headers
  low=$((1280 - headers)) high=$2
  number low high
  [ "$high" -gt "$low" ] && fits 1 "$low" || return 0
  while [ $((high - low)) -gt 1 ]; do
    middle=$(((low + high) / 2))
    if fits 1 "$middle"; then low=$middle; else high=$middle; fi
  done
  ! fits 1 "$low" || fits 5 "$high" || echo "path-mtu $1,$target $((low + headers))"
}
send() {
  target=$3 pid=$5 count=$6
  [ "$2" != node ] || pid=$$
  answers=$(answers_to "$@")
  # shellcheck disable=SC2086 # one line
  echo test "$1" "$2" "$3" "$4" $answers
  [ "${measures-} $1 $answers" != 'yes full-size sent' ] || path_mtu "$2" "$4"
}
# SOURCE TARGET [PID]: the route that the kernel selects on the node, or in the pod of PID.
lookup() {
  if [ -n "${3-}" ]; then
    route=$(nsenter -t "$3" -n ip -o route get fibmatch "$2" 2>&1)
    printf 'pod-route %s,%s %s\n' "$1" "$2" "${route%%"$NL"*}"
    return
  fi
  route=$(ip -o route get fibmatch "$2" 2>&1)
  case $route in
  RTNETLINK*) route="$route; $(ip -o route show table all match "$2" | grep -E '^(blackhole|unreachable|prohibit)')" ;;
  esac
  printf 'route %s %s\n' "$2" "${route%%"$NL"*}"
}
# SOURCE TARGET PROTOCOL PORT: the route of a packet that the node forwards for one of its pods.
flow() {
  arrival=$(ip -o route get "$1" 2>/dev/null) || return
  arrival=${arrival#* dev }
  arrival=${arrival%% *}
  route=$(ip -o route get fibmatch "$2" from "$1" iif "$arrival" ipproto "$3" dport "$4" 2>&1)
  printf 'flow-route %s,%s,%s,%s,%s %s\n' "$1" "$2" "$3" "$4" "$arrival" "${route%%"$NL"*}"
}
# for_each KIND LIST
for_each() {
  kind=$1
  for each in $2; do
    IFS=,
    # shellcheck disable=SC2086 # the fields
    set -- $each
    unset IFS
    case $kind in
    flow) flow "$@" ;;
    route) lookup "$@" ;;
    test) send "$@" & ;;
    esac
  done
}
set -f
for_each flow "${FLOWS-}"
for_each route "${ROUTES-}"
for_each test "$TESTS"
wait
