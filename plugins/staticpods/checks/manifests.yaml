checks:
  static-pods.foreign-files:
    component: static-pods
    title: Stray manifest files
    outcomes:
      - if: static-pods.files matches "(?:\.(?:bak|old|orig|save|backup|rpmsave|dpkg-\w+)|~)$"
        degraded: One of the manifests ({static-pods.files}) is a backup file, and the kubelet loads it too
      - {if: static-pods.files exists, healthy: 'No backup files in the manifests directory'}
    otherwise: {unknown: 'The manifests directory was not read'}

  static-pods.host-network:
    component: static-pods
    title: Control plane hostNetwork
    outcomes:
      - if:
          any:
            - static-pods.host-network[etcd] is false
            - static-pods.host-network[kube-apiserver] is false
            - static-pods.host-network[kube-controller-manager] is false
            - static-pods.host-network[kube-scheduler] is false
        failed: >-
          {subject} does not use hostNetwork, so it waits for the pod network, which cannot start without this component
      - if: static-pods.host-network[kube-apiserver] is true
        healthy: 'Control plane pods have hostNetwork: true and need no pod network'
    otherwise: {unknown: 'Manifests were not collected'}

  static-pods.priority:
    component: static-pods
    title: Control plane pod priority
    outcomes:
      - if: {all: [static-pods.apiserver-version exists, 'static-pods.priority[*kube-apiserver.yaml] does not exist']}
        degraded: 'kube-apiserver has no PriorityClass: a graceful node shutdown may stop it together with regular pods'
      - {if: static-pods.priority matches ^system-, healthy: 'Control plane pods have a system PriorityClass'}
    otherwise: {unknown: 'No kubeadm manifests found'}

  static-pods.valid:
    component: static-pods
    title: Manifest syntax
    showsHealth: true
    outcomes:
      - {if: static-pods.invalid exists, failed: 'A manifest cannot be parsed: {static-pods.invalid}'}
      - {if: static-pods.duplicate exists, degraded: 'Multiple files define the same pod: {static-pods.duplicate}'}
      - {if: static-pods.manifest exists, healthy: 'All manifests parse successfully'}
    otherwise: {unknown: 'No manifests found'}

  static-pods.versions:
    component: static-pods
    title: Kubernetes versions in manifests
    outcomes:
      - if:
          all:
            - host.file.changed[*/kubeadm-upgraded-manifests*] exists
            - &mixed
              any:
                - static-pods.controller-manager-version differs from static-pods.apiserver-version
                - static-pods.scheduler-version differs from static-pods.apiserver-version
        failed: 'The manifests specify different Kubernetes versions: an upgrade is incomplete'
      - if: *mixed
        degraded: 'The manifests specify different Kubernetes versions: an upgrade is incomplete'
      - {if: static-pods.apiserver-version exists, healthy: 'All manifests use {static-pods.apiserver-version}'}
    otherwise: {unknown: 'No kubeadm manifests found'}

facts:
  static-pods.apiserver-version:
    type: text
    from: [static-pods.manifests]
    pattern: '^ +(?:- )?image: \S+/kube-apiserver:(?P<value>v\d\S*)$'
    section: '*/kube-apiserver.yaml'
  static-pods.controller-manager-version:
    type: text
    from: [static-pods.manifests]
    pattern: '^ +(?:- )?image: \S+/kube-controller-manager:(?P<value>v\d\S*)$'
    section: '*/kube-controller-manager.yaml'
  static-pods.duplicate: {type: list, from: [static-pods.manifests]}
  static-pods.files: {type: list, from: [static-pods.manifests]}
  static-pods.has-manifest: {type: bool, from: [static-pods.manifests]}
  static-pods.host-network: {type: bool, from: [static-pods.manifests]}
  static-pods.image: {type: text, from: [static-pods.manifests]}
  static-pods.invalid: {type: text, from: [static-pods.manifests]}
  static-pods.manifest: {type: text, from: [static-pods.manifests]}
  static-pods.priority:
    type: text
    from: [static-pods.manifests]
    pattern: '^  priorityClassName: (?P<value>\S+)'
    section: '*/manifests/*.yaml'
  static-pods.scheduler-version:
    type: text
    from: [static-pods.manifests]
    pattern: '^ +(?:- )?image: \S+/kube-scheduler:(?P<value>v\d\S*)$'
    section: '*/kube-scheduler.yaml'

probes:
  static-pods.manifests:
    component: static-pods
    writer: root
    title: Static pod manifests
    ask: cat {path.manifests}/*.yaml
    run: !file manifests.sh
    paths: ['*{path.manifests}/*.yaml', '*{path.manifests}/*.yml']
    syntax: yaml
    privilege: root
    recognize: '^(apiVersion: v1|kind: Pod|  hostNetwork: true| +- --(listen-peer-urls|advertise-address)=\S+|  name: (etcd|kube-(apiserver|scheduler|controller-manager)))\s*$'
