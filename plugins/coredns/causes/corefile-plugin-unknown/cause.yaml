cause: corefile-plugin-unknown
component: coredns
title: The Corefile names a plugin that this CoreDNS does not have
sentence: 'CoreDNS exits at startup: the Corefile names the unknown plugin {seen.plugin}'
object: {apiField: data.Corefile, in: ConfigMap kube-system/coredns, actual: '{seen.plugin}'}
messages:
  - "Corefile:... - Error during parsing: Unknown directive '...'"
why: The name is misspelled, or the plugin is not part of this version. CoreDNS 1.5 replaced proxy with forward.
impact: Pods cannot resolve names through cluster DNS once no CoreDNS pod with the previous Corefile is left.
diagnosis: CoreDNS logs an unknown directive and exits.
proof: seen coredns.log.unknown-plugin within 15 minutes and check coredns.running is failed
supports:
  - strong: seen coredns.log.unknown-plugin within 15 minutes
prior: 0.4
decidedBy: [coredns.log]
repair: {if: seen coredns.log.unknown-plugin, setting: '* {seen.plugin}', in: ConfigMap kube-system/coredns, do: correct}
steps:
  - text: Correct or remove {seen.plugin} in the Corefile, then recreate the CoreDNS pods.
    command: kubectl -n kube-system edit configmap coredns && kubectl -n kube-system delete pod -l k8s-app=kube-dns
    risk: Affects DNS for all pods.
sources: ['https://coredns.io/plugins/']

signatures:
  coredns.log.unknown-plugin:
    component: coredns
    title: The Corefile names an unknown plugin
    in: [coredns.log]
    pattern: 'Corefile:\d+ - Error during parsing: Unknown directive \W(?P<plugin>[\w-]+)'

settings:
  coredns:
    in: [coredns.log]
    known: >-
      autopath bind bufsize cache errors forward health hosts kubernetes loadbalance log loop prometheus ready reload rewrite template
    renamed: proxy=forward
