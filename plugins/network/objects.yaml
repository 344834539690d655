# Changes to firewalls, pod networks and resolvers.
commands:
  # TCP: BGP, etcd, Typha, the API server, the RKE2 supervisor and the kubelet. UDP: VXLAN and WireGuard.
  # A range that contains the node's own address is left out: it would let in the whole site network.
  cluster-traffic:
    run: |
      tcp=179,2379-2380,5473,6443,9345,10250 udp=4789,8472,51820-51821
      nodes=$(echo {all.network.node-address}) ranges=
      for range in {all.network.cluster-range}; do
        ip -o address show to "$range" | grep -qF "$(printf ' %s/\n' $nodes)" || ranges="$ranges $range"
      done
      serves_api() { ss -Hltn 'sport = :6443' | grep -qv ' 127\.'; }

  # insert CHAIN MATCH...
  iptables-insert:
    run: |
      insert() {
        echo "$* -j ACCEPT" >>"$KEEP/added" && iptables -w -I "$@" -j ACCEPT || exit
      }
  iptables-remove:
    run: |
      [ -e "$KEEP/added" ] || exit 0
      while read -r rule; do iptables -w -D $rule || ! iptables -w -C $rule 2>/dev/null || exit; done <"$KEEP/added"

  # answers SERVER: it answers a query for the root name servers without an error (RFC 1035, section 4.1.1).
  dns-answers:
    run: |
      answers() {
        timeout 3 bash -c 'exec 3<>"/dev/udp/$1/53" && printf "GD\1\0\0\1\0\0\0\0\0\0\0\0\2\0\1" >&3 && od -An -tx1 -N4 <&3' gordian "$1" |
          grep -q '[03]$' || { echo "$1 does not resolve external names"; false; }
      }

  # Prints the PID of each sandbox that has its own network namespace.
  pod-sandboxes:
    run: |
      sandboxes() {
        for pid in $(pgrep -x pause); do
          ! grep -qs kubepods /proc/"$pid"/cgroup || [ /proc/"$pid"/ns/net -ef /proc/self/ns/net ] || echo "$pid"
        done
      }

  # set_mtu BRIDGE MTU. A pod may exit meanwhile. It needs pod-sandboxes.
  set-mtu:
    run: |
      set_mtu() {
        for pid in $(sandboxes); do nsenter -t "$pid" -n ip link set eth0 mtu "$2" || [ ! -e "/proc/$pid" ] || exit; done
        for port in $(ls "/sys/class/net/$1/brif" | grep ^veth); do ip link set "$port" mtu "$2" || [ ! -e "/sys/class/net/$port" ] || exit; done
        [ ! -e "/sys/class/net/$1" ] || ip link set "$1" mtu "$2"
      }

actions:
  disable-tx-checksum:
    actions:
      - text: Disable TX checksum offload.
        check: command -v ethtool >/dev/null
        was: ethtool -k {with.link} | awk '$1 == "tx-checksum-ip-generic:" { print $2 }'
        run: ethtool -K {with.link} tx-checksum-ip-generic off
        undo: ethtool -K {with.link} tx-checksum-ip-generic "$WAS"
      - text: Disable checksum offload whenever the interface is created.
        place: /etc/udev/rules.d/90-gordian-{with.link}.rules
        content: ACTION=="add", SUBSYSTEM=="net", KERNEL=="{with.link}", RUN+="/usr/sbin/ethtool -K {with.link} tx-checksum-ip-generic off"

  # A reload would flush the rules of kube-proxy and the CNI plugin, so each entry is added to both configurations.
  # firewalld does not notice a deleted file, so the undo changes both too. It leaves the files as they were, for the rollback to restore.
  allow-cluster-in-firewalld:
    text: In firewalld, trust the pod and Service CIDRs, and open the cluster ports to the nodes.
    risk: VXLAN has no authentication, so any host that can use the address of a node can send packets to pods.
    guarded: true
    seconds: 180
    touches: [/etc/firewalld/zones]
    run: |
      {use:cluster-traffic}
      allow() {
        zone=$1 kind=$2 && shift 2 && had=$(firewall-cmd --zone="$zone" --list-all) || exit
        for entry; do
          shift && set -- "$@" "--add-$kind=$entry"
          case "$had " in *[[:space:]]"$entry"[[:space:]]*) ;; *) echo "--remove-$kind=$entry" >>"$KEEP/added.$kind.$zone" ;; esac
        done
        firewall-cmd -q --zone="$zone" "$@" && firewall-cmd -q --permanent --zone="$zone" "$@" || exit
      }
      link=$(for node in $nodes; do ip -o address show to "$node"; done | awk '{ print $2; exit }')
      main=$(firewall-cmd --get-zone-of-interface="$link" 2>/dev/null) || main=$(firewall-cmd --get-default-zone)
      ! serves_api || firewall-cmd --zone="$main" --list-all | grep -qw 6443 || allow "$main" port 6443/tcp
      set --
      for node in $nodes; do
        from="rule priority=\"-100\" family=\"ipv4\" source address=\"$node\""
        for port in $(echo "$tcp" | tr , ' '); do set -- "$@" "$from port port=\"$port\" protocol=\"tcp\" accept"; done
        for port in $(echo "$udp" | tr , ' '); do set -- "$@" "$from port port=\"$port\" protocol=\"udp\" accept"; done
        set -- "$@" "$from protocol value=\"4\" accept" # IPIP
      done
      allow "$main" rich-rule "$@"
      [ -z "$ranges" ] || allow trusted source $ranges
    undo: |
      cp -aT /etc/firewalld/zones "$KEEP/zones" || exit
      for list in "$KEEP"/added.*; do
        [ -e "$list" ] || continue
        xargs -d '\n' firewall-cmd -q --zone="${list##*.}" <"$list" || exit
        xargs -d '\n' firewall-cmd -q --permanent --zone="${list##*.}" <"$list" || exit
      done
      rm -f /etc/firewalld/zones/*.old && cp -aT "$KEEP/zones" /etc/firewalld/zones

  # Calico accepts IPIP in its own chain, which precedes those of ufw.
  allow-cluster-in-ufw:
    text: In ufw, allow and forward traffic from the pod and Service CIDRs, and open the cluster ports to the nodes.
    risk: VXLAN has no authentication, so any host that can use the address of a node can send packets to pods.
    guarded: true
    seconds: 180
    run: |
      {use:cluster-traffic}
      allow() {
        kind=$1 && shift && said=$(ufw "$kind" prepend allow "$@") || exit
        case $said in Skipping*) ;; *) echo "$kind delete allow $*" >>"$KEEP/added" ;; esac
      }
      ! serves_api || ufw show added | grep -qw 6443 || allow rule 6443/tcp
      for node in $nodes; do
        allow rule proto tcp from "$node" to any port "$(echo "$tcp" | tr - :)"
        allow rule proto udp from "$node" to any port "$(echo "$udp" | tr - :)"
      done
      for range in $ranges; do allow rule from "$range" && allow route from "$range"; done
    undo: '[ ! -e "$KEEP/added" ] || xargs -L 1 ufw <"$KEEP/added"'

  allow-cluster-in-iptables:
    text: Open the cluster ports to the nodes at the top of the iptables INPUT chain.
    risk: Port 6443 of an API server is opened to everyone, unless a rule already allows it for some addresses.
    guarded: true
    run: |
      {use:cluster-traffic}
      {use:iptables-insert}
      ! serves_api || iptables -w -S | grep -q '\b6443\b.* ACCEPT' || insert INPUT -p tcp --dport 6443
      ! iptables -w -S INPUT | grep -q '^-P INPUT DROP' || insert INPUT -m conntrack --ctstate ESTABLISHED,RELATED
      for node in 127.0.0.1 $nodes; do
        insert INPUT -s "$node" -p tcp -m multiport --dports "$(echo "$tcp" | tr - :)"
        insert INPUT -s "$node" -p udp -m multiport --dports "$(echo "$udp" | tr - :)"
      done
      for range in $ranges; do insert INPUT -s "$range" -p tcp -m multiport --dports 6443,10250; done
    undo: '{use:iptables-remove}'

  forward-pods-in-iptables:
    text: Allow forwarding from and to the pod and Service CIDRs.
    risk: These rules come first in the FORWARD chain, so NetworkPolicies and firewall rules in that chain no longer restrict pod traffic.
    guarded: true
    run: |
      {use:cluster-traffic}
      {use:iptables-insert}
      for range in $ranges; do insert FORWARD -s "$range" && insert FORWARD -d "$range"; done
    undo: '{use:iptables-remove}'

  # An accept ends only its own base chain, so a separate table would have no effect.
  # A native rule in a chain of iptables-nft would make it unreadable for iptables.
  # The comment is the ID of the fix run, so that a rollback removes only its own rules.
  allow-cluster-in-nftables:
    text: In the host's nftables chains, allow and forward traffic from the pod and Service CIDRs, and open the cluster ports to the nodes.
    risk: Port 6443 of an API server is opened to everyone, unless a rule already allows it for some addresses.
    guarded: true
    run: |
      {use:cluster-traffic}
      tag=${KEEP%/*} && tag=gordian-${tag##*/}
      insert() { nft insert rule "$family" "$table" "$chain" "$@" accept comment "\"$tag\"" || exit; }
      nft list chains | awk '$1 == "table" { table = $2 " " $3 } $1 == "chain" { chain = $2 } /type filter hook (input|forward) / { print table, chain, $4 }' |
        grep -xE '(ip|inet)( [A-Za-z][A-Za-z0-9_.-]*)+' | grep -vE '^ip .* (INPUT|FORWARD) | (kube-proxy|calico) ' >"$KEEP/chains" || exit
      from="{ 127.0.0.1,$(echo "$nodes" | tr ' ' ,) }"
      while read -r family table chain hook; do
        for range in $ranges; do insert ip saddr "$range"; done
        [ "$hook" = input ] || continue
        ! serves_api || nft list table "$family" "$table" | grep -q '\b6443\b.* accept' || insert tcp dport 6443
        insert ip saddr "$from" tcp dport "$(printf '{ %s }' "$tcp")"
        insert ip saddr "$from" udp dport "$(printf '{ %s }' "$udp")"
      done <"$KEEP/chains"
    undo: |
      tag=${KEEP%/*} && tag=gordian-${tag##*/}
      [ -e "$KEEP/chains" ] || exit 0
      while read -r family table chain _; do
        for handle in $(nft -a list chain "$family" "$table" "$chain" | grep -F "\"$tag\"" | awk '{ print $NF }'); do
          nft delete rule "$family" "$table" "$chain" handle "$handle" || exit
        done
      done <"$KEEP/chains"

  set-pod-mtu:
    text: Set the MTU of {with.bridge} and of the running pods to {with.mtu}.
    guarded: true
    check: grep -qsx pause /proc/[0-9]*/comm # CRI-O may run no sandbox process
    run: |
      {use:pod-sandboxes}
      {use:set-mtu}
      set_mtu {with.bridge} {with.mtu}
    undo: |
      {use:pod-sandboxes}
      {use:set-mtu}
      set_mtu {with.bridge} {with.was}

  # The bridge plugin refuses to add a pod while its bridge has an address from another subnet.
  # When a sandbox exits, the kubelet stops its containers gracefully and creates it again, with a new address. Volumes stay.
  readdress-pods:
    text: Remove the addresses from {with.bridge}, and stop the pods that use the pod network.
    risk: Pods with restartPolicy Never do not start again.
    guarded: true
    check: grep -qsx pause /proc/[0-9]*/comm # CRI-O may run no sandbox process
    was: |
      ip -4 -o address show dev {with.bridge} | awk '{ printf "%s%s ", $4, $5 == "brd" ? ",brd," $6 : "" }'
    run: |
      ip -4 address flush dev {with.bridge} || exit
      {use:pod-sandboxes}
      sandboxes | xargs -r kill || :
    undo: |
      ip -4 address flush dev {with.bridge} || exit
      for address in $WAS; do ip address replace $(echo "$address" | tr , ' ') dev {with.bridge} || exit; done
      {use:pod-sandboxes}
      sandboxes | xargs -r kill || :

  bypass-proxy-in-unit:
    actions:
      - text: Append the cluster addresses to NO_PROXY for {with.unit}.
        check: '[ ! -e /etc/systemd/system/{with.unit}.service.d/zz-gordian-no-proxy.conf ]'
        touches: ['/etc/systemd/system/{with.unit}.service.d']
        run: |
          old=$(systemctl show {with.unit} -p Environment | tr -d '"' | grep -io 'no_proxy=[^ ]*' | cut -d= -f2)
          server=$(sed -n 's#^ *server: *"*https://\([^:/"]*\).*#\1#p' {path.kubelet-kubeconfig})
          set -f
          all=$(echo $old $server localhost 127.0.0.1 {all.network.node-address} {all.network.cluster-range} .svc .cluster.local | tr ' ' ,)
          mkdir -p /etc/systemd/system/{with.unit}.service.d &&
            printf '[Service]\nEnvironment="NO_PROXY=%s" "no_proxy=%s"\n' "$all" "$all" >/etc/systemd/system/{with.unit}.service.d/zz-gordian-no-proxy.conf
      - {text: 'Restart {with.unit}.', unit: '{with.unit}', do: restart}

  bypass-proxy-in-manifest:
    text: Append the cluster addresses to NO_PROXY for {with.name}.
    edit: '{path.manifests}/{with.name}.yaml'
    format: lines
    changes:
      - replace: 'value: ["'']?{list.network.bypassed-host}["'']?$'
        with: 'value: {list.network.bypassed-host},{all.network.node-address},{all.network.cluster-range},.svc,.cluster.local'

# Only rules that redirect, mark or untrack packets, in a built-in chain. One that drops them may be there for security.
facts:
  firewall.diverting-table:
    type: text
    from: [connectivity.results]
    pattern: '^drop (?:notrack|nat|unmarked) [^|\n]+\| iptables (?P<value>raw|mangle|nat) (?:PREROUTING|FORWARD|OUTPUT|POSTROUTING) \| -A '

fixes:
  remove-rule:
    objects: {rule: '-A*-j?NOTRACK -A*--notrack -A*-j?DNAT* -A*-j?SNAT* -A*-j?REDIRECT* -A*-j?MARK*', in: 'iptables?*'}
    if: firewall.diverting-table exists
    title: Remove the rule from {object.in} until reboot
    effect: 'Whatever added the rule may add it again. Remove it from that script or configuration too.'
    risk: high
    actions:
      - text: Delete the rule.
        guarded: true
        check: test "$(iptables -w -t {firewall.diverting-table} -S | grep -cxF -- '{object.words}')" = 1
        was: set -- {object.words} && iptables -w -t {firewall.diverting-table} -S "$2" | grep '^-A' | grep -nxF -m 1 -- "$*" | cut -d ':' -f 1
        run: set -- {object.words} && shift && iptables -w -t {firewall.diverting-table} -D "$@"
        undo: |
          set -- {object.words} && chain=$2 && shift 2
          iptables -w -t {firewall.diverting-table} -C "$chain" "$@" 2>/dev/null || iptables -w -t {firewall.diverting-table} -I "$chain" "$WAS" "$@"
    verify:
      command: rules=$(iptables -w -t {firewall.diverting-table} -S) && ! echo "$rules" | grep -qxF -- '{object.words}'
      says: nothing adds the rule again
      stable: 15
      within: 30

  set-link-up:
    objects: {link: '*', expected: up}
    if: connectivity.retests exists
    title: Set the interface {object.name} up
    effect: 'Whatever set it down may do so again. Exclude CNI interfaces from the network manager.'
    risk: moderate
    actions:
      - text: Set {object.name} up.
        guarded: true
        # The kernel restores the routes of a link's own addresses, but not those of a tunnel.
        check: |
          ip -d link show dev {object.name} | grep -qE '^ +(bridge|veth) ' ||
            { echo 'only the CNI agent can restore the routes of this interface: restart its pod'; exit 1; }
        run: ip link set dev {object.name} up
        undo: ip link set dev {object.name} down
    verify: pods-reach-peers

  # Only a route through a gateway, and never the default one. One that discards packets may be there for security.
  remove-route:
    objects: {route: '*.*?via?*'}
    title: Remove the route {object.name} until reboot
    effect: 'Whatever added the route may add it again. Remove it from that script or configuration too.'
    risk: high
    actions:
      - text: Delete the route.
        guarded: true
        check: set -- {object.words} && test "$(ip route show exact "$1" | grep -cF -- "$1 via $3 ")" = 1
        was: set -- {object.words} && ip route show exact "$1" | grep -F -- "$1 via $3 " | sed 's/ linkdown//'
        run: set -- {object.words} && ip route del "$1" via "$3"
        undo: set -- {object.words} && ip route show exact "$1" | grep -qF -- "$1 via $3 " || ip route prepend $WAS
    verify:
      command: set -- {object.words} && route=$(ip route get "${1%/*}") && ! echo "$route" | grep -qF " via $3 "
      says: the destination has another route, and nothing adds this one again
      stable: 15
      within: 30
