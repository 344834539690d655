cause: kubernetes-not-installed
component: kubelet
title: Kubernetes is not installed on this host
sentence: 'Kubernetes is not installed on {node}: this may be the wrong host'
object: {program: kubelet, actual: missing, expected: present}
messages:
  - 'Unit kubelet.service could not be found'
  - 'kubeadm: command not found'
why: >-
  The kubelet and kubeadm are not installed, {path.kubernetes} and {path.kubelet} do not exist, and no kubelet runs
  directly on the host (kind and minikube run theirs in containers). Other components (container runtime, pod network)
  are missing because this host is not a node.
impact: This host is not a cluster node and cannot run pods.
diagnosis: >-
  The host has no kubelet or kubeadm binary, no kubelet service or process, and no Kubernetes or kubelet directory.
proof:
  all:
    - fact: kubelet.part
      subject: program kubelet
      is: missing
    - fact: kubelet.part
      subject: program kubeadm
      is: missing
    - fact: kubelet.part
      subject: service kubelet
      is: missing
    - fact: kubelet.part
      subject: process kubelet
      is: missing
    - fact: kubelet.part
      subject: '* {path.kubernetes}'
      is: missing
    - fact: kubelet.part
      subject: '* {path.kubelet}'
      is: missing
    - fact: kubelet.part
      subject: '* {path.etcd-data}'
      is: missing
    - not kubelet.other-distribution exists
settles: ['*']
prior: 0.2
steps:
  - text: Check the hostname and IP addresses.
    command: hostname; ip -brief address
  - text: >-
      Compare the hostname and IP addresses with the node list from a host with cluster access. If the API is down,
      check /etc/hosts and the addresses in {path.kubelet-kubeconfig} on another node.
    command: kubectl get nodes -o wide
  - text: >-
      If this is the wrong host, diagnose the correct one. To make this host a node, install a container runtime,
      kubelet and kubeadm, then run kubeadm init or join.
sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/]

checks:
  host.bridge-netfilter:
    component: host
    title: iptables for bridged traffic
    outcomes:
      - if: host.bridge-netfilter is missing
        degraded: 'br_netfilter is not loaded: Services do not work between pods on the same bridge'
      - if: host.sysctl[net.bridge.bridge-nf-call-iptables] is 0
        degraded: 'bridge-nf-call-iptables is 0: Services do not work between pods on the same bridge'
    otherwise: {healthy: 'No br_netfilter problems detected'}

  host.forwarding:
    component: host
    title: IP forwarding
    outcomes:
      - if: host.sysctl[net.ipv4.ip_forward] is 0
        failed: 'net.ipv4.ip_forward is 0: the node does not forward pod traffic'
    otherwise: {healthy: net.ipv4.ip_forward is on}

  host.memory:
    component: host
    title: Available memory
    showsHealth: true
    outcomes:
      - if: seen host.log.oom-control-plane within 1 minutes
        failed: The node ran out of memory, and {seen.process} was OOM-killed
      - if: seen host.log.oom-control-plane within 10 minutes
        degraded: The node ran out of memory, and {seen.process} was OOM-killed
      - if:
          all:
            - host.memory-total-kb below 1740800
            - apiserver.manifest-file is present or apiserver.admin-conf is present
        degraded: 'The node has {host.memory-total-kb} kB of memory: the control plane requires 1700 MB'
      - if: host.memory-available-kb below 102400
        degraded: Only {host.memory-available-kb} kB of memory is available
      - if: seen host.text.memory-short
        degraded: Less than 100 MB of memory is available
      - if: host.pressure-memory above 25
        degraded: Processes spend {host.pressure-memory}% of the time waiting for memory
    otherwise:
      healthy: 'Available memory: {host.memory-available-kb} kB of {host.memory-total-kb} kB'

  host.overlay:
    component: host
    title: overlayfs support
    outcomes:
      - if: host.overlay is missing
        failed: 'overlayfs is not available in the kernel: container filesystems cannot be mounted'
    otherwise: {healthy: 'The kernel supports overlayfs'}

  host.cpus:
    component: host
    title: CPU count
    outcomes:
      - if: {all: [host.cpus below 2, apiserver.manifest-file is present or apiserver.admin-conf is present]}
        degraded: 'Only {host.cpus} CPU: kubeadm requires 2 on a control plane node'
    otherwise: {healthy: 'CPUs: {host.cpus}'}

  host.swap:
    component: host
    title: Swap
    outcomes:
      - {if: host.swap-total-kb is 0 and not seen host.log.swap within 1 minutes, healthy: Swap is off}
      - {if: seen host.log.swap within 15 minutes, failed: 'Swap is on, and the kubelet fails to start'}
      - {if: host.swap-total-kb above 0, degraded: 'Swap is on: the kubelet will not start unless failSwapOn is false'}
    otherwise: {healthy: Swap is off}

  host.units:
    component: host
    title: systemd units for mounts, kernel modules and networking
    outcomes:
      - if:
          any:
            - host.failed-unit[*.mount] exists
            - host.failed-unit[systemd-modules-load*] exists
            - host.failed-unit[systemd-sysctl*] exists
            - host.failed-unit[systemd-networkd*] exists
            - host.failed-unit[NetworkManager*] exists
        degraded: '{subject} failed'
    otherwise: {healthy: 'No systemd units for mounts, kernel modules or networking have failed'}

facts:
  apiserver.admin-conf:
    type: text
    from: [apiserver.manifest]
    pattern: ^(?P<value>present|absent) {path.admin-kubeconfig}$
  host.memory-available-kb: {type: int, from: [host.memory], pattern: '^MemAvailable: +(?P<value>\d+) kB'}
  host.pressure-memory:
    type: real
    from: [host.memory]
    pattern: ^some avg10=[\d.]+ avg60=(?P<value>[\d.]+)
    section: /proc/pressure/memory
  host.cpus: {type: int, from: [host.system], pattern: '^(?:cpus|processors) (?P<value>\d+)'}
