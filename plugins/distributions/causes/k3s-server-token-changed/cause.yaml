cause: k3s-server-token-changed
component: kubelet
title: 'Server token mismatch: bootstrap data is encrypted with a different token'
sentence: 'Server {node} cannot decrypt the keys in the datastore with its current token'
object: {setting: token, in: '{path.config}', actual: invalid}
messages:
  - 'bootstrap data already found and encrypted with different token'
why: >-
  k3s and RKE2 store the cluster CAs and keys in the datastore, encrypted with the original token. With a different
  token, or no token on a new node, the server cannot read them and exits. The data is intact.
impact: The server exits on startup, and its API is down. The cluster data is intact.
diagnosis: The server logs that the bootstrap data in the datastore is encrypted with a different token.
proof: seen kubelet.log.k3s-token-changed and seen kubelet.log.k3s-token-changed within 10 minutes
supports:
  - strong: seen kubelet.log.k3s-token-changed within 10 minutes
prior: 0.5
decidedBy: [kubelet.journal]
steps:
  - text: Find where the token is configured on this node.
    command: >-
      grep -rsliE 'token' /etc/rancher/*/config.yaml* /etc/systemd/system/k3s* /etc/default/rke2-* /etc/sysconfig/rke2-*
  - text: Get the original token from another server or a backup; server/token on this node may have been overwritten.
    command: cat /var/lib/rancher/*/server/token
  - text: Restore the original token and restart the service. To change it later, use the token rotate command.
    command: systemctl restart {unit.kubelet}
    risk: 'Do not delete the datastore: it holds all cluster data.'
sources:
  - https://docs.k3s.io/cli/token
  - https://github.com/k3s-io/k3s/issues/4640

signatures:
  kubelet.log.k3s-token-changed:
    component: kubelet
    title: 'Server token mismatch: bootstrap data is encrypted with a different token'
    in: ['*']
    pattern: 'bootstrap data already found and encrypted with different token'
