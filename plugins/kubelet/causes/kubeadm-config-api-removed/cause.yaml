cause: kubeadm-config-api-removed
component: kubelet
title: kubeadm config uses an unsupported apiVersion
sentence: The kubeadm configuration on {node} uses {seen.api}, which this kubeadm version does not support
object: {setting: apiVersion, in: kubeadm --config, actual: '{seen.api}'}
messages:
  - 'your configuration file uses an old API spec'
  - 'no kind "InitConfiguration" is registered for version'
  - 'no kind "ClusterConfiguration" is registered for version'
why: >-
  Each kubeadm config API version is supported only by certain releases: v1beta1 through 1.21, v1beta2 through 1.26,
  v1beta3 from 1.22, v1beta4 from 1.31. If the file is too old or too new, kubeadm exits before making changes.
impact: 'kubeadm commands that use the config file, such as init, join or upgrade, fail before making changes.'
diagnosis: >-
  kubeadm reports that the config file uses "an old API spec", or that its "kind" is not registered for the specified
  API version.
supports:
  - strong: seen kubelet.log.kubeadm-old-config
  - strong: seen kubelet.log.kubeadm-unknown-config
prior: 0.2
decidedBy: [kubelet.installed, kubelet.version]
steps:
  - text: Check the kubeadm version.
    command: kubeadm version -o short
  - text: >-
      Migrate the config file using the kubeadm version named in the error: versions 1.22 to 1.26 convert v1beta2 to v1beta3; 1.31 and later convert
      v1beta3 to v1beta4.
    command: kubeadm config migrate --old-config old.yaml --new-config new.yaml
  - text: Or print the default kubeadm config and copy your settings into it.
    command: kubeadm config print init-defaults
sources:
  - https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/
  - https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta3/
  - https://github.com/kubernetes/kubernetes/pull/114540

signatures:
  kubelet.log.kubeadm-old-config:
    component: kubelet
    title: kubeadm rejects an old config apiVersion
    in: ['*']
    pattern: 'your configuration file (?:uses|seems? to use) an old API spec(?:: \\*"(?P<api>kubeadm\.k8s\.io/\w+)\\*")?(?: \([^)]*\))?\. Please use kubeadm (?P<older>v?[\d.]+)'

  kubelet.log.kubeadm-unknown-config:
    component: kubelet
    title: kubeadm does not recognize the config apiVersion
    in: ['*']
    pattern: no kind \\*"(?:Init|Cluster|Join|Reset|Upgrade)Configuration\\*" is registered for version \\*"(?P<api>kubeadm\.k8s\.io/\w+)\\*"
