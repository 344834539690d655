# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-name-file:
    causes: [changed.name-files, removed.name-files]
    title: Revert the change to {object.file}
    effect: Running pods keep their own copies of the file.
    risk: low
    paths: [/etc/hosts, /etc/resolv.conf, /etc/nsswitch.conf]
    affects: ['*']
    actions:
      - {text: 'Undo the change to {object.file}, and keep its other settings.', edit: '{object.file}', revert: true}
    verify: kubelet-answers

  revert-mtu:
    causes: [changed.mtu]
    title: Set the MTU of {object.name} back to {object.expected}
    effect: &again Whatever made the change may make it again, at the latest at the next boot. Undo it in that script or configuration too.
    risk: high
    actions:
      - text: Set the MTU.
        guarded: true
        was: cat /sys/class/net/{object.name}/mtu
        run: ip link set dev {object.name} mtu {object.expected}
        undo: ip link set dev {object.name} mtu "$WAS"
    verify:
      command: '[ "$(cat /sys/class/net/{object.name}/mtu)" = {object.expected} ]'
      says: &stays nothing makes the change again
      stable: 10
      within: 60

  # "DESTINATION [via GATEWAY] dev LINK". A route that discards packets may be there for security.
  revert-added-route:
    causes: [added.routes]
    title: Remove the new route {object.name}
    effect: *again
    risk: high
    actions:
      - text: Delete the route.
        guarded: true
        # Without a gateway, only the network of a local bridge, as Docker and libvirt make them.
        check: |
          set -- {object.words}
          [ "$2" = via ] || { [ -d "/sys/class/net/$3/bridge" ] && [ -z "$(ip route show default dev "$3")" ]; } || exit
          test "$(ip route show {object.words} | wc -l)" = 1
        was: set -- {object.words} && ip route show exact "$1" | grep -F -- "$1 $2 $3 " | sed 's/ linkdown//'
        run: ip route del {object.words}
        undo: '[ -n "$(ip route show {object.words})" ] || ip route prepend $WAS'
    verify:
      command: routes=$(ip route show {object.words}) && [ -z "$routes" ]
      says: *stays
      stable: 10
      within: 60

  # The gateway of a tunnel is on no local network.
  revert-removed-route:
    causes: [removed.routes]
    title: Add the route {object.name} again
    effect: *again
    risk: high
    actions:
      - text: Add the route.
        guarded: true
        check: set -- {object.words} && test "$2" = via && test -z "$(ip route show exact "$1")"
        run: ip route add {object.words} 2>/dev/null || ip route add {object.words} onlink
        undo: '[ -z "$(ip route show {object.words})" ] || ip route del {object.words}'
    verify:
      command: '[ -n "$(ip route show {object.words})" ]'
      says: *stays
      stable: 10
      within: 60

  # "-t TABLE -A CHAIN RULE"
  revert-added-rule:
    causes: [added.iptables-rules]
    title: Remove the new firewall rule
    effect: *again
    risk: high
    actions:
      - text: 'Delete the rule {object.name}'
        guarded: true
        risk: Traffic that the rule was meant to block gets through again.
        check: set -- {object.words} && table=$2 && shift 2 && test "$(iptables -w -t "$table" -S | grep -cxF -- "$*")" = 1
        was: set -- {object.words} && table=$2 && shift 2 && iptables -w -t "$table" -S "$2" | grep '^-A' | grep -nxF -m 1 -- "$*" | cut -d ':' -f 1
        run: set -- {object.words} && table=$2 && shift 3 && iptables -w -t "$table" -D "$@"
        undo: |
          set -- {object.words} && table=$2 chain=$4 && shift 4
          iptables -w -t "$table" -C "$chain" "$@" 2>/dev/null || iptables -w -t "$table" -I "$chain" "$WAS" "$@"
    verify:
      command: set -- {object.words} && table=$2 && shift 2 && rules=$(iptables -w -t "$table" -S) && ! echo "$rules" | grep -qxF -- "$*"
      says: *stays
      stable: 10
      within: 60

  # Its position is not kept. An exception must precede what it is an exception to, and NAT must follow the rules of kube-proxy.
  revert-removed-rule:
    causes: [removed.iptables-rules]
    title: Add the removed firewall rule again
    effect: *again
    risk: high
    actions:
      - text: 'Add the rule {object.name}'
        guarded: true
        risk: In the filter table it becomes the first rule of its chain, and in any other table the last.
        check: set -- {object.words} && table=$2 && test "$3" = -A && shift 3 && ! iptables -w -t "$table" -C "$@" 2>/dev/null
        run: |
          set -- {object.words} && table=$2 && shift 3
          if [ "$table" = filter ]; then iptables -w -I "$@"; else iptables -w -t "$table" -A "$@"; fi
        undo: |
          set -- {object.words} && table=$2 && shift 3
          ! iptables -w -t "$table" -C "$@" 2>/dev/null || iptables -w -t "$table" -D "$@"
    verify:
      command: set -- {object.words} && table=$2 && shift 3 && iptables -w -t "$table" -C "$@"
      says: *stays
      stable: 10
      within: 60

  # "FAMILY TABLE CHAIN MATCH". The policy of a chain is no rule, and is not found.
  revert-added-nftables-rule:
    causes: [added.nftables-rules]
    title: Remove the new firewall rule
    effect: *again
    risk: high
    actions:
      - text: 'Delete the rule {object.name} {object.actual}'
        guarded: true
        risk: Traffic that the rule was meant to block gets through again.
        check: |
          {use:nft-rules}
          set -- {object.words} {object.actual} && test "$(rules_like "$@" | wc -l)" = 1
        run: |
          {use:nft-rules}
          set -- {object.words} {object.actual} && rules_like "$@" >"$KEEP/nft-rule" && read -r handle _ <"$KEEP/nft-rule" &&
            nft delete rule "$1" "$2" "$3" handle "$handle"
        undo: |
          {use:nft-rules}
          set -- {object.words} {object.actual}
          [ -s "$KEEP/nft-rule" ] && [ -z "$(rules_like "$@")" ] || exit 0
          read -r _ index rule <"$KEEP/nft-rule"
          nft insert rule "$1" "$2" "$3" index "$index" "$rule" 2>/dev/null || nft add rule "$1" "$2" "$3" "$rule"
    verify:
      command: |
        {use:nft-rules}
        set -- {object.words} {object.actual} && nft list chain "$1" "$2" "$3" >/dev/null && [ -z "$(rules_like "$@")" ]
      says: *stays
      stable: 10
      within: 60

commands:
  # rules_like FAMILY TABLE CHAIN RULE... prints the handle, the index and the text of each such rule, with or without a counter.
  nft-rules:
    run: |
      rules_like() {
        nft -s -a list chain "$1" "$2" "$3" | awk -v wanted="$(shift 3 && echo "$*")" '
          $1 != "table" && $1 != "chain" && $(NF - 1) == "handle" {
            handle = $NF; sub(/ # handle .*/, ""); $1 = $1; bare = $0; sub(/counter /, "", bare)
            if (bare == wanted) print handle, n + 0, $0
            n++
          }'
      }
