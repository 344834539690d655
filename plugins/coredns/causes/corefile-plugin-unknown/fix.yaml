fixes:
  correct-corefile-plugin:
    causes: [corefile-plugin-unknown]
    if: seen coredns.log.unknown-plugin
    rejected: '{seen.plugin}'
    title: Correct {difference.rejected} to {difference.corrected} in the Corefile
    effect: The CoreDNS pods are recreated, so DNS is unavailable for a few seconds.
    risk: moderate
    downtime: 10
    interrupts: [coredns]
    actions:
      - text: Rename the plugin, and keep its arguments.
        api: kube-system/configmap/coredns
        field: [data, Corefile]
        format: lines
        changes: [{replace: '^(\s*){difference.rejected}(\s|$)', with: '\1{difference.corrected}\2'}]
      - {use: recreate-pods, with: {namespace: kube-system, selector: k8s-app=kube-dns}}
    verify: cluster-dns-is-ready

verifications:
  cluster-dns-is-ready:
    says: all CoreDNS pods are ready
    command: '{use:kubectl} -n kube-system wait pod -l k8s-app=kube-dns --for=condition=Ready --timeout=3s'
    stable: 10
    within: 90

settings:
  coredns:
    in: [coredns.log]
    known: >-
      autopath bind bufsize cache errors forward health hosts kubernetes loadbalance log loop prometheus ready reload rewrite template
    renamed: proxy=forward
