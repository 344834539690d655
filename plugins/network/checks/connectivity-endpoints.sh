[ -z "$ROOT" ] || na recorded-node
[ -d /var/log/pods ] || na no-kubelet
have nsenter || {
  echo 'missing nsenter'
  exit 0
}
pod_row() {
  case $ROW in
  *' link/ether '*) case $2 in
    eth0@if*)
      peer=${2#*@if}
      peer=${peer%:}
      mtu=$5
      ;;
    esac ;;
  default*' mtu '[0-9]*)
    mtu=${ROW##* mtu }
    mtu=${mtu%% *}
    ;;
  *' eth0 '*' scope global'*)
    # A pod with NET_ADMIN can add lines to this output through an interface alias.
    case $peer$mtu$4 in *[!0-9a-f.:/]*) return ;; esac
    [ -n "$peer" ] || return
    echo "pod ${4%/*} ${process##*/} $peer $mtu $role"
    [ "$role" = dns ] || found=$found.$process
    ;;
  esac
}
# A pod that has just started may not have its routes and policies yet.
is_settled() {
  read -r uptime _ </proc/uptime && read -r status <"$process/stat" || return
  # shellcheck disable=SC2086 # the numbers after the name
  set -- ${status##*) }
  started=${20-} uptime=${uptime%.*}
  number started uptime && [ $((uptime - started / 100)) -ge 5 ]
}
# A mesh proxy (Istio on 15001, Linkerd on 4140), a VPN or a virtual machine in the pod would answer in place
# of the network.
# So would a second network (Multus) that holds the default route.
is_intercepted() {
  grep -qsE ':(3A99|102C) 0+:0000 0A|^ *(tap|tun|wg)[0-9].*:|^nat$|^net[0-9]+.0{8}|^0{32} 00 .* net[0-9]+$' \
    "$process/net/route" "$process/net/ipv6_route" "$process/net/dev" "$process/net/ip_tables_names" \
    "$process/net/tcp" "$process/net/tcp6" && return
  rules=$(nsenter -t "${process##*/}" -n iptables-save)
  case $rules in *' -j TPROXY'*) return 0 ;; *' -j REDIRECT --to-ports '*) ;; *) return 1 ;; esac
  # A redirect to a port on which no proxy listens is a fault.
  port=${rules##* -j REDIRECT --to-ports }
  grep -qsE ":$(printf %04X "${port%%[!0-9]*}") 0+:0000 " "$process"/net/tcp* "$process"/net/udp*
}
# Only the runtime can mount a namespace on the node. Others were created inside a pod, as Docker in Docker does.
is_sandbox() {
  for mounted in /run/netns/* /run/docker/netns/* /run/containerd/*/netns/*; do
    # shellcheck disable=SC3013 # dash and BusyBox have -ef
    [ ! "$process/ns/net" -ef "$mounted" ] || return 0
  done
  return 1
}
pod() {
  # shellcheck disable=SC3013 # dash and BusyBox have -ef
  for other in $seen; do [ ! "$process/ns/net" -ef "$other/ns/net" ] || return; done
  seen="$seen $process" peer='' role=$1 previous=$found
  is_sandbox && is_settled || return
  if [ "$role" != dns ] && is_intercepted; then
    skipped=x$skipped
    return
  fi
  rows pod_row "$(printf 'link\nroute\naddress\n' | nsenter -t "${process##*/}" -n ip -o -batch -)"
  [ "$found" = "$previous" ] || pods=x$pods
}
in_cgroup() {
  while read -r line; do case $line in *kubepods*"$1"*) return 0 ;; esac done <"$process/cgroup"
  return 1
}
seen='' pods='' found='' skipped=''
for process in /proc/[0-9]*; do
  read -r name <"$process/comm" && [ "$name" = coredns ] && ! host_network "$process" || continue
  # Tenants run CoreDNS too. The log directory has the namespace and the UID of the pod.
  for logs in /var/log/pods/kube-system_*coredns*; do in_cgroup "${logs##*[-_]}" && pod dns; done
done 2>/dev/null
# Few pods are tested, so those whose veth or default route looks broken, or that a routing rule singles
# out, come first.
detached=$({
  ip rule
  ip route show table all
  ip -d -o link show type veth
} | awk '
  $2 == "from" || $2 == "not" { for (i = 3; i <= NF; i++) diverted[$i]; next }
  $1 !~ /:$/ { if ($2 == "dev" && $1 !~ /^fe80/ && !($1 in diverted)) routed[$3] = 1; next }
  { split($2, name, "@") }
  !/LOWER_UP/ || (/ master / ? /bridge_slave state [^f]| isolated on/ : !(name[1] in routed) && name[1] !~ /^lxc/) {
    print "eth0@if" $1
  }')
looks_broken() {
  if [ -n "$detached" ]; then
    link=$(nsenter -t "${process##*/}" -n ip -o link show eth0)
    for each in $detached; do case $link in *" $each "*) return 0 ;; esac done
  fi
  while read -r _ destination _; do [ "$destination" != 00000000 ] || return 1; done <"$process/net/route"
}
has_no_address() { addresses=$(nsenter -t "${process##*/}" -n ip -o address show scope global) && [ -z "$addresses" ]; }
unaddressed=''
for process in /proc/[0-9]*; do
  [ "$pods" != xx ] && [ "${#skipped}" -lt 20 ] || break
  read -r name <"$process/comm" && [ "$name" = pause ] && ! host_network "$process" && in_cgroup '' && is_sandbox &&
    looks_broken || continue
  if has_no_address; then unaddressed=$process; else pod workload; fi
done 2>/dev/null
# A sandbox that is being removed can outlive its network for a moment.
process=$unaddressed
if [ -n "$process" ] && is_settled && ! is_intercepted && sleep 1 && has_no_address; then
  for logs in /var/log/pods/*; do
    name=${logs##*/}
    in_cgroup "${logs##*[-_]}" && echo "no-address ${name%_*}" | tr _ /
  done
fi 2>/dev/null
# The tests enter a pod through one process, which must outlive them. CRI-O may run no pause process.
for wanted in pause ''; do
  for process in /proc/[0-9]*; do
    [ "$pods" != xx ] && [ "${#skipped}" -lt 20 ] || break 2
    read -r name <"$process/comm" && [ "$name" = "${wanted:-$name}" ] &&
      ! host_network "$process" && in_cgroup '' && pod workload
  done
done 2>/dev/null

link_row() {
  printf 'link %s\n' "${ROW%% addrgenmode *}"
  case $ROW in
  *' vxlan id '*)
    name=${2%:}
    tunnels="$tunnels ${name%@*}"
    ;;
  esac
}
tunnels=''
rows link_row "$(ip -d -o link)"
set -f
for name in $tunnels; do
  ip neigh show dev "$name" | awk -v link="$name" '$2 == "lladdr" { print "neighbor", link, $1, $3 }'
  entries=$(bridge fdb show dev "$name") &&
    printf '%s\n' "$entries" |
    awk -v link="$name" '$2 == "dst" { print "fdb", link, $1, $3 } END { print "fdb", link, "complete yes" }'
done
set +f
ip -o address show scope global | awk '$2 != "kube-ipvs0" { sub("/.*", "", $4); print "address", $4, $2 }'
grep -H '^0' /proc/sys/net/ipv4/conf/*/forwarding /proc/sys/net/ipv6/conf/all/forwarding 2>/dev/null |
  awk -F/ '{ print "no-forwarding", $5, $7 }'

manifest="$ROOT{path.manifests}/kube-apiserver.yaml"
setting port --secure-port= "$manifest"
if setting api --advertise-address= "$manifest"; then
  if runs kube-apiserver; then echo "api $api ${port:-6443}"; else echo "api $api ${port:-6443} down"; fi
fi
# The node's address is the one that it uses for the API server, or else for its default route. No packet is sent.
setting server server: "$ROOT{path.kubelet-kubeconfig}"
server=${server#*//}
port=${server##*:}
server=${server%:*}
server=${server#\[}
echo "kubelet-server ${server%\]} $port"
for address in "$api" "${server%\]}" 192.0.2.1 2001:db8::1; do
  [ -n "$address" ] && operand "$address" && route=$(ip route get "$address" 2>/dev/null) || continue
  case $route in
  *' src '*)
    route=${route#* src }
    echo "node ${route%% *}"
    ;;
  esac
done
tunnel_end() {
  case "$tunnels tunl0 " in *" $2 "*) ;; *) return ;; esac
  # With encryption, packets for the other end take the WireGuard device, which has a smaller MTU.
  { read -r mtu </sys/class/net/wireguard.cali/mtu || read -r mtu <"/sys/class/net/$2/mtu"; } 2>/dev/null &&
    echo "tunnel-end ${4%/*} $mtu"
}
read -r ignores_ping </proc/sys/net/ipv4/icmp_echo_ignore_all
[ "$ignores_ping" = 1 ] || rows tunnel_end "$(ip -o address show scope global)"
# eBPF and Open vSwitch enforce NetworkPolicies without a counter in netfilter.
while read -r name _; do
  case $name in
  cilium_host:* | bpfin.cali:* | antrea-gw0:* | ovn*) echo "policy-engine opaque ${name%%:*}" ;;
  cali* | kube-bridge:* | weave:*) echo "policy-engine netfilter ${name%%:*}" ;;
  esac
done </proc/net/dev
# This node sends only to pods in ranges that it knows itself.
pod_ranges() { setting range "$@" && [ -n "$range" ] && printf 'pod-range %s\n' "${range%,*}" "${range#*,}"; }
pod_ranges --cluster-cidr= "$ROOT{path.manifests}/kube-controller-manager.yaml"
pod_ranges FLANNEL_NETWORK= "$ROOT/run/flannel/subnet.env"
pod_ranges FLANNEL_IPV6_NETWORK= "$ROOT/run/flannel/subnet.env"
for logs in /var/log/pods/kube-system_kube-proxy-*; do
  pod_ranges clusterCIDR: "$ROOT{path.kubelet}/pods/${logs##*_}/volumes/kubernetes.io~configmap/kube-proxy/config.conf"
done
ip route show table all | awk -v tunnels="$tunnels tunl0 " '
  $1 ~ /^(blackhole|unreachable|prohibit)$/ && ++routes <= 1500 { print "pod-range", $2, $1 }
  $1 ~ /[.:]/ && $1 !~ /^fe80/ && ++routes <= 1500 {
    for (i = 2; i < NF; i++) if ($i == "dev") link = $(i + 1)
    if (link ~ /^(cali|lxc|veth|cni0|cbr0|kube-bridge)/) print "pod-range", $1, "local"
    else if (link ~ /^(cilium_host|weave|antrea-gw|ovn)/ || (/ onlink/ && index(tunnels, " " link " ")))
      print "pod-range", $1
    else if ($2 == "via") print "pod-range", $1, $3
  }'
saved_rules=$(iptables-save 2>/dev/null)
if setting range --service-cluster-ip-range= "$manifest"; then
  case ${range%%/*} in
  *.0)
    range=${range%%/*}
    echo "api-service ${range%0}1"
    ;;
  *::) echo "api-service ${range%%/*}1" ;;
  esac
elif [ -n "$seen" ]; then
  printf '%s\n' "$saved_rules" | awk '
    /^-A KUBE-SERVICES -d .*"default.kubernetes:https cluster IP"/ { sub("/.*", "", $4); print "api-service", $4 }'
fi
dns_settings() {
  awk '{ gsub(/[]["\047,]/, " ") }
    list && $1 == "-" { print "dns-service", $2 }
    { list = $1 == "clusterDNS:" }
    list && NF > 1 { print "dns-service", $2 }
    $1 == "clusterDomain:" && NF > 1 { print "dns-name kubernetes.default.svc." $2 }' <"$1"
}
# The last value counts: drop-ins override the file, and flags override both.
{
  dns_settings "$ROOT{path.kubelet-config}"
  for process in /proc/[0-9]*; do
    read -r name <"$process/comm" && [ "$name" = kubelet ] && host_network "$process" && ! in_cgroup '' || continue
    flags=$(tr '\0=' '  ' <"$process/cmdline")
    case $flags in
    *' --config-dir '*)
      value=${flags##* --config-dir }
      for file in "${value%% *}"/*.conf; do ! (reads "$file") 2>/dev/null || dns_settings "$file"; done
      ;;
    esac
    case $flags in
    *' --cluster-dns '*)
      value=${flags##* --cluster-dns }
      echo "dns-service ${value%%[ ,]*}"
      ;;
    esac
    case $flags in
    *' --cluster-domain '*)
      value=${flags##* --cluster-domain }
      echo "dns-name kubernetes.default.svc.${value%% *}"
      ;;
    esac
  done
} 2>/dev/null
awk '$1 == "nameserver" { print "resolver", $2 }' "$ROOT/etc/resolv.conf" 2>/dev/null
# A pod keeps the resolver that it was created with.
# It can write to this file, so only a namespace and an address are taken from it.
set --
for task in /run/containerd/*.task/k8s.io/*; do set -- "$@" "${task##*/}/resolv.conf"; done
(cd {path.runtime-data}/io.containerd.grpc.v1.cri/sandboxes && head -v -c 1024 -- "$@") 2>/dev/null | awk '
  $1 == "==>" { space = "" }
  $1 == "search" && match($2, /^[a-z0-9-]+\.svc\./) && RLENGTH < 69 { space = substr($2, 1, RLENGTH - 5) }
  $1 == "nameserver" {
    if (space != "" && $2 ~ /^[0-9.]+$/ && !seen[$2]++ && n++ < 8) print "pod-resolver", substr($2, 1, 15), space
    space = ""
  }'
{use:connectivity-ports}
{use:connectivity-services}
:
