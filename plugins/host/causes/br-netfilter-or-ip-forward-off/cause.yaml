cause: br-netfilter-or-ip-forward-off
component: host
title: 'IP forwarding or the br_netfilter module is not enabled'
sentence: 'Pod traffic on {node} is not forwarded or bypasses the Service rules: {subject} is 0'
object:
  - {if: 'host.sysctl[net.ipv4.ip_forward] is 0', sysctl: net.ipv4.ip_forward, actual: '0', expected: '1'}
  - {if: 'host.sysctl[net.bridge.bridge-nf-call-iptables] is 0', sysctl: net.bridge.bridge-nf-call-iptables, actual: '0', expected: '1'}
  - {if: host.bridge-netfilter is missing, module: br_netfilter, actual: missing, expected: present}
  - {sysctl: 'net.ipv4.ip_forward, net.bridge.bridge-nf-call-iptables'}
messages:
  - '/proc/sys/net/ipv4/ip_forward contents are not set to 1'
  - '/proc/sys/net/bridge/bridge-nf-call-iptables does not exist'
  - '/proc/sys/net/bridge/bridge-nf-call-iptables contents are not set to 1'
  - 'reply from unexpected source'
why: >-
  Cross-node pod traffic requires IP forwarding. Service traffic between pods on the same bridge requires br_netfilter.
impact: Pods cannot reach other nodes, or Service and DNS traffic between pods on the same node fails.
diagnosis: >-
  net.ipv4.ip_forward is 0. Alternatively, the node uses the bridge or flannel CNI plugin and
  net.bridge.bridge-nf-call-iptables is 0.
proof:
  all:
    - any:
        - host.sysctl[net.ipv4.ip_forward] is 0
        - all: ['host.sysctl[net.bridge.bridge-nf-call-iptables] is 0', cni.plugin-types matches "^(bridge|flannel)$"]
    - any: [kubelet.version exists, kubelet.unit-load is loaded, runtime.name exists, apiserver.image exists]
supports:
  - strong: seen host.log.dns-from-pod-address within 1440 minutes
  - strong: {all: [seen host.log.ip-forward within 1440 minutes, not seen host.log.ip-forward within 10 minutes]}
  - moderate: host.sysctl[net.ipv4.ip_forward] is 0
  - moderate: host.bridge-netfilter is missing
  - moderate: host.sysctl[net.bridge.bridge-nf-call-iptables] is 0
  - strong: seen host.log.ip-forward within 10 minutes
contradicts:
  # These plugins use no bridge.
  - {if: 'host.sysctl[net.ipv4.ip_forward] is 1 and cni.plugin-types matches "^(calico|cilium-cni)$" and seen request-from-pod-failed', weight: 4}
# The network tests have found another reason.
excludedBy:
  all:
    - connectivity.located is not policy on any node
    - host.sysctl[net.ipv4.ip_forward] is 1 and connectivity.drop[bridge-netfilter] does not exist
prior: 0.15
explains: [cni, kube-proxy]
decidedBy: [host.kernel-settings]
repair:
  # These plugins have no bridge.
  - {if: 'host.sysctl[net.ipv4.ip_forward] is 0 and cni.plugin-types matches "^(calico|cilium-cni)$"', sysctl: net.ipv4.ip_forward, to: '1'}
  - {if: 'host.sysctl[net.ipv4.ip_forward] is 0 and host.sysctl[net.bridge.bridge-nf-call-iptables] is 1', sysctl: net.ipv4.ip_forward, to: '1'}
  - changes:
      - {module: br_netfilter, to: present}
      - {sysctl: net.bridge.bridge-nf-call-iptables, to: '1'}
      - {if: 'host.sysctl[net.ipv4.ip_forward] is 0', sysctl: net.ipv4.ip_forward, to: '1'}
steps:
  - text: Load br_netfilter and set ip_forward and bridge-nf-call-iptables to 1.
    command: modprobe br_netfilter && sysctl -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
    risk: The node starts routing packets
  - text: Persist the settings in /etc/modules-load.d/k8s.conf and /etc/sysctl.d/k8s.conf.
sources:
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/#prerequisite-ipv4-forwarding-optional

signatures:
  host.log.dns-from-pod-address:
    component: host
    title: DNS reply bypassed the Service rules (br_netfilter is off)
    in: ['*']
    pattern: 'reply from unexpected source: \S+#53, expected'

  host.log.ip-forward:
    component: host
    title: 'kubeadm: IP forwarding or bridge netfilter is off'
    in: ['*']
    pattern:
      - '/proc/sys/net/ipv[46]/\S*(?:ip_forward|forwarding) contents are not set to 1'
      - 'bridge-nf-call-ip6?tables(?:\]?:?)? ?(?:does not exist| contents are not set to 1|: [Nn]o such file)'
      - '(?:ERROR|WARNING) FileContent--proc-sys-net-(?:bridge|ipv4|ipv6)'
      - 'bridge-nf-call-ip6?tables\S*: [Nn]o such file'
      - 'cannot (?:stat|open) /proc/sys/net/bridge'
      - '[Mm]issing br-netfilter module'
      - 'unset sysctl br-nf-call'
      - '[Ff]ailed to check br_netfilter'
      - 'reply from unexpected source: \S+#53, expected'
      - 'net\.ipv4\.ip_forward ?= ?0\b'
      - 'net\.bridge\.bridge-nf-call-iptables ?= ?0\b'
      - 'IPv4 forwarding is (?:disabled|off)'
      - 'IP forwarding is (?:disabled|not enabled)'
      - 'modprobe: FATAL: Module br_netfilter not found'
