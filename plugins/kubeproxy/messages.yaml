signatures:
  proxy-ipvs-kernel-too-old:
    order: 20
    kind: failure
    in: ['*']
    component: kube-proxy
    quotes: false
    pattern: 'parseIP Error ip=\['
    title: 'The kernel is too old for the IPVS mode of this kube-proxy version'
    object: {program: kernel}
    steps:
      - text: 'Upgrade the kernel, or use iptables mode.'
    sources: ['https://kubernetes.io/docs/reference/networking/virtual-ips/']

  proxy-nftables-unsupported:
    order: 20
    kind: failure
    in: ['*']
    component: kube-proxy
    quotes: false
    pattern: 'nftables mode requires kernel|unable to create (?:ipv\d )?proxier.*nft.*not supported'
    title: 'The kernel does not support the nftables mode of kube-proxy'
    object: {program: kernel}
    steps:
      - text: 'Upgrade the kernel, or use iptables mode.'
    sources: ['https://kubernetes.io/docs/reference/networking/virtual-ips/']

  proxy-conntrack-missing:
    order: 20
    kind: failure
    in: ['*']
    component: kube-proxy
    quotes: false
    pattern: 'error looking for path of conntrack'
    title: 'kube-proxy cannot clear stale UDP flows because conntrack is not installed'
    object: {program: conntrack, actual: missing}
    steps:
      - text: 'Install the conntrack package.'
    sources: ['https://kubernetes.io/docs/reference/networking/virtual-ips/']
