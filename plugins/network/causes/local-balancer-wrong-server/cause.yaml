cause: local-balancer-wrong-server
component: network
title: Worker's local load balancer points to the wrong API server address
sentence: The load balancer on {node} forwards to {network.upstream-address}, where no API server responds
object:
  - {file: '{network.local-balancer-file}', actual: '{network.upstream-address}'}
  - {resource: '{network.upstream-address}', actual: unreachable}
why: >-
  With Kubespray, the kubelet and kube-proxy on a worker connect to localhost:6443, where a static pod proxies to the
  control plane nodes listed in its configuration. The list is written once and goes stale when a control plane node is
  replaced or moved, although the API server is healthy.
impact: The kubelet and kube-proxy on the worker cannot reach the API server, and the node goes NotReady.
diagnosis: >-
  No upstream of the local load balancer responds, while a healthy API server on another node advertises a different
  address.
proof: check network.local-balancer is failed
prior: 0.2
explains: [network, kubelet]
decidedBy: [network.local-balancer, apiserver.health]
repair:
  if:
    all:
      - network.local-balancer-file is /etc/nginx/nginx.conf
      - network.upstream-address differs from apiserver.flag-advertise-address of another node
  file: /etc/nginx/nginx.conf
  do: replace
  old: 'server {network.upstream-address}:'
  to: 'server {other.apiserver.flag-advertise-address}:'
steps:
  - text: Set the control plane addresses in the "server" lines of the load balancer configuration.
    command: vi {network.local-balancer-file}
  - text: Stop the nginx-proxy or haproxy container; the kubelet restarts it.
    command: crictl stop $(crictl ps -q --name 'nginx-proxy|haproxy')
sources:
  - https://github.com/kubernetes-sigs/kubespray/blob/master/docs/operations/ha-mode.md
  - https://github.com/kubernetes-sigs/kubespray/blob/master/docs/operations/nodes.md

checks:
  network.local-balancer:
    component: network
    title: Local API load balancer
    outcomes:
      - {if: network.upstream is answers, healthy: 'Upstream {subject} responds'}
      # A timeout alone may be due to the API or a firewall.
      - if:
          all:
            - every network.upstream is silent
            - check apiserver.live is healthy on another node
            - apiserver.flag-advertise-address exists on another node
            - not network.upstream-address same as apiserver.flag-advertise-address of another node
        failed: The load balancer forwards to {network.upstream-address}, but the API server is at another address
    otherwise: {unknown: 'No local load balancer, or no responding API server found'}

facts:
  network.local-balancer-file: {type: text, from: [network.local-balancer], pattern: '^local-balancer (?P<value>/\S+)$'}
  network.upstream: {type: text, from: [network.local-balancer], pattern: '^upstream (?P<subject>\S+) (?P<value>\w+)$'}
  network.upstream-address:
    type: text
    from: [network.local-balancer]
    pattern: ^upstream \[?(?P<value>[^\s\]]+)\]?:\d+ \w+$

probes:
  network.local-balancer:
    component: network
    suggest: false
    writer: root
    wave: 2
    when: kubelet.server matches "//(?:127[.]|localhost|\[::1\])"
    title: Local load balancer upstreams
    ask: grep -w server /etc/nginx/nginx.conf /etc/haproxy/haproxy.cfg
    run: !file local-balancer.sh
    seconds: 8
    kilobytes: 8
    privilege: root
    anyOf: [curl]
