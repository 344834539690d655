cause: bird-stopped
component: bird
title: 'BIRD or confd is stopped in the calico-node container'
sentence: 'The {subject} process of calico-node on {node} is {calico.process}'
object: {program: '{subject}', actual: not running, expected: running}
why: >-
  The process was stopped with sv or a signal, so runit does not restart it. Existing routes stay, but are no longer
  updated.
impact: Routes are not updated, so new pods may be unreachable.
diagnosis: The BIRD or confd process is stopped or suspended.
proof: calico.process[bird] in [stopped, suspended] or calico.process[confd] in [stopped, suspended]
prior: 0.3
decidedBy: [calico.node]
steps:
  - text: 'Restart calico-node on this node.'
    command: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'
    risk: 'Route and policy updates on the node pause for a few seconds.'
sources:
  - https://docs.tigera.io/calico/latest/reference/architecture/overview
