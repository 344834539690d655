checks:
  kubelet.certificate-rotation:
    component: kubelet
    title: It renews its certificate by itself
    outcomes:
      - if: kubelet.rotate-certificates is false
        degraded: 'rotateCertificates is false: its certificate expires within a year'
      - {if: kubelet.rotate-certificates is true, healthy: It does}
    otherwise: {unknown: Its configuration does not say}

  kubelet.config:
    component: kubelet
    title: The kubelet's configuration can be read
    outcomes:
      - {if: kubelet.config-error exists, failed: '{kubelet.config-error}'}
      - {if: kubelet.config-present is false, failed: 'There is no kubelet configuration on {node}'}
      - {if: kubelet.config-present is true, healthy: The configuration can be read}
    otherwise: {unknown: The configuration was not seen}

  kubelet.eviction:
    component: kubelet
    title: Pods are evicted before the disk is full
    outcomes:
      - {if: kubelet.eviction-off exists, degraded: '{subject} is 0: no pod is evicted before the disk is full'}
      - {if: kubelet.config-present is true, healthy: The thresholds are not switched off}
    otherwise: {unknown: Its configuration was not read}

  kubelet.one-cgroup-driver:
    component: kubelet
    title: Its cgroup driver is that of the other nodes
    outcomes:
      - if: kubelet.cgroup-driver differs from kubelet.cgroup-driver of most nodes
        degraded: It is {kubelet.cgroup-driver}, on most nodes {other.kubelet.cgroup-driver}
      - if: kubelet.cgroup-driver same as kubelet.cgroup-driver of another node
        healthy: It is {kubelet.cgroup-driver} everywhere
    otherwise: {unknown: There is nothing to compare it with}

  kubelet.one-cluster-dns:
    component: kubelet
    title: Pods ask the same DNS as on other nodes
    outcomes:
      - if: kubelet.cluster-dns differs from kubelet.cluster-dns of most nodes
        degraded: Pods here ask {kubelet.cluster-dns}, on most nodes {other.kubelet.cluster-dns}
      - if: kubelet.cluster-dns same as kubelet.cluster-dns of another node
        healthy: 'They do: {kubelet.cluster-dns}'
    otherwise: {unknown: There is nothing to compare it with}

  kubelet.static-pod-path:
    component: kubelet
    title: It reads the folder of static pods
    outcomes:
      - if:
          all:
            - kubelet.config-present exists
            - kubelet.config-present is true
            - kubelet.static-pod-path does not exist
            - static-pods.control-plane is true
        failed: 'Its configuration names no staticPodPath: the control plane is not started'
      - if:
          all:
            - kubelet.static-pod-path exists
            - not kubelet.static-pod-path matches ^{path.manifests}/?$
            - static-pods.listed is kube-apiserver
        failed: It reads {kubelet.static-pod-path}, the manifests lie in {path.manifests}
      - {if: kubelet.static-pod-path exists, healthy: 'It reads {kubelet.static-pod-path}'}
    otherwise: {unknown: Its configuration was not read}

  kubelet.swap:
    component: kubelet
    title: It would start with the swap there is
    outcomes:
      - if:
          all:
            - host.swap-total-kb above 0
            - any:
                - kubelet.fail-swap-on is true
                - kubelet.config-present is true and kubelet.fail-swap-on does not exist
        degraded: 'Swap is on and failSwapOn is not false: at its next start the kubelet refuses'
      - if: host.swap-total-kb above 0 and kubelet.fail-swap-on is false
        healthy: Swap is on, and failSwapOn is false
      - {if: host.swap-total-kb is 0, healthy: There is no swap}
    otherwise: {unknown: Its configuration or the swap is not known}

facts:
  kubelet.cgroup-driver: {type: text, from: [kubelet.config], title: cgroup driver of the kubelet}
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
  kubelet.feature-gate:
    type: text
    from: [kubelet.config]
    pattern: '^ +(?P<value>[A-Z][A-Za-z0-9]+): *(?:true|false)$'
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
    rights: root
    kilobytes: 128
    recognise: '^(kind: KubeletConfiguration|cgroupDriver:|staticPodPath:|containerRuntimeEndpoint:|failSwapOn:|resolvConf:|clusterDNS:)'
