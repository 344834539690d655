cause: flannel-config-rejected
component: cni
title: 'Flannel rejects net-conf.json'
sentence: 'Flannel on {node} rejects net-conf.json in ConfigMap kube-flannel-cfg'
object: {apiField: data.net-conf.json, in: ConfigMap kube-flannel-cfg, actual: '{seen.reason}'}
why: 'Flannel reads the file only at startup, so a mistake can surface long after the edit.'
impact: Flannel cannot start, so pod networking on the node may fail.
diagnosis: Flannel has exited and recently logged a configuration error.
messages: ['Error fetching backend: unknown backend type: hostgw']
proof: seen cni.flannel.config-rejected within 10 minutes and every container.state[*/kube-flannel*/kube-flannel] is exited
supports:
  - strong: seen cni.flannel.config-rejected
prior: 0.3
decidedBy: [cni.agent-log]
steps:
  - text: 'Correct net-conf.json, then delete the failing Flannel pods.'
    command: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg'
    risk: 'Flannel restarts; running pods keep their IP addresses.'
sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

signatures:
  cni.flannel.config-rejected:
    component: cni
    title: 'Flannel rejects net-conf.json'
    pattern: '(?:error parsing subnet config|Error fetching backend|failed to read net conf|error decoding \w+ backend config): (?P<reason>.{1,140})'
