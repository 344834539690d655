fixes:
  set-coredns-upstream:
    causes: [corefile-upstream-unreachable]
    # A server with TLS needs other settings too.
    if: every coredns.forward matches "^[\d.]+$"
    title: Forward external DNS queries to a working server
    effect: The CoreDNS pods are recreated, so DNS is unavailable for a few seconds.
    risk: moderate
    downtime: 10
    interrupts: [coredns]
    ask:
      id: resolver
      question: To which DNS server should CoreDNS forward?
      candidates: ['{all.network.remote-nameserver}']
      pattern: '^(?:[1-9]\d?|1[013-9]\d|12[0-689]|2\d\d)(?:\.\d{1,3}){3}$|^/etc/resolv\.conf$'
    actions:
      - text: Forward to {option.resolver} in the Corefile.
        api: kube-system/configmap/coredns
        field: [data, Corefile]
        format: lines
        # The address tells this line from those of other zones.
        changes: [{replace: 'forward\s+\.\s+{coredns.forward}\b(?::53)?', with: 'forward . {option.resolver}'}]
      - {use: recreate-pods, with: {namespace: kube-system, selector: k8s-app=kube-dns}}
    verify: external-names-resolve

verifications:
  external-names-resolve:
    says: cluster DNS resolves external names
    command: |
      {use:dns-answers}
      answers "$({use:kubectl} -n kube-system get service -l k8s-app=kube-dns -o jsonpath='{.items[0].spec.clusterIP}')"
    stable: 10
    within: 90
