cause: host-local-ip-leak
component: cni
title: host-local IPAM leaks IP addresses of deleted pods
sentence: '{cni.leaked-leases} IP addresses on {node} are allocated to pods that no longer exist'
object: {file: /var/lib/cni/networks, actual: full}
messages:
  - 'failed to allocate for range 0: no IP addresses available in range set'
  - 'Failed to create pod sandbox: ... failed to setup network for sandbox'
why: >-
  host-local keeps one file per allocated IP address. If the runtime crashes or loses its state, the files for deleted pods remain, and the node's pod
  CIDR eventually runs out of addresses.
impact: New pods on the node get no IP address and are stuck in ContainerCreating.
diagnosis: The log reports that no IP addresses are available, and at least 50 host-local leases have no matching pod.
proof: cni.leaked-leases at least 50 and seen cni.log.range-used-up within 30 minutes
supports:
  - strong: seen cni.log.range-used-up
  - moderate: seen cni.log.range-used-up and (seen cni.text.lease-directory or seen cni.text.host-local)
  - hint: seen cni.text.lease-directory
  - moderate: cni.leaked-leases at least 50
prior: 0.25
decidedBy: [cni.state, runtime.sandboxes]
steps:
  - text: Compare the file count in /var/lib/cni/networks with the pod count.
    command: ls /var/lib/cni/networks/* | wc -l; crictl pods -q | wc -l
  - text: >-
      Drain the node, back up /var/lib/cni/networks, delete the files whose container ID matches no pod, then uncordon
      the node.
    command: cp -a /var/lib/cni/networks /root/cni-networks.before; grep -H . /var/lib/cni/networks/*/*.*; crictl pods -q --no-trunc
    risk: Deleting a running pod's file lets another pod get the same IP address
sources:
  - https://www.cni.dev/plugins/current/ipam/host-local/
  - https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/README.md

signatures:
  cni.log.range-used-up:
    component: runtime
    title: Pod IP range is exhausted
    pattern:
      - 'no IP addresses available in (?:range set|network)'
      - '[Ff]ailed to allocate for range \d+: no IP'
      - 'no (?:more )?(?:free )?IPs? (?:addresses )?(?:available|left)'
      - 'Failed to allocate (?:all requested )?(?:IP|addresses).{0,40}(?:no free|exhaust|range is full)'
      - 'all (?:available )?IPs? (?:are )?(?:allocated|in use)'
      - 'IPAM.{0,60}(?:range is full|no address|exhausted)'
      - 'allocate IP failed: range is full'

  cni.text.host-local:
    component: cni
    health: healthy
    title: host-local IPAM is in use
    in: [cni.agent-log, cni.config, kubelet.journal*, runtime.journal]
    pattern: '"type":\s*"host-local"|host-local\b|\bcbr0\b|subnet\.env|kube-flannel'

  cni.text.lease-directory:
    component: network
    health: healthy
    title: The pasted text mentions the host-local lease directory
    pattern: /var/lib/cni/networks(?:/[\w.-]+)?
