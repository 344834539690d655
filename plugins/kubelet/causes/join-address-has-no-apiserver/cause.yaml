cause: join-address-has-no-apiserver
component: kubelet
title: Join address points to a server with the API server disabled
sentence: Join address points to a server with the API server disabled
object: {setting: server, in: '{path.config}'}
messages:
  - '/v1-k3s/...: 503 Service Unavailable'
why: >-
  k3s and RKE2 servers can be configured as etcd-only. An agent that joins through one gets 503 indefinitely, even
  though the server is healthy.
impact: The k3s or RKE2 agent keeps getting 503 and does not join the cluster.
diagnosis: >-
  The log shows "apiserver disabled". 503 responses from the join server and disable-apiserver in its configuration are
  supporting evidence.
# RKE2 reports started once it has joined: until its server was up, it got the same response.
excludedBy: distribution.service is rke2-agent and kubelet.unit-active is active and kubelet.healthz is ok
supports:
  - strong: seen kubelet.log.api-disabled
  - moderate: seen kubelet.log.supervisor-503
  - moderate: seen kubelet.text.disable-apiserver
prior: 0.25
decidedBy: [network.connect, kubelet.kubeconfig]
steps:
  - text: Check the roles of the node that the agent's "server:" field points to.
    command: kubectl get nodes; grep -rn 'disable-apiserver' /etc/rancher/*/config.yaml
  - text: Point the "server:" field to a node with the control-plane role, or to the load balancer for those nodes.
    command: grep -n '^server:' /etc/rancher/k3s/config.yaml; systemctl restart k3s-agent
    risk: Running pods are not affected.
sources:
  - https://docs.k3s.io/installation/server-roles
  - https://docs.rke2.io/install/server_roles

signatures:
  kubelet.log.api-disabled:
    component: kubelet
    title: The API server is disabled on the node that the agent connects to
    in: ['*']
    pattern: 'apiserver disabled'

  kubelet.log.supervisor-503:
    component: kubelet
    health: degraded
    title: The k3s or RKE2 server is not ready to accept agents
    in: ['*']
    pattern: '/v1-(?:k3s|rke2)/\S+: 503 Service Unavailable|server is not ready: [^\n]*503'

  kubelet.text.disable-apiserver:
    component: kubelet
    health: degraded
    title: A server is configured with disable-apiserver
    in: [host.units]
    pattern: '(?:--)?disable-apiserver(?:[=: ]+true)?\b'
