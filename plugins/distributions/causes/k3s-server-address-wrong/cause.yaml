cause: k3s-server-address-wrong
component: kubelet
title: k3s or RKE2 server URL does not resolve or points to the node itself
sentence: The server address {subject} on {node} does not resolve or points to the node itself
object: {setting: server, in: '{path.config}', actual: '{subject}'}
messages:
  - 'failed to get CA certs: ... connection reset by peer'
  - 'failed to get CA certs: ... connection refused'
why: >-
  The server option or K3S_URL specifies the server to join. The name does not resolve, or /etc/hosts or DNS resolves it
  to the agent's own address. 127.0.0.1:6444 in the log is only the agent's local load balancer.
impact: The service keeps waiting for a server, so the node does not join or is NotReady.
diagnosis: >-
  The configured server name does not resolve or points to the node itself, and the log shows that the service is
  waiting for a server.
proof:
  all:
    - distribution.server in [unresolved, itself]
    - seen kubelet.log.k3s-server-silent within 2 minutes or seen etcd.log.asks-others-first within 2 minutes
supports:
  - strong: distribution.server is itself and distribution.server-in-hosts exists
prior: 0.4
decidedBy: [distribution.server]
steps:
  - text: Check the configured server URL and how it resolves.
    command: 'grep -rshoE ''^ *server:.+|^[A-Z0-9]+_URL=\S+|--server[= ]\S+'' {path.config} /etc/systemd/system/{unit.kubelet}.service*; cat /etc/hosts'
  - text: Fix the server URL, /etc/hosts, or DNS, then restart the service. The first server needs no server URL.
    command: 'systemctl restart {unit.kubelet}'
    risk: The affected service starts or restarts.
sources:
  - https://docs.k3s.io/cli/agent#cluster-options
  - https://github.com/rancher/rke2/issues/3275
