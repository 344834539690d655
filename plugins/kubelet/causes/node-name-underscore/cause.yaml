cause: node-name-underscore
component: kubelet
title: Node name contains an underscore
sentence: 'The node cannot register as {seen.name}: a name can contain only lowercase letters, digits, hyphens and dots.'
object: {setting: hostname, actual: '{seen.name}'}
messages:
  - 'nodeRegistration.name: Invalid value'
  - 'a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters'
why: >-
  The kubelet uses the hostname as the Node name. The API server rejects names with underscores, so the Node is never created and the kubelet keeps
  logging "node not found".
impact: The node never registers, and no pods are scheduled on it.
diagnosis: In the last 2 minutes, the kubelet logged that a node name with an underscore was rejected.
proof: seen kubelet.log.name-underscore and seen kubelet.log.name-underscore within 2 minutes
supports:
  - strong: seen kubelet.log.name-underscore and seen kubelet.log.name-underscore within 2 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Set a hostname without underscores and restart the kubelet.
    command: 'hostnamectl set-hostname {your.name} && systemctl restart {unit.kubelet}'
sources:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#dns-subdomain-names

signatures:
  kubelet.log.name-underscore:
    component: kubelet
    title: Node name contains an underscore
    in: ['*']
    pattern: '\.go:\d+\] [^\n]*\b[Nn]ode \\*"(?P<name>[\w.-]*_[\w.-]*)\\*" (?:not found|is invalid: metadata\.name)'
