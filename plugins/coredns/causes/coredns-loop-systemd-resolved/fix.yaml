fixes:
  use-upstream-resolv-conf:
    causes: [coredns-loop-systemd-resolved]
    title: Switch pods to the resolv.conf with the upstream DNS servers
    effect: >-
      The kubelet restarts, and the CoreDNS pods on this node are recreated. DNS may be unavailable for a few seconds.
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
      - run: |
          {use:kube}
          kube -n kube-system delete pod -l k8s-app=kube-dns --field-selector "spec.nodeName=$(hostname | tr '[:upper:]' '[:lower:]')" --wait=false
        undo: |
          {use:kube}
          kube -n kube-system delete pod -l k8s-app=kube-dns --field-selector "spec.nodeName=$(hostname | tr '[:upper:]' '[:lower:]')" --wait=false
        text: Delete the CoreDNS pods on this node; the Deployment recreates them.
    verify:
      command: !file cluster-dns-resolves.sh
      says: the DNS server that pods use resolves in-cluster names
      stable: 30
      within: 240
