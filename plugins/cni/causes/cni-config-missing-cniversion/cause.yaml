cause: cni-config-missing-cniversion
component: cni
title: CNI configuration is missing cniVersion
sentence: '{cni.winner} on {node} has no cniVersion: the plugin rejects an empty version'
object: {setting: cniVersion, in: '{cni.winner}', actual: missing}
messages:
  - 'plugin flannel does not support config version ""'
  - 'no valid networks found in {path.cni-config}'
  - 'invalid version "": the version is empty'
why: >-
  Since version 1.16, the kubelet (and CRI-O) checks cniVersion in the CNI configuration against the versions the
  plugins support. An empty version is not supported, so the node has no pod network.
impact: The node has no pod network and may be NotReady; only hostNetwork pods start.
diagnosis: >-
  The active CNI configuration has no cniVersion, and a version or validation error was logged in the last 10 minutes.
proof:
  all:
    - cni.version is none
    - any: [seen cni.log.no-version within 10 minutes, seen cni.log.config-not-validated within 10 minutes]
excludedBy: cni.version matches "^[0-9]"
supports:
  - moderate: seen cni.log.no-valid-network and seen kubelet.log.network-not-ready
  - strong: seen cni.log.no-version
  - moderate: seen cni.log.config-not-validated and seen cni.log.no-valid-network
  - hint: seen cni.log.config-not-validated
  - strong:
      all:
        - cni.version is none
        - any: [seen cni.log.config-not-validated, seen cni.log.no-valid-network, runtime.network-ready is false]
  - moderate: cni.version is none
prior: 0.2
decidedBy: [cni.config]
repair: {if: cni.agent does not exist, setting: cniVersion, in: '{cni.winner}', to: 0.3.1}
steps:
  - text: Find the CNI configuration files without cniVersion.
    command: grep -L cniVersion {path.cni-config}/*
  - text: 'Add "cniVersion": "0.3.1" to the source ConfigMap (for example, kube-flannel-cfg) and recreate the agent pods.'
    command: kubectl -n kube-flannel edit configmap kube-flannel-cfg
    risk: The pod network configuration is rewritten on every node
sources:
  - https://github.com/flannel-io/flannel/issues/1178
  - https://github.com/kubernetes/kubernetes/issues/82997
  - https://github.com/containernetworking/cni/blob/main/SPEC.md
