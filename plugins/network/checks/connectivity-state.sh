{use:connectivity-netns}
# Prints "PID KIND LINE" for the node and for each tested pod.
label() { awk -v start="$pid $1" '{ print start, $0 }'; }
required() {
  kind=$1
  shift
  listing=$(inside "$@") && printf '%s\n' "$listing" | label "$kind"
}
namespace_state() {
  required link ip -d -o link && required address ip -o address && required rule ip -4 rule &&
    required route ip -4 -o route show table all && required neighbor ip neighbor show nud all || return
  required rule6 ip -6 rule && required route6 ip -6 -o route show table all
  if is_loaded xfrm xfrm_user; then
    inside ip -o xfrm policy | label xfrm
    # The default policy (Linux 5.16 and later) applies after all others.
    inside ip xfrm policy getdefault | awk '
      $2 == "block" { sub(/:/, "", $1); print "default dir", $1, "action block priority 4294967295" }' | label xfrm
  fi
  inside grep -rs '^' /proc/sys/net/ipv4 /proc/sys/net/ipv6/conf/all /proc/sys/net/bridge /proc/sys/net/netfilter \
    --include=forwarding --include=rp_filter --include=src_valid_mark --include=proxy_arp --include='arp_[fi]*' \
    --include=drop_unicast_in_l2_multicast --include=ip_default_ttl --include=icmp_echo_ignore_all \
    --include='ip_local_*' --include='ip_*_pmtu*' --include='bridge-nf-call-ip*' --include='nf_conntrack_*p_timeout' \
    --include='nf_conntrack_tcp_timeout_syn_*' | cut -d/ -f4- | label sysctl
  # A cluster can have thousands of Services, so only the tested ones are kept.
  # Gordian sets SERVICES (NAMESPACE/NAME|...).
  # An external UDP address can capture a tunnel.
  rules=$(rulesets | awk -v pid="$pid" -v tested="default.kubernetes|dns${SERVICES:+|$SERVICES}" '
    /^tool / { tool = $2; next }
    $1 == "chain" || $1 == "table" { other = $2 ~ /^(service|endpoint|external)-.*\// && $0 !~ tested }
    !other && (!/^-A KUBE-(SERVICES|S[VE][CLP]-|EXT|FW-|NODEPORTS).*"[^ "]+\// || $0 ~ tested ||
        / -p udp .*(EXT|FW)-/ || /EXTERNAL-SERVICES .*-p udp /) {
      $1 = $1
      print pid, tool, $0
    }')
  printf '%s\n' "$rules"
  case $rules in *--match-set*) inside ipset save | label ipset ;; esac
}
# eBPF and Open vSwitch bypass the path that this state describes.
! grep -qE '^ *(cilium_host|bpfin.cali|ovs-system):' /proc/net/dev || na other-datapath
{
  pid=0
  printf '0 service-chain %s\n' KUBE-SERVICES KUBE-EXT KUBE-SV KUBE-SEP kube-proxy
  bridge -o vlan | label vlan | tr -d '\134'
  entries=$(bridge fdb) || na no-bridge-command
  printf '%s\n' "$entries" | grep -vE '^(33:33|01:00:5e):' | label fdb
  listed=''
  for pid in 0 ${PODS-}; do
    case "$listed " in *" $pid "*) continue ;; esac
    listed="$listed $pid"
    namespace_state && echo "$pid complete yes"
  done
} 2>/dev/null
:
