cause: kubelet-api-endpoint-unserved
component: kubelet
title: kubelet connects to the API on localhost, but nothing is listening on the port
sentence: The kubelet on {node} connects to {kubelet.server}, but no load balancer is listening there
object:
  - {resource: '{kubelet.server}', actual: unreachable}
  - {setting: server, in: '{path.kubelet-kubeconfig}'}
messages:
  - 'Unable to register node with API server ... dial tcp 127.0.0.1:6443: connect: connection refused'
why: >-
  With Kubespray, k3s and others, workers reach the API servers through a local load balancer on 127.0.0.1. If it is
  down, or kubelet.conf was copied from a control plane node, connections fail even though the API is healthy.
impact: The kubelet cannot reach the API server. The worker is NotReady and receives no new pods.
diagnosis: >-
  kubelet.conf points to a loopback address on a node with no admin kubeconfig, and the kubelet logged "connection
  refused" for that address in the last 10 minutes.
proof:
  all:
    - given kubelet.server matches "//(?:127[.]|localhost|\[::1\])"
    - given kubelet.part[file {path.admin-kubeconfig}] is missing
    - seen kubelet.log.local-api-refused within 10 minutes
# A static pod load balancer starts after the kubelet, so every start logs these lines.
excludedBy: kubelet.server matches ":6443$" and network.port-owner[6443] exists
supports:
  - {if: seen kubelet.log.local-api-refused, weight: 0.4}
  - {if: seen kubelet.text.local-server and seen kubelet.log.local-api-refused, weight: 2}
  - if: seen kubelet.log.worker-asks-itself
    weight: 1.8
contradicts:
  - moderate: seen apiserver.log.loopback-refused and not seen kubelet.text.local-server
  - hint: static-pods.control-plane is true
prior: 0.1
decidedBy: [kubelet.kubeconfig, network.listeners, network.balancer]
steps:
  - text: Find the port in the "server:" field of kubelet.conf and check whether anything is listening on it.
    command: 'grep server: {path.kubelet-kubeconfig}; ss -lntp | grep -E ''6443|8443'''
  - text: 'Start the local load balancer (Kubespray: the nginx-proxy static pod).'
    command: ls {path.manifests}; crictl ps -a --name nginx-proxy
    risk: The affected service starts or restarts.
  - text: 'Or point the "server:" field in kubelet.conf to an API server or the shared load balancer.'
    command: 'sed -i.bak ''s#server: .*#server: https://{your.api_server}:6443#'' {path.kubelet-kubeconfig} && systemctl restart {unit.kubelet}'
    risk: Running pods are not affected.
sources:
  - https://github.com/kubernetes-sigs/kubespray/blob/master/docs/operations/ha-mode.md
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/

signatures:
  kubelet.log.worker-asks-itself:
    component: kubelet
    title: A worker's kubelet tries to reach the API on localhost
    in: [kubelet.journal*]
    pattern: '\d \S*(?:work|agent|minion)\S* kubelet\S* [^\n]*https://(?:127\.0\.0\.1|localhost):\d*443/[^\n]*connection refused'

  kubelet.log.local-api-refused:
    component: kubelet
    title: Connection refused on the local API port
    in: [kubelet.journal*]
    pattern: 'https://(?:127\.0\.0\.1|localhost|\[::1\]):\d+/(?:api|apis)/[^\n]*connection refused'

  kubelet.text.local-server:
    component: kubelet
    health: degraded
    title: kubelet.conf points to localhost
    in: [host.units]
    pattern: '^\s*server: https://(?:127\.0\.0\.1|localhost|\[::1\]):\d+'
