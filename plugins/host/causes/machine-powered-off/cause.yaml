cause: machine-powered-off
component: host
title: Node is powered off or no longer exists
sentence: Node is powered off or no longer exists
object: {resource: '{node}', actual: unreachable}
messages:
  - 'Kubelet stopped posting node status'
  - 'Unable to connect to the server: dial tcp ... connect: no route to host'
why: >-
  The node does not respond, even on its local network. You can check its power state in the hypervisor, in the cloud console, or on site. Packets are
  silently lost, so it can look like a firewall problem.
impact: The node is NotReady and unreachable over SSH, and its pods are down.
diagnosis: >-
  The hypervisor shows the VM as powered off. Failed ping or ARP from the same network, along with NotReady status, is
  supporting evidence.
supports:
  - strong: seen host.text.powered-off
  - moderate: seen host.log.host-unreachable
  - moderate: seen host.log.host-unreachable and (seen workloads.text.node-not-ready or seen host.log.stopped-posting)
prior: 0.2
explains: [kubelet]
decidedBy: [network.connect]
steps:
  - text: Ping the node from another host on the same network.
    command: ping -c 3 {your.address}; ip neigh show {your.address}
  - text: 'Check the node''s power state in the hypervisor or provider console and power it on.'
    command: virsh list --all || VBoxManage list runningvms
    risk: Only powers on the node.
sources:
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
  - https://kubernetes.io/docs/tasks/debug/debug-cluster/

signatures:
  host.text.powered-off:
    component: host
    title: Node is powered off
    in: ['*']
    health: degraded
    pattern:
      - '^\s*(?:-|\d+)\s+\S+\s+shut off\s*$'
      - '^\S+\s+(?:poweroff|aborted|saved) \((?:virtualbox|libvirt|vmware_desktop)\)'
      - '^State: +powered off'
      - '^\S+ +Stopped +-- +'
      - '\b(?:instance|VM)\b[^\n]{0,20}\b(?:TERMINATED|STOPPED|SHUTOFF)\b'

  host.log.host-unreachable:
    component: host
    health: degraded
    title: Node is unreachable even on its local network
    in: ['*']
    pattern: 'Destination Host Unreachable|\b100% packet loss|^\d+\.\d+\.\d+\.\d+ dev \S+ +(?:FAILED|INCOMPLETE)'

  host.log.stopped-posting:
    component: host
    health: degraded
    title: kubelet stopped posting node status
    in: ['*']
    pattern: 'Kubelet stopped posting node status|NodeStatusUnknown'
