# A host firewall rarely lacks only the rule that was noticed first, so these fixes add everything that a cluster needs.
# https://kubernetes.io/docs/reference/networking/ports-and-protocols/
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
    if:
      all:
        - firewall.unit[firewalld] is active or firewall.ufw is active
        # Neither tool can override a rule in another table.
        - any:
            - firewall.dropping-chain does not exist
            - firewall.dropping-chain matches "^nftables \w+ firewalld |^iptables\S* filter (?:INPUT|FORWARD|ufw-|IN_|FWD)"
    alsoOn: firewall.unit[firewalld] is active or firewall.ufw is active
    title: Allow cluster traffic in the host firewall, now and at boot
    effect: >-
      All traffic from pods is allowed, and the other nodes can reach etcd, the kubelet and the pod network. Port 6443 of an API server is opened to
      everyone, unless it already has a rule. The firewall is not reloaded.
    risk: high
    actions:
      - {use: allow-cluster-in-firewalld, if: 'firewall.unit[firewalld] is active'}
      - {use: allow-cluster-in-ufw, if: firewall.ufw is active}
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
    if:
      all:
        - not firewall.unit[firewalld] is active and not firewall.ufw is active
        - any:
            - firewall.forward-drops exists
            - connectivity.drop-evidence[firewall] is "hook input policy drop"
            - firewall.blocks[6443] exists and network.port-listening[6443] exists
            - firewall.blocks[2379] exists and network.port-listening[2379] exists
            - firewall.blocks[2380] exists and network.port-listening[2380] exists
            - firewall.blocks[10250] exists and network.port-listening[10250] exists
            - firewall.blocks[179] exists and network.port-listening[179] exists
            - firewall.blocks[5473] exists and network.port-listening[5473] exists
            - firewall.blocks[4789] exists and network.vxlan-socket[4789] exists
            - firewall.blocks[8472] exists and network.vxlan-socket[8472] exists
    title: Allow cluster traffic in the host firewall until reboot
    effect: 'Not persistent: a reboot or a firewall reload removes the rules. Also add them to the firewall configuration.'
    risk: high
    actions:
      - {use: allow-cluster-in-iptables, if: 'firewall.blocks matches "^(?:-A |INPUT policy )"'}
      - use: allow-cluster-in-nftables
        if:
          any:
            - firewall.blocks exists and not firewall.blocks matches "^(?:-A |INPUT policy )"
            - 'firewall.dropping-chain matches "^nftables " and connectivity.drop-evidence[firewall] is "hook input policy drop"'
      - {use: forward-pods-in-iptables, if: firewall.forward-drops exists}
    verify: cluster-traffic-passes

# These values come from nodes and become arguments for root, so each pattern admits only the expected form.
# Each has a source that does not need the API server.
facts:
  network.node-address:
    type: text
    from: [network.connect, apiserver.objects, cni.state]
    pattern: '^(?:connect (?:kubelet|own)|kubelet \S+|node-address) (?P<value>(?:[1-9]\d?|1[013-9]\d|12[0-689]|2\d\d)(?:\.\d{1,3}){3})(?::\d+ |$)'
  network.cluster-range:
    type: text
    from: [controller-manager.manifest, apiserver.manifest, network.managers, cni.state, calico.resources]
    pattern: '^(?: *- --(?:cluster-cidr|service-cluster-ip-range)=|proxy-range +|FLANNEL_NETWORK=|pool \S+ )(?:\S*,)?(?P<value>[\d.]{7,15}/(?:[89]|[12]\d))\b'
  network.repeatable-test:
    type: text
    from: [network.connect, connectivity.results]
    pattern: '^(?:connect \S+|parameter retests) (?P<value>\w[\w.-]*:\d+|(?:\+?\d+=[\d.]+=[\d.]+)+)(?: |$)'
  # The second probe makes it absent, and not unknown, where the network tests could not run.
  firewall.dropping-chain:
    type: text
    from: [connectivity.results, firewall.services]
    pattern: '^drop firewall [^|\n]+\| (?P<value>[^|\n]+) \|'

verifications:
  cluster-traffic-passes:
    says: cluster ports accept connections, and the failed pod-to-pod pings succeed
    command: !file cluster-traffic-passes.sh
    stable: 15
    within: 60
