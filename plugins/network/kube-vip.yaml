# Messages of kube-vip.
signatures:
  kube-vip-subnet-missing:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern:
      - '\[invalid CIDR address: [0-9a-f.:]+/\] error adding BGP host'
      - could not format address '[^']+' with subnetMask ''
      - vip_subnet must be set if using vip_address
    title: kube-vip has no prefix length for the virtual IP
    object: {setting: vip_subnet, in: kube-vip, actual: missing}
    why: kube-vip cannot add or announce an address without a prefix length. Version 0.9 renamed vip_cidr to vip_subnet, and some 0.8 releases have no default for vip_cidr.
    steps:
      - text: Check the version and the variables in the static pod manifest, or in the DaemonSet if you use one.
        command: grep -E -A 1 'image:|vip_cidr|vip_subnet' {path.manifests}/kube-vip.yaml
      - text: Set vip_subnet (vip_cidr before version 0.9) to 32 for IPv4, or 128 for IPv6.
        risk: kube-vip restarts, and its virtual IPs are briefly unreachable.
    sources: [https://github.com/kube-vip/kube-vip/issues/891, https://github.com/kube-vip/kube-vip/issues/1132]

  kube-vip-ipvs-unavailable:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: (?:ERROR |IPVS service, |"|^)ensure IPVS kernel modules are loaded
    title: kube-vip cannot use IPVS for control plane load balancing
    object: {module: ip_vs}
    why: With lb_enable, kube-vip needs the IPVS kernel modules and permission to configure them. The next log line has the error from the kernel.
    steps:
      - text: Check whether the modules are loaded. If they are, check that the container has NET_ADMIN.
        command: lsmod | grep ip_vs
      - text: Load the modules, and list them in /etc/modules-load.d so that they load at boot.
        command: modprobe -a ip_vs ip_vs_rr
        risk: Loading a module does not interrupt workloads.
    sources: [https://github.com/kube-vip/kube-vip/blob/main/pkg/loadbalancer/ipvs.go]

  kube-vip-egress-modules-missing:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: missing iptables modules -> nat \[(?:true|false)\]
    title: The iptables kernel modules that kube-vip egress needs are not loaded
    object: {module: 'iptable_nat, iptable_filter, iptable_mangle', actual: missing}
    why: kube-vip checks for these modules before it writes egress rules. Without the rules, pod traffic does not leave from the address of the Service.
    steps:
      - text: Check which of the modules are loaded.
        command: lsmod | grep iptable_
      - text: Load the modules, and list them in /etc/modules-load.d so that they load at boot.
        command: modprobe -a iptable_filter iptable_nat iptable_mangle
        risk: Loading a module does not interrupt workloads.
    sources: [https://kube-vip.io/docs/troubleshooting/egress/]

  network.log.kube-vip-interface-state-unknown:
    component: network
    noise: true
    in: ['*']
    title: kube-vip uses an interface that reports no link state, which is normal for lo and tunnels
    pattern: the status of the interface (?:\S+ )?is unknown\. Ensure your interface is ready to accept traffic
