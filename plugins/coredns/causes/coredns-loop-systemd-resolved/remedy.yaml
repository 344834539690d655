remedies:
  coredns-real-resolvers:
    causes: [coredns-loop-systemd-resolved]
    title: Give pods the resolv.conf that names the real servers
    effect: 'The kubelet restarts, and CoreDNS'' pods of this node are made anew: names may not resolve for some seconds.'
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
        text: Delete CoreDNS' pods of this node; their Deployment makes new ones.
    verify:
      command: !file cluster-dns-resolves.sh
      says: the DNS server that pods use resolves cluster names
      stable: 30
      within: 240
