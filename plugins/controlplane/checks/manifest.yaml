checks:
  controller-manager.cluster-cidr:
    component: controller-manager
    title: Cluster CIDR
    outcomes:
      - if:
          all:
            - controller-manager.flag-allocate-node-cidrs is "true"
            - controller-manager.flag-cluster-cidr does not exist
        failed: '--allocate-node-cidrs is enabled without --cluster-cidr: no range to allocate from'
      - if:
          all: [controller-manager.flag-allocate-node-cidrs is "true", controller-manager.flag-cluster-cidr exists]
        healthy: Pod CIDRs are allocated from {controller-manager.flag-cluster-cidr}
      - {if: controller-manager.image exists, healthy: 'Pod CIDR allocation is left to the CNI plugin'}
    otherwise: {unknown: 'The kube-controller-manager manifest was not read'}

  controller-manager.feature-gates:
    component: controller-manager
    title: Feature gates
    stops: true
    outcomes:
      - if: controller-manager.gate-until older than controller-manager.image-version
        failed: 'Feature gate {subject} is not supported after Kubernetes {controller-manager.gate-until}'
      - {if: controller-manager.image-minor exists, healthy: 'kube-controller-manager uses no removed feature gates'}
    otherwise: {unknown: No data on the kube-controller-manager manifest or version}

  controller-manager.flags:
    component: controller-manager
    title: Flag compatibility
    stops: true
    outcomes:
      - if: controller-manager.flag-until older than controller-manager.image-version
        failed: '{subject} is not supported after Kubernetes {controller-manager.flag-until}'
      - {if: controller-manager.image-minor exists, healthy: 'kube-controller-manager uses no removed flags'}
    otherwise: {unknown: No data on the kube-controller-manager manifest or version}

  controller-manager.leader-elect:
    component: controller-manager
    title: Leader election
    outcomes:
      - if: controller-manager.flag-leader-elect is "false"
        degraded: >-
          --leader-elect=false: if there is a second control plane node, two instances of this component are active at
          once
      - {if: controller-manager.image exists, healthy: 'kube-controller-manager leader election is enabled'}
    otherwise: {unknown: 'The kube-controller-manager manifest was not read'}

  controller-manager.mounts:
    component: controller-manager
    title: Mounts for files referenced by flags
    outcomes:
      - if: controller-manager.unmounted-file exists and check controller-manager.healthy is healthy
        healthy: The component is healthy, so its image has the files that are not mounted
      - if: controller-manager.unmounted-file exists
        degraded: 'The manifest references {controller-manager.unmounted-file}, but the file is not mounted in the pod'
      - {if: controller-manager.image exists, healthy: 'Files referenced by kube-controller-manager are mounted'}
    otherwise: {unknown: 'The kube-controller-manager manifest was not read'}

  controller-manager.one-cluster-cidr:
    component: controller-manager
    title: Cluster CIDR consistency
    outcomes:
      - if: controller-manager.flag-cluster-cidr differs from controller-manager.flag-cluster-cidr of another node
        failed: >-
          --cluster-cidr is {controller-manager.flag-cluster-cidr} on this node but
          {other.controller-manager.flag-cluster-cidr} on {other.node}
      - if: controller-manager.flag-cluster-cidr same as controller-manager.flag-cluster-cidr of another node
        healthy: All controller managers use {controller-manager.flag-cluster-cidr}
    otherwise: {unknown: 'Not enough data to check cluster CIDR consistency'}

  controller-manager.signing:
    component: controller-manager
    title: CA key for signing CSRs
    outcomes:
      - if:
          all:
            - controller-manager.flag-cluster-signing-cert-file is {path.ca-cert}
            - certificate.key-match[{path.ca-cert}] is false
        failed: 'ca.key does not match ca.crt: kubelet CSRs are not signed'
      - if:
          all:
            - controller-manager.flag-cluster-signing-cert-file is {path.ca-cert}
            - certificates.key-file exists
            - not certificates.key-file[{path.ca-key}] exists
        degraded: 'ca.key is missing: this node cannot sign kubelet certificate renewals'
      - if:
          all:
            - controller-manager.flag-cluster-signing-cert-file exists
            - certificates.key-file[{path.ca-key}] exists
        healthy: ca.crt and its key are present
    otherwise: {unknown: No data on the CA key used to sign CSRs}

  controller-manager.version-skew:
    component: controller-manager
    title: Version skew with API servers
    outcomes:
      - if: controller-manager.image-version newer than apiserver.image-version of any node by 1 minors
        degraded: >-
          Unsupported version skew: kube-controller-manager is {controller-manager.image-version}, the API server on
          {other.node} is {other.apiserver.image-version}
      - if: controller-manager.image-version exists and apiserver.image-version exists on any node
        healthy: kube-controller-manager version is {controller-manager.image-version}
    otherwise: {unknown: 'Not enough data to check version skew with API servers'}

  scheduler.feature-gates:
    component: scheduler
    title: Feature gates
    stops: true
    outcomes:
      - if: scheduler.gate-until older than scheduler.image-version
        failed: 'Feature gate {subject} is not supported after Kubernetes {scheduler.gate-until}'
      - {if: scheduler.image-minor exists, healthy: 'kube-scheduler uses no removed feature gates'}
    otherwise: {unknown: No data on the kube-scheduler manifest or version}

  scheduler.flags:
    component: scheduler
    title: Flag compatibility
    stops: true
    outcomes:
      - if: scheduler.flag-until older than scheduler.image-version
        failed: '{subject} is not supported after Kubernetes {scheduler.flag-until}'
      - {if: scheduler.image-minor exists, healthy: 'kube-scheduler uses no removed flags'}
    otherwise: {unknown: No data on the kube-scheduler manifest or version}

  scheduler.leader-elect:
    component: scheduler
    title: Leader election
    outcomes:
      - if: scheduler.flag-leader-elect is "false"
        degraded: >-
          --leader-elect=false: if there is a second control plane node, two instances of this component are active at
          once
      - {if: scheduler.image exists, healthy: 'kube-scheduler leader election is enabled'}
    otherwise: {unknown: 'The kube-scheduler manifest was not read'}

  scheduler.mounts:
    component: scheduler
    title: Mounts for files referenced by flags
    outcomes:
      - if: scheduler.unmounted-file exists and check scheduler.healthy is healthy
        healthy: The component is healthy, so its image has the files that are not mounted
      - if: scheduler.unmounted-file exists
        degraded: 'The manifest references {scheduler.unmounted-file}, but the file is not mounted in the pod'
      - {if: scheduler.image exists, healthy: 'Files referenced by kube-scheduler are mounted'}
    otherwise: {unknown: 'The kube-scheduler manifest was not read'}

  scheduler.version-skew:
    component: scheduler
    title: Version skew with API servers
    outcomes:
      - if: scheduler.image-version newer than apiserver.image-version of any node by 1 minors
        degraded: >-
          Unsupported version skew: kube-scheduler is {scheduler.image-version}, the API server on {other.node} is
          {other.apiserver.image-version}
      - if: scheduler.image-version exists and apiserver.image-version exists on any node
        healthy: kube-scheduler version is {scheduler.image-version}
    otherwise: {unknown: 'Not enough data to check version skew with API servers'}

facts:
  controller-manager.flag-allocate-node-cidrs:
    type: text
    from: [controller-manager.manifest, static-pods.manifests]
  controller-manager.flag-authorization-mode: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.flag-bind-address: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.flag-client-ca-file: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.flag-cluster-cidr: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.flag-cluster-signing-cert-file:
    type: text
    from: [controller-manager.manifest, static-pods.manifests]
  controller-manager.flag-kubeconfig: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.flag-leader-elect: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.flag-root-ca-file: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.flag-secure-port: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.flag-service-cluster-ip-range:
    type: text
    from: [controller-manager.manifest, static-pods.manifests]
  controller-manager.image: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.image-minor:
    type: int
    from: [controller-manager.manifest]
    pattern: '^ +image: \S+/kube-controller-manager\S*:v?1\.(?P<value>\d+)\.'
    section: '*/kube-controller-manager.yaml'
  controller-manager.image-version:
    type: text
    from: [controller-manager.manifest]
    pattern: '^ +image: \S+/kube-controller-manager:(?P<value>v\d+\.\d+\.\d+)["\'']?$'
    section: '*/kube-controller-manager.yaml'
  controller-manager.kubeconfig-file:
    type: text
    from: [controller-manager.manifest]
    pattern: ^(?P<value>present|absent) {path.controller-manager-kubeconfig}$
  controller-manager.written: {type: text, from: [controller-manager.manifest], pattern: '^written by (?P<value>the service)$'}
  controller-manager.manifest-file:
    type: text
    from: [controller-manager.manifest]
    pattern: ^(?P<value>present|absent) {path.manifests}/kube-controller-manager\.yaml$
  scheduler.flag-bind-address: {type: text, from: [scheduler.manifest, static-pods.manifests]}
  scheduler.flag-kubeconfig: {type: text, from: [scheduler.manifest, static-pods.manifests]}
  scheduler.flag-leader-elect: {type: text, from: [scheduler.manifest, static-pods.manifests]}
  scheduler.flag-secure-port: {type: text, from: [scheduler.manifest, static-pods.manifests]}
  scheduler.image: {type: text, from: [scheduler.manifest, static-pods.manifests]}
  scheduler.image-minor:
    type: int
    from: [scheduler.manifest]
    pattern: '^ +image: \S+/kube-scheduler\S*:v?1\.(?P<value>\d+)\.'
    section: '*/kube-scheduler.yaml'
  scheduler.image-version:
    type: text
    from: [scheduler.manifest]
    pattern: '^ +image: \S+/kube-scheduler:(?P<value>v\d+\.\d+\.\d+)["\'']?$'
    section: '*/kube-scheduler.yaml'
  scheduler.kubeconfig-file:
    type: text
    from: [scheduler.manifest]
    pattern: ^(?P<value>present|absent) {path.scheduler-kubeconfig}$
  scheduler.written: {type: text, from: [scheduler.manifest], pattern: '^written by (?P<value>the service)$'}
  scheduler.manifest-file:
    type: text
    from: [scheduler.manifest]
    pattern: ^(?P<value>present|absent) {path.manifests}/kube-scheduler\.yaml$

probes:
  controller-manager.manifest:
    component: controller-manager
    writer: root
    title: kube-controller-manager manifest and kubeconfig
    ask: cat {path.manifests}/kube-controller-manager.yaml
    run: !file manifest.sh
    kilobytes: 64
    syntax: yaml

  scheduler.manifest:
    component: scheduler
    suggest: false
    writer: root
    title: kube-scheduler manifest and kubeconfig
    ask: cat {path.manifests}/kube-scheduler.yaml
    run: !file manifest-2.sh
    kilobytes: 64
    syntax: yaml
