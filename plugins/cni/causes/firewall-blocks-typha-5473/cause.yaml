cause: firewall-blocks-typha-5473
component: firewall
title: Typha port 5473 is blocked
sentence: 'A firewall rule on {node} blocks Typha on TCP port 5473'
object:
  - {if: 'firewall.blocks[5473] exists', rule: '{firewall.blocks}'}
  - {rule: 5473/tcp}
messages:
  - 'Failed to connect to typha endpoint'
  - 'dial tcp ...:5473: i/o timeout'
  - 'calico/node is not ready: felix is not ready: readiness probe reporting 503'
why: >-
  Typha runs on the host network of some nodes, and Felix on the others connects to it on TCP 5473. If a firewall or
  cloud security group blocks the port, calico-node on those other nodes never becomes ready.
impact: calico-node is not Ready on nodes that cannot reach Typha, and Felix there receives no updates.
diagnosis: Felix logs a timeout or "no route to host" when connecting to Typha on port 5473.
excludedBy:
  all:
    - cni.program-count exists
    - not firewall.blocks[5473] exists
    - any:
        - seen cni.calico.typha-connected and calico.process[felix] is running and not calico.typha-dialing exists on any node
        - all:
            - not seen cni.calico.typha-timeout within 20 minutes
            - not seen cni.calico.typha-failed within 20 minutes
            - not seen cni.calico.felix-not-ready within 20 minutes
proof:
  any:
    - all:
        - firewall.blocks[5473] exists
        - given calico.process[typha] is running
        - any:
            - calico.address same as calico.typha-dialing of any node
            - seen cni.calico.typha-failed within 2 minutes on any node
    - seen cni.calico.typha-timeout and given calico.pod exists and not firewall.blocks[5473] exists on any node
supports:
  - strong: seen cni.calico.typha-timeout
  - moderate: seen cni.calico.typha-failed
  - hint: seen cni.calico.typha-failed and seen cni.calico.felix-not-ready
  - hint: seen cni.calico.felix-not-ready
contradicts:
  - strong: seen cni.calico.typha-connected
prior: 0.3
explains: [typha, cni]
decidedBy: [cni.agent-log, firewall.rules]
steps:
  - text: Test port 5473 from this node.
    command: kubectl get pods -A -l k8s-app=calico-typha -o wide; nc -zv -w 3 {your.typha_node} 5473
  - text: Open 5473/tcp between the nodes, using the tool that manages the firewall rules.
    command: ufw allow proto tcp from {your.node_address} to any port 5473
    risk: Repeat it for each source. Without one, the ports are open to everyone
sources:
  - https://docs.tigera.io/calico/latest/getting-started/kubernetes/requirements#network-requirements
  - https://docs.tigera.io/calico/latest/reference/typha/overview

signatures:
  cni.calico.felix-not-ready:
    component: network
    health: degraded
    title: Felix is not ready
    pattern: 'felix is not ready: (?:readiness probe reporting|Get )'

  cni.calico.typha-connected:
    component: network
    health: healthy
    title: Felix is connected to Typha
    pattern: Successfully connected to Typha

  cni.calico.typha-timeout:
    component: network
    title: 'Felix cannot reach Typha: no response'
    pattern: 'typha endpoint \S*:5473.{0,80}(?:i/o timeout|no route to host|connection timed out|host is unreachable)|dial tcp \S+:5473: (?:i/o timeout|(?:connect|getsockopt): (?:no route to host|connection timed out|host is unreachable|network is unreachable))'
