cause: k3s-token-of-another-cluster
component: kubelet
title: 'Token CA hash mismatch: the token belongs to another cluster'
sentence: The CA hash in the token on {node} does not match the server's CA
object: {setting: token, in: '{path.config}', actual: invalid}
messages:
  - 'token CA hash does not match the Cluster CA certificate hash'
why: >-
  A token starting with K10 contains the cluster CA hash. The responding server has a different CA: it was reinstalled, the address points to another
  cluster, or a proxy or load balancer terminates TLS.
impact: The node does not trust the server and cannot join the cluster.
diagnosis: The log reports that the CA hash in the token does not match the server's CA.
proof: seen kubelet.log.k3s-token-other-ca and seen kubelet.log.k3s-token-other-ca within 10 minutes
supports:
  - strong: seen kubelet.log.k3s-token-other-ca within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Verify that the server URL points to the correct cluster.
    command: grep -rshoE '^ *server:.+|^[A-Z0-9]+_URL=\S+|--server[= ]\S+' /etc/rancher/*/config.yaml* /etc/systemd/system/k3s*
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
  - https://github.com/k3s-io/k3s/issues/3727

signatures:
  kubelet.log.k3s-token-other-ca:
    component: kubelet
    title: 'Token CA hash mismatch: the token belongs to another cluster'
    in: ['*']
    pattern: 'token CA hash does not match the Cluster CA certificate hash|token does not match the server [0-9a-fX]{8}'
