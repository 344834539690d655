# A host firewall rarely lacks only the rule that was noticed first, so these fixes open all that it drops of the cluster's traffic.
# The workstation finds the rules and their positions (app/network/firewallopenings.h); the node only adds them.
fixes:
  allow-cluster-traffic:
    causes:
      - firewall-blocks-ports
      - firewall-blocks-kubelet-10250
      - overlay-port-blocked
      - forward-chain-drops-pod-traffic
      - host-firewall-rejects-pod-to-apiserver
      - firewall-rule-drops-test-traffic
      - firewall-blocks-bgp-179
      - firewall-blocks-typha-5473
    # Neither tool can override a rule that it does not manage.
    if: firewall.needs-iptables does not exist and firewall.needs-nftables does not exist
    alsoOn: firewall.unit[firewalld] is active or firewall.ufw is active
    title: Allow cluster traffic in the host firewall, now and at boot
    effect: Only the nodes and pod ranges get access, and only for the cluster traffic that is dropped now. The firewall is not reloaded.
    risk: high
    actions:
      - {use: allow-cluster-in-firewalld, if: firewall.needs-firewalld exists}
      - {use: allow-cluster-in-ufw, if: firewall.needs-ufw exists}
    verify: cluster-traffic-passes

  allow-cluster-traffic-until-reboot:
    causes:
      - firewall-blocks-ports
      - firewall-blocks-kubelet-10250
      - overlay-port-blocked
      - forward-chain-drops-pod-traffic
      - firewall-rule-drops-test-traffic
      - firewall-blocks-bgp-179
      - firewall-blocks-typha-5473
    if: firewall.needs-iptables exists or firewall.needs-nftables exists
    title: Allow cluster traffic in the host firewall until reboot
    effect: Only the nodes and pod ranges get access, and only for the cluster traffic that is dropped now. The firewall is not reloaded.
    workaround: A reboot or a firewall reload removes these rules; the repair is to add them to the configuration or script that sets up the firewall.
    risk: high
    actions:
      # These go first, because the other tools may move the rules of a chain.
      - {use: allow-cluster-in-iptables, if: firewall.needs-iptables exists}
      - {use: allow-cluster-in-nftables, if: firewall.needs-nftables exists}
      - {use: allow-cluster-in-firewalld, if: firewall.needs-firewalld exists}
      - {use: allow-cluster-in-ufw, if: firewall.needs-ufw exists}
    verify: cluster-traffic-passes

commands:
  # Rules carry the ID of their fix run, so that a rollback removes no others.
  rule-tag:
    run: tag() { set -- "${KEEP%/*}" && echo "gordian-${1##*/}"; }
  # xtables PROGRAM ARGUMENT...: a node can have rules in both backends.
  xtables:
    run: |
      xtables() {
        case $1 in
        iptables) shift && iptables -w "$@" ;;
        iptables-legacy) shift && iptables-legacy -w "$@" ;;
        iptables-nft) shift && iptables-nft -w "$@" ;;
        *) false ;;
        esac
      }

actions:
  # A reload would flush the rules of kube-proxy and the CNI plugin, so each entry is added to both configurations.
  # firewalld does not notice a deleted file, so the undo changes both too. It leaves the files as they were, for the rollback to restore.
  allow-cluster-in-firewalld:
    text: Add these entries to the zones of firewalld.
    risk: Any host that can use one of these addresses gets the same access. A source in the trusted zone can reach every port of the node.
    guarded: true
    seconds: 180
    touches: [/etc/firewalld/zones]
    run: |
      add() {
        zone=$1 kind=$2 && shift 2 && had=$(firewall-cmd --zone="$zone" --list-all) || exit
        for entry; do
          shift && set -- "$@" "--add-$kind=$entry"
          case "$had " in *[[:space:]]"$entry"[[:space:]]*) ;; *) echo "--remove-$kind=$entry" >>"$KEEP/added.$kind.$zone" ;; esac
        done
        firewall-cmd -q --zone="$zone" "$@" && firewall-cmd -q --permanent --zone="$zone" "$@" || exit
      }
      add {lines.firewall.needs-firewalld}
    undo: |
      cp -aT /etc/firewalld/zones "$KEEP/zones" || exit
      for list in "$KEEP"/added.*; do
        [ -e "$list" ] || continue
        xargs -d '\n' firewall-cmd -q --zone="${list#"$KEEP"/added.*.}" <"$list" || exit
        xargs -d '\n' firewall-cmd -q --permanent --zone="${list#"$KEEP"/added.*.}" <"$list" || exit
      done
      rm -f /etc/firewalld/zones/*.old && cp -aT "$KEEP/zones" /etc/firewalld/zones

  # ufw would turn a deny rule with the same addresses and ports into the new one, but it skips the new one if that is prepended.
  allow-cluster-in-ufw:
    text: Add these rules to ufw.
    risk: &spoofing Any host that can use one of these addresses gets the same access.
    guarded: true
    seconds: 180
    run: |
      add() {
        shift && said=$(ufw "$@") || exit
        case $said in Skipping*) ;; *) echo "$*" | sed 's/ \(prepend \)*allow / delete allow /' >>"$KEEP/ufw" ;; esac
      }
      add ufw {lines.firewall.needs-ufw}
    undo: '[ ! -e "$KEEP/ufw" ] || xargs -L 1 ufw <"$KEEP/ufw"'

  allow-cluster-in-iptables:
    text: Add these iptables rules, each just before the rule or policy that drops its traffic.
    risk: *spoofing
    guarded: true
    check: |
      {use:xtables}
      expect() { [ "$(xtables "$1" -t "$2" -S "$3" "$4")" = "$5" ] || { echo "rule $4 of $3 has changed"; exit 1; }; }
      expect {lines.firewall.needs-iptables-anchor}
    run: |
      {use:rule-tag}
      {use:xtables}
      add() { echo "$1 $3" >>"$KEEP/iptables" && xtables "$@" -m comment --comment "$(tag)" || exit; }
      add {lines.firewall.needs-iptables} -j ACCEPT
    undo: |
      {use:rule-tag}
      {use:xtables}
      remove() {
        rules=$(xtables "$1" -t "$2" -S) || exit
        echo "$rules" | grep -F -- " --comment $(tag) " | while read -r _ rule; do xtables "$1" -t "$2" -D $rule || exit; done || exit
      }
      [ ! -e "$KEEP/iptables" ] || sort -u "$KEEP/iptables" | while read -r program table; do remove "$program" "$table"; done

  # An accept ends only its own base chain, so a separate table would have no effect.
  allow-cluster-in-nftables:
    text: Add these nftables rules, each just before the rule or policy that drops its traffic.
    risk: *spoofing
    guarded: true
    check: |
      expect() {
        rule=$(nft -s -a list chain "$1" "$2" "$3" | sed -n '/{ # handle /d; s/^[[:space:]]*\(.*\) # handle [0-9]*$/\1/p' | sed -n "$4p")
        [ "$rule" = "$5" ] || { echo "rule $4 of $3 has changed"; exit 1; }
      }
      expect {lines.firewall.needs-nftables-anchor}
    run: |
      {use:rule-tag}
      add() { echo "$4 $5 $6" >>"$KEEP/nftables" && shift && nft "$@" comment "\"$(tag)\"" || exit; }
      add nft {lines.firewall.needs-nftables} accept
    undo: |
      {use:rule-tag}
      remove() {
        for handle in $(nft -a list chain "$@" | grep -F "\"$(tag)\"" | awk '{ print $NF }'); do
          nft delete rule "$@" handle "$handle" || exit
        done
      }
      [ ! -e "$KEEP/nftables" ] || sort -u "$KEEP/nftables" | while read -r family table chain; do remove "$family" "$table" "$chain"; done

# These values come from nodes and become arguments for root, so each pattern admits only the expected form.
# Each has a source that does not need the API server.
facts:
  network.node-address:
    type: text
    from: [network.connect, apiserver.objects, cni.state]
    pattern: '^(?:connect (?:kubelet|own)|kubelet \S+|node-address) (?P<value>(?:[1-9]\d?|1[013-9]\d|12[0-689]|2\d\d)(?:\.\d{1,3}){3})(?::\d+ |$)'
  # Without those that the API server reports of other nodes.
  network.own-address:
    type: text
    from: [network.connect, cni.state]
    pattern: '^(?:connect (?:kubelet|own)|node-address) (?P<value>(?:[1-9]\d?|1[013-9]\d|12[0-689]|2\d\d)(?:\.\d{1,3}){3})(?::\d+ |$)'
  network.cluster-range:
    type: text
    from: [controller-manager.manifest, apiserver.manifest, network.managers, cni.state, calico.resources]
    pattern: '^(?: *- --(?:cluster-cidr|service-cluster-ip-range)=|proxy-range +|FLANNEL_NETWORK=|pool \S+ )(?:\S*,)?(?P<value>[\d.]{7,15}/(?:[89]|[12]\d))\b'
  network.repeatable-test:
    type: text
    from: [network.connect, connectivity.results]
    pattern: '^(?:connect \S+|parameter retests) (?P<value>\w[\w.-]*:\d+|(?:\+?\d+=[\d.]+=[\d.]+)+)(?: |$)'
  network.service-range:
    type: text
    from: [controller-manager.manifest, apiserver.manifest]
    pattern: '^ *- --service-cluster-ip-range=(?:\S*,)?(?P<value>[\d.]{7,15}/\d+)'
  network.etcd-peer:
    type: text
    from: [etcd.manifest, etcd.status]
    pattern: 'https?://(?P<value>(?:[1-9]\d?|1[013-9]\d|12[0-689]|2\d\d)(?:\.\d{1,3}){3}):2380\b'
  # VXLAN, Geneve, and WireGuard of Calico, Flannel and Cilium.
  network.tunnel-port:
    type: text
    from: [network.listeners]
    pattern: '^udp .* (?:0\.0\.0\.0|\*):(?P<value>4789|8472|6081|5182[01]|51871) '
  # The engine computes these from the rules and the facts above.
  firewall.needs-ufw: {type: list, from: [firewall.rules]}
  firewall.needs-firewalld: {type: list, from: [firewall.rules]}
  firewall.needs-iptables: {type: list, from: [firewall.rules]}
  firewall.needs-iptables-anchor: {type: list, from: [firewall.rules]}
  firewall.needs-nftables: {type: list, from: [firewall.rules]}
  firewall.needs-nftables-anchor: {type: list, from: [firewall.rules]}

verifications:
  cluster-traffic-passes:
    says: cluster ports accept connections, and the failed pod-to-pod pings succeed
    command: !file cluster-traffic-passes.sh
    stable: 15
    within: 60
