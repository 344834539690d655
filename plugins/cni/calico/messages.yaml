signatures:
  calico-migration-unsupported:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'Existing Calico installation can not be managed by Tigera Operator'
    title: 'The Tigera operator cannot take over the existing manifest-based Calico installation'
    object: {apiObject: DaemonSet kube-system/calico-node}
    steps:
      - text: 'Revert the customization that the error names, or keep using the manifest.'
    sources: ['https://docs.tigera.io/calico/latest/operations/operator-migration']

  calico-pool-not-owned:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'Cannot update an IP pool not owned by the operator'
    title: 'The Installation resource lists an IP pool that the operator does not manage'
    object: {apiField: spec.calicoNetwork.ipPools, in: Installation default}
    steps:
      - text: 'Make the entry in the Installation resource match the existing pool.'
        command: 'kubectl get ippools.crd.projectcalico.org -o yaml'
    sources: ['https://docs.tigera.io/calico/latest/reference/installation/api']

  calico-node-token-rejected:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'Unable to create token for CNI kubeconfig.*Unauthorized'
    title: 'The API server rejects the service account token of the calico-node pod'
    object: {apiObject: ServiceAccount calico-node}
    steps:
      - text: 'Check the clocks of the control plane nodes, then delete the pod to get a new token.'
    sources: ['https://github.com/projectcalico/calico/issues/8368']

  bgp-peer-as-mismatch:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: '(?:Error|Received): Bad peer AS'
    title: 'BGP peers disagree on an AS number'
    object: {apiField: spec.asNumber, in: BGPPeer}
    steps:
      - text: 'Make asNumber in BGPPeer and BGPConfiguration match the configuration of the peer.'
    sources: ['https://docs.tigera.io/calico/latest/reference/resources/bgppeer']

  tigera-degraded:
    order: 80
    kind: failure
    in: ['*']
    component: cni
    pattern: '^(?:calico|ippools) +(?:(?:True|False) +(?:True|False) +| {18,})True\b|Pod calico-\S+ (?:has crash looping container|failed to pull container image)'
    title: 'TigeraStatus reports a degraded Calico component'

  typha-not-found:
    order: 80
    kind: failure
    in: ['*']
    component: cni
    pattern: 'Didn.t find any ready Typha instances|Typha discovery enabled but discovery failed'
    title: 'calico-node finds no ready Typha instance'

  felix-tunnel-failed:
    order: 80
    kind: failure
    in: ['*']
    component: cni
    pattern: 'Failed (?:to )?(?:configure|add) (?:VXLAN |IPIP )?tunnel device'
    title: 'Felix cannot configure its tunnel interface'

  typha-unavailable:
    order: 64
    kind: duty
    pattern: 'Didn.t find any ready Typha instances|Typha discovery enabled but discovery failed'
    title: 'calico-node finds no ready Typha instance'
    why: 'Felix and BIRD get routes and policies through Typha.'
    steps:
      - text: 'Find out why the Typha pods are not ready.'
        command: 'kubectl describe pods -A -l k8s-app=calico-typha'
    sources: ['https://docs.tigera.io/calico/latest/reference/typha/overview']

  felix-cannot-program:
    order: 64
    kind: duty
    pattern: 'Failed (?:to )?(?:configure|add) (?:VXLAN |IPIP )?tunnel device|Bad return code from ''ipset list'
    title: 'Felix cannot program the data plane'
    why: 'Pod traffic depends on the tunnel interface and IP sets that Felix maintains.'
    steps:
      - text: 'Check the kernel modules, and look for a conflicting tunnel interface.'
        command: 'uname -r; lsmod; ip -d link show type vxlan'
      - text: 'If ipset is incompatible with the kernel, upgrade Calico.'
    sources: ['https://docs.tigera.io/calico/latest/getting-started/kubernetes/requirements']

  felix-health-port-taken:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'Health endpoint failed.*listen tcp \S*:(?P<object>\d+): bind: address already in use'
    title: 'Another process uses the Calico health port {object}'
    object: {resource: ':{object}'}
    steps:
      - text: 'Stop that process, which may be a leftover calico-node, or change healthPort.'
        command: 'ss -lntp'
    sources: ['https://docs.tigera.io/calico/latest/reference/felix/configuration']

  felix-bpf-unsupported:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'BPF data ?plane mode enabled but not supported by the kernel'
    title: 'The kernel does not support the Calico eBPF data plane'
    object: {apiField: spec.bpfEnabled, in: FelixConfiguration default, actual: 'true'}
    steps:
      - text: 'Upgrade the kernel, or use the iptables data plane with kube-proxy.'
        command: 'uname -r'
    sources: ['https://docs.tigera.io/calico/latest/operations/ebpf/enabling-ebpf']

  bird-address-missing:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'bird6?: \S+ Socket error: bind: (?:Address not available|Cannot assign)'
    title: 'The BGP address of the Calico node is not assigned to any interface'
    object: {setting: IP_AUTODETECTION_METHOD, in: DaemonSet calico-node}
    steps:
      - text: 'Restore the address, or correct IP autodetection and restart calico-node.'
        command: 'ip -br address'
    sources: ['https://docs.tigera.io/calico/latest/networking/ipam/ip-autodetection']

  bgp-router-id-duplicate:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: '(?:Error|Received): Bad BGP identifier'
    title: 'Two BGP peers have the same router ID'
    object: {setting: CALICO_ROUTER_ID, in: DaemonSet calico-node}
    steps:
      - text: 'Give each node its own IPv4 address or CALICO_ROUTER_ID.'
    sources: ['https://docs.tigera.io/calico/latest/reference/configure-calico-node']

  calico-api-not-served:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'no matches for kind \W+\w+\W+ in version \W+projectcalico\.org/v3|Unable to \w+ IP pools while Calico API server is unavailable'
    title: 'The projectcalico.org/v3 API is not served: the Calico API server is missing or unavailable'
    object: {apiObject: APIService v3.projectcalico.org}
    steps:
      - text: 'Install or fix the Calico API server, or apply the resource with calicoctl.'
        command: 'kubectl get apiservice v3.projectcalico.org'
    sources: ['https://docs.tigera.io/calico/latest/operations/install-apiserver']

  calico-imageset-invalid:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'ImageSets exist but none with the expected name|Error validating ImageSet'
    title: 'No valid ImageSet matches the Calico version of the Tigera operator'
    object: {apiObject: ImageSet}
    steps:
      - text: 'Create or correct the ImageSet that the error names.'
        command: 'kubectl get imagesets'
    sources: ['https://docs.tigera.io/calico/latest/operations/image-options/imageset']

  calicoctl-version-mismatch:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: '--allow-version-mismatch to override|Failed to \w+ resources?: [Vv]ersion mismatch'
    title: 'The calicoctl version differs from the Calico version of the cluster'
    object: {program: calicoctl}
    steps:
      - text: 'Install the calicoctl of the cluster version.'
    sources: ['https://docs.tigera.io/calico/latest/operations/calicoctl/install']

  calico-route-failed:
    order: 80
    kind: failure
    in: ['*']
    component: cni
    pattern: 'bird6?: Netlink: (?:Network is|Invalid argument)|route_table\.go \d+: Failed to (?:add|synchronize) rout'
    title: 'Calico cannot add routes to the kernel'

  # Every calico-node pod fails its first readiness probes.
  calico-node-unready:
    order: 79
    kind: failure
    in: ['*']
    component: cni
    pattern: '(?:calico/|Number of )(?P<name>node)(?: is not ready: (?:BIRD6?|felix) is not ready|\(s\) with BGP peering established = 0)'
    unless: '\(x\d{2,} over '
    title: 'calico-node fails its readiness probe'

  calico-node-ready:
    order: 98
    kind: success
    in: ['*']
    pattern: '\bcalico-(?P<name>node)-\w+ +1/1 +Running +0 '
    title: 'A calico-node pod is ready'
