cause: cni-version-unsupported-by-plugin
component: cni
title: CNI plugin does not support the configured cniVersion
sentence: The configuration on {node} requires CNI {cni.version}, which one of its plugins does not support
object: {setting: cniVersion, in: '{cni.winner}', actual: '{cni.version}'}
messages:
  - 'incompatible CNI versions; config is ..., plugin supports'
  - 'plugin ... does not support config version'
  - 'unsupported CNI result version'
why: >-
  Each CNI plugin lists the spec versions it supports and rejects all others. With cniVersion 1.1.0 or later, containerd
  2.x also calls the plugin's STATUS command, so the whole node becomes NotReady.
impact: >-
  New pods are stuck in ContainerCreating. With containerd 2.x and cniVersion 1.1.0 or later, the node also becomes
  NotReady.
diagnosis: Recent logs show a plugin rejecting the cniVersion set in the active CNI configuration.
proof:
  all:
    - given cni.version matches "^[0-9]"
    - seen cni.log.version-refused within 10 minutes
    - any:
        - cni.refused-version same as cni.version
        - cni.refused-version does not exist and seen cni.log.version-refused within 2 minutes
supports:
  - strong: seen cni.log.version-refused
contradicts:
  - strong: seen cni.log.no-version
prior: 0.3
decidedBy: [cni.config, kubelet.journal]
repair: {if: cni.agent does not exist, setting: cniVersion, in: '{cni.winner}', to: '{cni.newest-supported}'}
steps:
  - text: Check which CNI versions each plugin supports.
    command: for p in {path.cni-programs}/*; do echo "$p"; CNI_COMMAND=VERSION "$p" </dev/null; done; grep -h cniVersion {path.cni-config}/*
  - text: >-
      Upgrade the CNI plugins or lower cniVersion. Set cniVersion in the network add-on's ConfigMap, because the agent overwrites the file on the
      node.
    command: apt-get install --only-upgrade kubernetes-cni containernetworking-plugins || dnf upgrade containernetworking-plugins
    risk: Requires restarting the agent pods
sources:
  - https://github.com/containernetworking/cni/blob/main/SPEC.md#version-considerations
  - https://www.cni.dev/docs/spec-upgrades/

facts:
  cni.newest-supported:
    type: text
    from: [kubelet.journal*, runtime.journal]
    pattern: plugin supports \[[^\]\n]*?\\*"(?P<value>\d[\d.]+)\\*"\]
