cause: k3s-join-token-refused
component: kubelet
title: k3s or RKE2 server rejects the join token
sentence: The join token on {node} is wrong or no longer valid
object: {setting: token, in: '{path.config}', actual: invalid}
messages:
  - 'failed to retrieve configuration from server: not authorized'
  - '/v1-k3s/config: 401 Unauthorized'
  - 'Waiting to retrieve agent configuration; server is not ready'
why: >-
  The server responds but does not accept the password in the token. The token is mistyped, rotated, or expired, or an
  agent token was used for a server.
impact: 'The node cannot join or reconnect: it is missing from the node list or NotReady.'
diagnosis: A recent log entry shows that the server responds but rejects the token.
proof: seen kubelet.log.k3s-token-refused and seen kubelet.log.k3s-token-refused within 10 minutes
supports:
  - strong: seen kubelet.log.k3s-token-refused within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: On a healthy server, read the cluster token from server/token.
    command: cat /var/lib/rancher/*/server/token
  - text: Find where the token is configured on this node.
    command: >-
      grep -rsliE 'token' /etc/rancher/*/config.yaml* /etc/systemd/system/k3s* /etc/default/rke2-* /etc/sysconfig/rke2-*
  - text: 'Set the full join token in the node''s configuration and restart the service.'
    command: systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://docs.k3s.io/cli/token
  - https://github.com/k3s-io/k3s/issues/4220
  - https://github.com/k3s-io/k3s/issues/4174

signatures:
  kubelet.log.k3s-token-refused:
    component: kubelet
    title: k3s or RKE2 server rejects the join token
    in: ['*']
    pattern: 'failed to retrieve configuration from server: (?:not authorized|\S+ 401 Unauthorized)|/v1-(?:k3s|rke2)/(?:config|server-bootstrap): 401 Unauthorized|token is not valid: \S+ 401 Unauthorized'
