cause: k0s-join-token-unusable
component: kubelet
title: k0s has no valid join token for its role
sentence: 'k0s on {node} cannot join: its token file is missing or holds a token of the wrong type'
object: {flag: --token-file, in: k0s, actual: '{seen.problem}'}
messages:
  - 'wrong token type controller-bootstrap, expected type: kubelet-bootstrap'
why: >-
  The service reads the token from the file passed to k0s install, and workers and controllers need different tokens.
  k0s start reports only that the service is in a failed state.
impact: The k0s service fails, and the node does not join the cluster.
diagnosis: k0s logs "wrong token type" or reports that the token file was not found.
proof:
  any:
    - seen kubelet.log.k0s-token within 5 minutes
supports:
  - strong: seen kubelet.log.k0s-token within 10 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: Check the token file path in ExecStart; it must be absolute.
    command: systemctl cat {unit.kubelet} | grep ExecStart
  - text: >-
      On a controller, create a token for this node's role (worker or controller) and save it to the token file on this
      node.
    command: k0s token create --role={your.role} --expiry=1h
    risk: 'For the next hour, anyone with the token can add a node to the cluster.'
  - text: Restart k0s.
    command: k0s stop; k0s start
    risk: Running pods are not affected.
sources:
  - https://github.com/k0sproject/k0s/issues/1638
  - https://github.com/k0sproject/k0s/issues/1446
  - https://github.com/k0sproject/k0s/blob/main/cmd/internal/tokendata.go

signatures:
  # A token that is empty or damaged is join-token-malformed.
  kubelet.log.k0s-token:
    component: kubelet
    title: k0s token is missing or has the wrong role
    in: ['*']
    pattern: '(?P<problem>wrong token type \S+ expected type: (?:kubelet|controller)-bootstrap|token file \\*"[^"\n]+" not found)(?:: obtain a new token|\\*"|\s*$)'
