for d in "$ROOT"/var/log/pods/kube-system_calico-* "$ROOT"/var/log/pods/calico-system_calico-* \
  "$ROOT"/var/log/pods/tigera-operator_*; do
  for c in calico-node calico-typha tigera-operator; do case ${d##*/} in *_"$c"-*) echo "pod $c" ;; esac done
done
held() { case $2:$3 in cali*) ;; *:inet | *:inet6) echo "local ${4%/*} $2" ;; esac }
recall own ip -o addr show && rows held "$own"
# Routes to other nodes are from BIRD (protocol 12) or Felix (80, or none on its VXLAN interface).
remote=0 direct=0
route() {
  case "$ROW " in
  *' via '*' dev vxlan.calico '* | *' via '*' proto bird '* | *' via '*' proto 12 '* | *' via '*' proto 80 '*) ;;
  *) return ;;
  esac
  remote=$((remote + 1))
  case $5 in vxlan* | tunl0) ;; *) direct=$((direct + 1)) ;; esac
}
routes=$(ip -4 route show) && rows route "$routes" && echo "remote-routes $remote${NL}direct-routes $direct"

# runit keeps the container running when one of its daemons exits. `read` joins the arguments of a command line.
supervisors='' running=' '
for p in "$ROOT"/proc/[0-9]*; do
  read -r c <"$p/comm" || continue
  case $c in runsv | bird | calico*) host_network "$p" || continue ;; *) continue ;; esac
  words=
  read -r words <"$p/cmdline"
  case $words in
  runsvfelix | runsvbird | runsvconfd)
    supervisors="$supervisors${words#runsv} $p$NL"
    continue
    ;;
  *felix) c=felix ;;
  *confd | *-confd-*) c=confd ;;
  *bird*/calico/*) c=bird ;;
  *typha*) c=typha ;;
  *) continue ;;
  esac
  running="$running$c "
  read -r words <"$p/stat"
  case ${words##*) } in T*) echo "process $c suspended" ;; *) echo "process $c running" ;; esac
done 2>/dev/null
# Byte 17 of runit's status file is "d" after `sv down`, and "u" between two crashes.
supervised() {
  case $running in *" $1 "*) return ;; esac
  case $(od -An -c -j 17 -N 1 "$2/cwd/supervise/status" 2>/dev/null) in
  *d) echo "process $1 stopped" ;;
  *) echo "process $1 exited" ;;
  esac
}
rows supervised "$supervisors"

connection() {
  peer=${5%:*}
  peer=${peer#\[}
  case $1 in ESTAB | SYN-SENT) echo "typha-connection ${peer%\]} $1" ;; esac
}
have ss && rows connection "$(ss -tn 'dport = :5473')"

have curl || exit 0
reporter() { case $ROW in 'readiness '*) echo "$ROW" ;; '| '*non-* | '| '*'timed out'*) echo "waiting $c $2" ;; esac }
for c in felix:9099 typha:9098; do
  port=${c#*:} c=${c%:*}
  case $running in
  *" $c "*)
    rows reporter \
      "$(curl -s --noproxy '*' --max-time 2 -w "\nreadiness $c %{http_code}" "http://localhost:$port/readiness")"
    ;;
  esac
done

# confd names a session after its kind and peer: Mesh_10_0_0_2, Node_10_0_0_2_port_180.
session() {
  case $1:$2 in
  0000:)
    echo "sessions $family listed"
    return
    ;;
  *:BGP) ;;
  *) return ;;
  esac
  peer=${1#*_}
  peer=${peer%_port_*}
  while :; do case $peer in *_*) peer=${peer%%_*}$separator${peer#*_} ;; *) break ;; esac done
  shift 5
  echo "session $peer ${*:-Down}"
}
# birdcl is a binary of the container, so it is not run.
# BIRD never closes the socket, so the query ends with its timeout.
query() {
  family=$1 separator=$2
  rows session "$(echo 'show protocols' |
    curl -sN --noproxy '*' --max-time 0.5 --unix-socket "$ROOT/var/run/calico/$1.ctl" telnet://localhost)"
}
case $running in
*' bird '*)
  case $own in *' inet6 '[23]* | *' inet6 f'[cd]*) query bird6 : & ;; esac
  query bird .
  wait
  ;;
esac
