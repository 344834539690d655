cause: kubelet-version-bug
component: kubelet
title: Known bug in this kubelet version
sentence: kubelet {kubelet.version} on {node} has a bug that is fixed in a later version
object: {program: kubelet, actual: '{kubelet.version}'}
messages:
  - 'Error updating node status, will retry ... use of closed network connection'
why: >-
  Before 1.19, the kubelet keeps sending requests over a dead connection. After a brief network outage, the node stays
  NotReady until the kubelet is restarted, even though the network and API server have recovered.
impact: After a brief network outage, the node stays NotReady until the kubelet is restarted.
diagnosis: >-
  There are signs of a known kubelet bug: for example, a kubelet older than 1.19 logs "use of closed network connection".
proof: check kubelet.known-bad is failed
supports:
  - strong: seen kubelet.log.closed-connection
  - strong: seen kubelet.log.panics
prior: 0.2
decidedBy: [kubelet.version, kubelet.journal]
steps:
  - text: Restart the kubelet as a temporary workaround.
    command: systemctl restart {unit.kubelet}
    risk: Running pods are not affected.
  - text: Upgrade Kubernetes to a version with the fix.
    command: kubelet --version; kubeadm upgrade plan
sources:
  - https://github.com/kubernetes/kubernetes/issues/87615
  - https://github.com/kubernetes/kubernetes/pull/95981
  - https://github.com/kubernetes/kubernetes/issues/92164

signatures:
  kubelet.log.panics:
    component: kubelet
    title: A panic occurred in kubelet code
    in: ['*']
    pattern: 'kubelet(?:\[\d+\])?: (?:panic: runtime error|fatal error: concurrent map)|k8s\.io/kubernetes/pkg/kubelet/\S+\(0x0[,)]'

  kubelet.log.closed-connection:
    component: kubelet
    title: The kubelet is using a closed connection
    in: ['*']
    pattern: '(?:[Ee]rror (?:updating|getting) node|node lease|node status|[Ff]ailed to (?:list|watch))[^\n]*use of closed network connection'
