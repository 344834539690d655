fixes:
  bypass-proxy-for-cluster:
    causes: [http-proxy-captures-cluster-traffic]
    title: Bypass the proxy for cluster traffic
    effect: The services and control plane components that use the proxy restart. Other containers keep running.
    risk: moderate
    interrupts: [runtime, kubelet]
    actions:
      - {use: bypass-proxy-in-unit, with: {unit: containerd}, if: {fact: network.unit-proxy, subject: unit containerd, exists: true}}
      - {use: bypass-proxy-in-unit, with: {unit: '{unit.kubelet}'}, if: {fact: network.unit-proxy, subject: unit kubelet, exists: true}}
      - use: bypass-proxy-in-manifest
        with: {name: kube-apiserver}
        if: network.proxy-uncovered[manifests] exists and network.bypassed-host[kube-apiserver] exists
      - use: bypass-proxy-in-manifest
        with: {name: kube-controller-manager}
        if: network.proxy-uncovered[manifests] exists and network.bypassed-host[kube-controller-manager] exists
      - use: bypass-proxy-in-manifest
        with: {name: kube-scheduler}
        if: network.proxy-uncovered[manifests] exists and network.bypassed-host[kube-scheduler] exists
    verify:
      command: |
        {use:kubelet-is-up}
        {use:kube}
        kube get --raw /livez >/dev/null
      says: the kubelet and the API server respond
      stable: 20
      within: 180

facts:
  network.bypassed-host: {type: text, from: [network.proxies], pattern: '^bypassed (?P<subject>\S+) (?P<value>\S+)$'}
