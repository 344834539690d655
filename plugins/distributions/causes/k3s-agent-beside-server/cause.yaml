cause: k3s-agent-beside-server
component: kubelet
title: Agent load balancer port 6444 is already in use
sentence: >-
  The agent cannot start its load balancer on 127.0.0.1:6444: the port is in use, usually by a server on the same node
object: {resource: '127.0.0.1:6444'}
messages:
  - 'listen tcp 127.0.0.1:6444: bind: address already in use'
why: >-
  A k3s or RKE2 server has a built-in agent and uses port 6444 itself. A node listed in an inventory as both server and agent gets both services, and
  the second one cannot start.
impact: The agent service fails to start.
diagnosis: The agent logs that 127.0.0.1:6444 is already in use.
proof: seen kubelet.log.k3s-balancer-port and seen kubelet.log.k3s-balancer-port within 10 minutes
supports:
  - strong: seen kubelet.log.k3s-balancer-port and seen kubelet.log.k3s-balancer-port within 10 minutes
prior: 0.4
decidedBy: [network.listeners]
steps:
  - text: Find the process listening on port 6444.
    command: 'ss -ltnp ''sport = :6444'''
  - text: >-
      If a k3s or RKE2 server is using the port, disable the redundant agent service and list the node only once in the
      inventory.
    command: 'systemctl list-unit-files ''k3s*'' ''rke2*'''
  - text: If another process needs the port, set a different lb-server-port for the agent.
sources:
  - https://github.com/k3s-io/k3s/issues/5973
  - https://docs.k3s.io/cli/agent

signatures:
  kubelet.log.k3s-balancer-port:
    component: kubelet
    title: Agent load balancer port 6444 is already in use
    in: ['*']
    pattern: 'Error starting load balancer[^\n]*listen tcp 127\.0\.0\.1:6444: bind: address already in use'
