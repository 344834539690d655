# Not conclusive: any fault in the server or the route to it causes this line.
cause: k3s-server-unreachable
component: kubelet
title: k3s or RKE2 server is unreachable from the joining node
sentence: '{node} gets no response from {subject}, the address in its "server" option'
object:
  - {if: 'distribution.server in [closed, silent]', resource: '{subject}', actual: unreachable}
  - {setting: server, in: '{path.config}', actual: unreachable}
messages:
  - 'failed to get CA certs: Get "https://127.0.0.1:6444/cacerts"'
  - 'failed to get CA certs: ... connection reset by peer'
  - 'failed to get CA certs: ... no route to host'
why: >-
  127.0.0.1:6444 is only the node's local load balancer, which forwards requests to the server. The server is down, its
  address is wrong, or a firewall or proxy blocks it. k3s needs port 6443; RKE2 also needs 9345.
impact: The service is stuck in the "activating" state, and the node does not join or is NotReady.
diagnosis: >-
  The service is in the "activating" state, and connections to the configured server are refused or time out.
  Alternatively, the log shows repeated failures to reach the server.
excludedBy:
  any:
    - distribution.server is open and not seen kubelet.log.k3s-server-silent within 1 minutes
    - network.discarding-route exists
supports:
  - strong: distribution.server in [closed, silent] and kubelet.unit-active is activating
  - hint: distribution.server in [closed, silent]
  # Slightly outweighs a cold start, absent evidence that all nodes were off.
  - {if: seen kubelet.log.k3s-server-barred within 10 minutes, weight: 2.7}
  - strong: seen kubelet.log.k3s-server-silent 3 times and seen kubelet.log.k3s-server-silent within 2 minutes
prior: 0.1
decidedBy: [distribution.server, kubelet.journal]
steps:
  - text: Check the server URL and proxy settings.
    command: grep -rshoE '^ *server:.+|^[A-Z0-9]+_URL=\S+|--server[= ]\S+|^[A-Za-z]+_(PROXY|proxy)=' /etc/rancher/*/config.yaml* /etc/systemd/system/k3s*
  - text: From this node, request /cacerts on the server (port 9345 for RKE2). If the server is down, fix it first.
    command: curl -vk --max-time 5 https://{your.server}:6443/cacerts
  - text: 'Open port 6443 on the server (and 9345 for RKE2), fix the server address, or add it to NO_PROXY. Then restart the service.'
    command: systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://docs.k3s.io/installation/requirements#networking
  - https://github.com/k3s-io/k3s/issues/2852
  - https://github.com/rancher/rke2/issues/3275

signatures:
  kubelet.log.k3s-server-silent:
    component: kubelet
    title: k3s or RKE2 server is unreachable from the joining node
    in: ['*']
    pattern: 'failed to get CA certs[^\n]*127\.0\.0\.1:\d+/cacerts[^\n]*(?:connection reset|EOF|deadline exceeded|Client\.Timeout)'

  kubelet.log.k3s-server-barred:
    component: kubelet
    title: k3s or RKE2 server is unreachable from the joining node
    in: ['*']
    pattern: 'failed to get CA certs[^\n]*dial tcp \S+: (?:connect: no route to host|i/o timeout)'
