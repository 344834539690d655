checks:
  cni.addresses:
    component: cni
    title: Pod IP address leaks
    outcomes:
      - if: cni.leaked-leases at least 50
        degraded: '{cni.leaked-leases} allocated IP addresses do not belong to any pod'
      - if: every cni.leaked-leases below 50
        healthy: 'Leaked pod IP addresses: at most {cni.leaked-leases}'
    otherwise: {unknown: 'No data on host-local lease files'}

  cni.bridge-range:
    component: cni
    title: Bridge IP address
    outcomes:
      - if: cni.bridge-address matches ^other
        failed: 'The address of bridge {subject} does not match its config: pod network setup fails'
      - {if: cni.bridge-address exists, healthy: 'The IP address of {subject} matches the CNI config'}
    otherwise: {unknown: No CNI bridge found to check}

  cni.cilium-kernel:
    component: cni
    title: Kernel version for Cilium
    outcomes:
      - if:
          all:
            - cni.agent-network is cilium
            - host.kernel matches "^(?:[23]|4\.(?:\d|1[0-8]))\."
            - not host.kernel matches \.el8
        degraded: Kernel {host.kernel} is too old for Cilium 1.14 and later (minimum 4.19.57; 1.18 requires 5.10)
      - if:
          all: [cni.agent-network is cilium, 'host.kernel matches "^(?:4|5\.\d)\."', not host.kernel matches \.el8]
        degraded: >-
          Kernel {host.kernel} is older than 5.10, which Cilium 1.18 requires (Cilium versions up to 1.17 require 5.4)
      - if: {all: [cni.agent-network is not cilium]}
        healthy: Cilium is not in use
      - {if: cni.agent-network is cilium and host.kernel exists, healthy: 'Kernel {host.kernel}'}
    otherwise: {unknown: 'Not enough data to check the kernel version for Cilium'}

  cni.flannel-network:
    component: cni
    title: Flannel network CIDR
    outcomes:
      - if:
          all:
            - cni.flannel-network differs from controller-manager.flag-cluster-cidr
            - controller-manager.flag-cluster-cidr matches "^[0-9./]+$"
        failed: Flannel uses {cni.flannel-network}, but --cluster-cidr is {controller-manager.flag-cluster-cidr}
      - if: cni.flannel-network same as controller-manager.flag-cluster-cidr
        healthy: Flannel network and --cluster-cidr are both {cni.flannel-network}
    otherwise: {unknown: 'CNI plugin is not Flannel, or this is not a control plane node'}

  cni.overlay-mtu:
    component: cni
    title: Overlay MTU
    outcomes:
      - if: cni.overlay-excess at least 1
        degraded: Packets from tunnel {subject} exceed the underlying interface MTU by {cni.overlay-excess} bytes
      - {if: cni.overlay-fits exists, healthy: 'Packets from tunnel {cni.overlay-fits} fit within the underlying interface MTU'}
    otherwise: {unknown: 'No Flannel or Calico tunnel found'}

facts:
  cni.agent: {type: text, from: [cni.state]}
  cni.agent-network: {type: text, from: [cni.state], title: Network add-on with pods on this node}
  cni.bridge-address:
    type: text
    from: [cni.state]
    pattern: ^bridge-address (?P<subject>\S+) (?P<value>\S.*)$
    title: Whether the bridge address matches the CNI config
  cni.calico-node-name:
    type: text
    from: [cni.state]
    pattern: ^(?P<value>[a-z0-9][a-z0-9.-]*)$
    section: /var/lib/calico/nodename
  cni.flannel-address: {type: text, from: [cni.state], pattern: '^FLANNEL_SUBNET=(?P<value>\S+)'}
  cni.flannel-network:
    type: text
    from: [cni.state]
    pattern: ^FLANNEL_NETWORK=(?P<value>\S+)
    section: /run/flannel/subnet.env
  cni.flannel-subnet: {type: bool, from: [cni.state]}
  cni.leaked-leases: {type: int, from: [cni.state], pattern: '^leaked (?P<value>\d+) (?P<subject>\S+)'}
  cni.leases: {type: int, from: [cni.state]}
  cni.link: {type: text, from: [cni.state], pattern: '^link (?P<value>\S+)', section: present}
  cni.overlay-excess: {type: int, from: [cni.state], pattern: '^overlay-excess (?P<subject>\S+) (?P<value>\d+)'}
  cni.overlay-fits: {type: text, from: [cni.state], pattern: '^overlay-fits (?P<value>\S+)'}

probes:
  cni.state:
    component: cni
    suggest: false
    writer: root
    title: CNI state on the node
    ask: ls -l /var/lib/cni /run/flannel /var/lib/calico
    run: !file state.sh
    privilege: root
    kilobytes: 16
