errors:
  cilium-crds-missing:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    line: 'Unable to find all Cilium CRDs'
    title: 'cilium-operator has not registered the CRDs that the agent needs'
    object: {apiObject: Deployment cilium-operator}
    steps:
      - text: 'Make sure that cilium-operator runs with the same version and configuration as the agent.'
        command: 'kubectl -n kube-system describe pods -l io.cilium/app=operator'
    sources: ['https://docs.cilium.io/en/stable/operations/troubleshooting/']

  cilium-vxlan-conflict:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    line: '(?:cilium_vxlan|setting up vxlan device).*address already in use'
    title: 'Another VXLAN interface, such as flannel.1, uses the Cilium tunnel port'
    object: {link: cilium_vxlan}
    steps:
      - text: 'Disable the previous network add-on and delete its interface, or change tunnelPort.'
        command: 'ip -d link show type vxlan'
    sources: ['https://docs.cilium.io/en/stable/operations/troubleshooting/']

  cilium-option-conflict:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    line: 'level=(?:fatal|error).*(?P<object>BPF masquerade|[Ee]gress gateway|auto-direct-node-routes|Node Port \S+ mode) (?:requires|cannot be used with)'
    title: 'The Cilium setting for {object} conflicts with another option'
    object: {setting: '{object}', in: ConfigMap cilium-config}
    steps:
      - text: 'Correct the options that the error names in the Helm values.'
    sources: ['https://docs.cilium.io/en/stable/operations/troubleshooting/']

  cilium-native-cidr-missing:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    line: 'native routing cidr must be configured with option'
    title: 'Cilium uses native routing without a native routing CIDR'
    object: {setting: ipv4-native-routing-cidr, in: ConfigMap cilium-config, actual: missing}
    steps:
      - text: 'Set ipv4NativeRoutingCIDR or ipv6NativeRoutingCIDR to the pod CIDR.'
    sources: ['https://docs.cilium.io/en/stable/operations/troubleshooting/']

  cilium-range-full:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    line: 'postIpamFailure\W+(?:range is full|all (?:pod )?CIDR ranges are exhausted)'
    title: 'The Cilium pod CIDR of the node is exhausted'
    object: {resource: podCIDR, actual: full}
    steps:
      - text: 'Look for leaked IP addresses, or run fewer pods on the node.'
        command: 'kubectl -n kube-system exec CILIUM_POD -- cilium-dbg status --all-addresses'
    sources: ['https://docs.cilium.io/en/stable/operations/troubleshooting/']

  cilium-map-full:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    line: 'drop \(CT: Map insertion failed|CT: Map insertion failed DROPPED'
    title: 'The Cilium BPF conntrack map is full'
    object: {resource: BPF conntrack, actual: full}
    steps:
      - text: 'Increase bpf.mapDynamicSizeRatio, or shorten conntrackGCInterval.'
    sources: ['https://docs.cilium.io/en/stable/operations/troubleshooting/']
