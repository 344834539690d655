checks:
  kubelet.feature-gates:
    component: kubelet
    title: Feature gates
    outcomes:
      - if: kubelet.gate-until older than kubelet.version
        failed: 'Feature gate {subject} is not supported after Kubernetes {kubelet.gate-until}'
      - {if: kubelet.version-minor exists and kubelet.config-present is true, healthy: 'The kubelet uses no removed feature gates'}
    otherwise: {unknown: 'The kubelet configuration or version is unknown'}

  kubelet.flags:
    component: kubelet
    title: Removed kubelet flags
    outcomes:
      - if: kubelet.flag-until older than kubelet.version
        degraded: '{subject} is not supported after Kubernetes {kubelet.flag-until}'
      - if: kubelet.version-minor at least 35 and kubelet.pause-flag exists
        degraded: '--pod-infra-container-image is not supported after Kubernetes 1.34'
      - {if: kubelet.version-minor exists and kubelet.flags exists, healthy: 'The kubelet uses no removed flags'}
    otherwise: {unknown: 'The kubelet has no flags, or its version is unknown'}

  kubelet.version-skew:
    component: kubelet
    title: kubelet version skew
    outcomes:
      - if: kubelet.version newer than apiserver.image-version of any node by 1 minors
        degraded: >-
          Unsupported version skew: kubelet {kubelet.version} is newer than API server {other.apiserver.image-version}
          on {other.node}
      - if: kubelet.version older than apiserver.image-version of any node by 4 minors
        degraded: >-
          kubelet {kubelet.version} is more than three minor versions older than API server
          {other.apiserver.image-version} on {other.node}
      - if: kubelet.version exists and apiserver.image-version exists on any node
        healthy: kubelet {kubelet.version} is compatible with the API server
    otherwise: {unknown: 'The kubelet or API server version is unknown'}

facts:
  kubelet.version:
    type: text
    from: [kubelet.version]
    pattern: ^Kubernetes v(?P<value>\S+)
    title: kubelet version
  kubelet.version-minor: {type: int, from: [kubelet.version], pattern: '^Kubernetes v1\.(?P<value>\d+)'}

probes:
  kubelet.version:
    component: kubelet
    writer: root
    title: kubelet version
    ask: kubelet --version; kubectl version
    run: |-
      case {unit.kubelet} in k3s*) k3s --version | sed -n 's/^k3s version \(v[^ ]*\).*/Kubernetes \1/p' ;; *) kubelet --version ;; esac
    anyOf: [kubelet, k3s]
    kilobytes: 4
    recognize: ^Kubernetes v1\.\d+
