checks:
  kubelet.certificate-rotation:
    component: kubelet
    title: kubelet certificate rotation
    outcomes:
      - if: kubelet.rotate-certificates is false
        degraded: 'rotateCertificates is false: the kubelet certificate will expire within a year'
      - {if: kubelet.rotate-certificates is true, healthy: 'kubelet certificate rotation is enabled'}
    otherwise: {unknown: 'rotateCertificates was not found in the kubelet config'}

  kubelet.config:
    component: kubelet
    title: kubelet config file
    outcomes:
      - {if: kubelet.config-error exists, failed: '{kubelet.config-error}'}
      - {if: kubelet.config-present is false, failed: 'The kubelet config is missing on {node}'}
      - {if: kubelet.config-present is true, healthy: 'The kubelet config is readable'}
    otherwise: {unknown: 'No data on the kubelet configuration'}

  kubelet.eviction:
    component: kubelet
    title: Pod eviction thresholds for disk space
    outcomes:
      - {if: kubelet.eviction-off exists, degraded: '{subject} is 0: pods are not evicted before the disk fills up'}
      - {if: kubelet.config-present is true, healthy: 'Eviction thresholds are enabled'}
    otherwise: {unknown: 'The kubelet config was not read'}

  kubelet.one-cgroup-driver:
    component: kubelet
    title: cgroup driver consistency across nodes
    outcomes:
      - if: kubelet.cgroup-driver differs from kubelet.cgroup-driver of most nodes
        degraded: The cgroup driver is {kubelet.cgroup-driver}, but most nodes use {other.kubelet.cgroup-driver}
      - if: kubelet.cgroup-driver same as kubelet.cgroup-driver of another node
        healthy: The cgroup driver is {kubelet.cgroup-driver}, as on other nodes
    otherwise: {unknown: 'Not enough data to compare cgroup drivers across nodes'}

  kubelet.one-cluster-dns:
    component: kubelet
    title: clusterDNS consistency across nodes
    outcomes:
      - if: kubelet.cluster-dns differs from kubelet.cluster-dns of most nodes
        degraded: clusterDNS is {kubelet.cluster-dns}, but most nodes use {other.kubelet.cluster-dns}
      - if: kubelet.cluster-dns same as kubelet.cluster-dns of another node
        healthy: clusterDNS is {kubelet.cluster-dns}, as on other nodes
    otherwise: {unknown: 'Not enough data to compare clusterDNS across nodes'}

  kubelet.static-pod-path:
    component: kubelet
    title: Static pod path
    outcomes:
      - if:
          all:
            - kubelet.config-present exists
            - kubelet.config-present is true
            - kubelet.static-pod-path does not exist
            - static-pods.control-plane is true
        failed: 'staticPodPath is not set in the kubelet config: the control plane does not start'
      - if:
          all:
            - kubelet.static-pod-path exists
            - not kubelet.static-pod-path matches ^{path.manifests}/?$
            - static-pods.listed is kube-apiserver
        failed: staticPodPath is {kubelet.static-pod-path}, but the manifests are in {path.manifests}
      - {if: kubelet.static-pod-path exists, healthy: 'staticPodPath is {kubelet.static-pod-path}'}
    otherwise: {unknown: 'The kubelet config was not read'}

  kubelet.swap:
    component: kubelet
    title: Swap and failSwapOn
    outcomes:
      - if:
          all:
            - host.swap-total-kb above 0
            - any:
                - kubelet.fail-swap-on is true
                - kubelet.config-present is true and kubelet.fail-swap-on does not exist
        degraded: 'Swap is on and failSwapOn is not false: the kubelet will fail at its next start'
      - if: host.swap-total-kb above 0 and kubelet.fail-swap-on is false
        healthy: Swap is on, and failSwapOn is false
      - {if: host.swap-total-kb is 0, healthy: 'The node has no swap'}
    otherwise: {unknown: 'The kubelet config or swap status is unknown'}

facts:
  kubelet.cgroup-driver: {type: text, from: [kubelet.config], title: 'kubelet cgroup driver'}
  kubelet.cluster-dns: {type: list, from: [kubelet.config]}
  kubelet.config-error: {type: text, from: [kubelet.config]}
  kubelet.config-present: {type: bool, from: [kubelet.config]}
  kubelet.eviction-off:
    type: text
    from: [kubelet.config]
    pattern: '^ +(?P<subject>(?:nodefs|imagefs)\.(?:available|inodesFree)): ["\'']?(?P<value>0%?)["\'']?$'
    section: '*/config.yaml'
  kubelet.fail-cgroup-v1: {type: bool, from: [kubelet.config]}
  kubelet.fail-swap-on: {type: bool, from: [kubelet.config]}
  kubelet.resolv-conf: {type: text, from: [kubelet.config]}
  kubelet.rotate-certificates: {type: bool, from: [kubelet.config]}
  kubelet.static-pod-path: {type: text, from: [kubelet.config]}

probes:
  kubelet.config:
    component: kubelet
    writer: root
    title: kubelet configuration
    ask: cat {path.kubelet-config}
    run: !file config.sh
    paths: ['*{path.kubelet-config}']
    syntax: yaml
    privilege: root
    kilobytes: 128
    recognize: '^(kind: KubeletConfiguration|cgroupDriver:|staticPodPath:|containerRuntimeEndpoint:|failSwapOn:|resolvConf:|clusterDNS:)'
