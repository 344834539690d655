fixes:
  use-upstream-resolv-conf:
    causes: [coredns-loop-systemd-resolved]
    # The new pods can start on any node.
    alsoOn:
      all:
        - network.resolved-upstream exists
        - any:
            - kubelet.resolv-conf is /run/systemd/resolve/stub-resolv.conf
            - network.nameserver matches ^127\. and not kubelet.resolv-conf is not /etc/resolv.conf
    title: Switch pods to the resolv.conf with the upstream DNS servers
    effect: The kubelet restarts, and the CoreDNS pods are recreated. DNS may be unavailable for a few seconds.
    risk: moderate
    interrupts: [kubelet, coredns]
    actions:
      - edit: '{path.kubelet-config}'
        format: yaml
        check: grep -q '^nameserver ' /run/systemd/resolve/resolv.conf && ! grep -q '^nameserver 127\.' /run/systemd/resolve/resolv.conf
        changes:
          - {set: [resolvConf], to: /run/systemd/resolve/resolv.conf}
        text: 'Set resolvConf: /run/systemd/resolve/resolv.conf.'
      - restart-kubelet
      - {use: recreate-pods, with: {namespace: kube-system, selector: k8s-app=kube-dns}}
    verify:
      command: !file cluster-dns-resolves.sh
      says: the DNS server that pods use resolves in-cluster names
      stable: 30
      within: 120

facts:
  network.resolved-upstream: {type: text, from: [network.names], pattern: '^nameserver\s+(?P<value>\S+)', section: /run/systemd/resolve/resolv.conf}
