cause: calico-cni-token-expired
component: cni
title: Calico CNI plugin token has expired
sentence: 'The API server rejects the token in /etc/cni/net.d/calico-kubeconfig on {node}: pod setup and teardown fail'
object: {setting: token, in: '{path.cni-config}/calico-kubeconfig', actual: invalid}
messages:
  - 'error getting ClusterInformation: connection is unauthorized: Unauthorized'
  - 'Failed to create pod sandbox: ... failed to setup network for sandbox'
why: >-
  calico-node writes a 24-hour token to calico-kubeconfig and refreshes it well before it expires. The refresh stops if
  CALICO_MANAGE_CNI is false, the API is unavailable, or the pod hangs. Force-deleting the pod also invalidates its
  bound token. The CNI plugin then keeps using an invalid token until calico-node restarts.
impact: New pods on the node are stuck in ContainerCreating, and deleted pods are stuck in Terminating.
diagnosis: >-
  The logs show that the API server rejects the Calico CNI plugin's token. An outdated calico-kubeconfig or an expired
  token message supports this.
excludedBy: seen cni.log.token-signature and calico.access exists
proof:
  any:
    - calico.access is unauthorized and given calico.pod is calico-node
    - seen cni.log.token-refused and given calico.access does not exist
supports:
  - strong: seen cni.log.token-refused
  - hint: cni.calico-token is older
  - moderate: seen cni.log.token-refused and seen cni.log.token-expired
contradicts:
  - strong: seen cni.log.token-signature
prior: 0.25
decidedBy: [cni.token, kubelet.journal, cni.agent-log]
steps:
  - text: Check the modification time of calico-kubeconfig without printing its contents.
    command: ls -l --time-style=full-iso {path.cni-config}/calico-kubeconfig
  - text: Restart calico-node on this node to refresh the token.
    command: kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}
    risk: Routes are preserved; network policy updates and BGP pause for a few seconds.
  - text: If the issue recurs daily, check that CALICO_MANAGE_CNI is not false.
    command: kubectl get daemonset -A --field-selector metadata.name=calico-node -o yaml | grep -A1 'CALICO_MANAGE_CNI'
sources:
  - https://github.com/projectcalico/calico/issues/6546
  - https://github.com/projectcalico/calico/issues/8777
  - https://github.com/projectcalico/calico/issues/4857

signatures:
  cni.log.token-expired:
    component: apiserver
    health: healthy
    title: API server received an expired token
    in: ['*']
    pattern: service ?account token has expired

  cni.log.token-signature:
    component: apiserver
    health: healthy
    title: API server received a token signed with a different key
    in: ['*']
    pattern: invalid bearer token[^\n]*(?:cryptographic primitive|signature)
