cause: iptables-not-installed
component: firewall
title: 'iptables is not installed'
sentence: The pod network on {node} requires iptables but cannot find it
object: {program: iptables, actual: missing, expected: present}
messages:
  - 'exec: "iptables": executable file not found in $PATH'
  - 'plugin type="portmap" failed (add): failed to open iptables'
why: >-
  Minimal OS images do not include iptables. The portmap plugin, which implements hostPort, runs iptables on the host.
  Each failed attempt to start a pod may also leak a pod IP address.
impact: Pods that use hostPort are stuck in ContainerCreating, and retries can exhaust the pod IP addresses.
diagnosis: A recent log entry reports that the iptables binary was not found.
proof: seen firewall.log.no-iptables and seen firewall.log.no-iptables within 30 minutes
supports:
  - strong: seen firewall.log.no-iptables and seen firewall.log.no-iptables within 30 minutes
prior: 0.4
explains: [cni, kube-proxy]
decidedBy: [kubelet.journal]
steps:
  - text: Install iptables on every node.
    command: 'apt-get install iptables || dnf install iptables-nft'
sources:
  - https://docs.rke2.io/known_issues#canal-and-ip-exhaustion
  - https://github.com/rancher/rke2/issues/3361

signatures:
  firewall.log.no-iptables:
    component: firewall
    title: 'iptables is not installed'
    in: ['*']
    pattern: 'failed \(add\): [^\n]*exec: \\*"iptables\\*": executable file not found'
