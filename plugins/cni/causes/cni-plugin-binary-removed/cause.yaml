cause: cni-plugin-binary-removed
component: cni
title: CNI plugin binary is missing
sentence: '{node} is missing CNI binaries referenced in its configuration: {cni.missing-programs}'
object:
  - {program: '{cni.missing-programs}', actual: missing, expected: present}
  - {program: '{seen.plugin}', actual: missing, expected: present}
  - {file: '{path.cni-programs}'}
messages:
  - 'failed to find plugin ... in path [{path.cni-programs}]'
  - 'Failed to create pod sandbox: ... failed to setup network for sandbox'
why: The node stays Ready, but pods that use the pod network fail to start because the runtime cannot find the binary.
impact: The node stays Ready, but new pods that use the pod network are stuck in ContainerCreating.
diagnosis: At least one plugin referenced in the CNI configuration is missing from the CNI binary directories.
proof: cni.missing-program-count at least 1
excludedBy:
  any:
    - distribution.service exists and check kubelet.healthz is failed
    - cni.main-missing is false
    - all:
        - cni.network in [calico, flannel, cilium, weave, antrea]
        - cni.config-count at least 2
        - cni.agent-network does not exist
supports:
  - moderate: seen cni.log.plugin-missing
  - moderate: seen cni.log.main-plugin-missing
  - moderate: seen cni.log.plugin-missing-anywhere or seen cni.log.plugin-not-run
contradicts:
  - strong:
      any:
        - seen cni.log.loopback-not-in-foreign-dir and seen cni.text.loopback-listed
        - seen cni.log.bridge-not-in-foreign-dir and seen cni.text.bridge-listed
  - moderate: cni.missing-program-count is 0
  - moderate: seen cni.log.network-program-not-in-foreign-dir or seen cni.log.standard-plugin-missing
prior: 0.2
decidedBy: [cni.binaries]
steps:
  - text: List the installed CNI binaries.
    command: ls {path.cni-programs} /usr/lib/cni
  - text: >-
      Install the containernetworking-plugins (kubernetes-cni) package, or restart the network agent so its init
      container reinstalls its binaries.
    command: apt-get install containernetworking-plugins || apt-get install kubernetes-cni || dnf install containernetworking-plugins
    risk: 'CNI binaries are installed; nothing else changes.'
sources:
  - https://github.com/containernetworking/cni/blob/main/SPEC.md
  - https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/

signatures:
  cni.log.main-plugin-missing:
    component: runtime
    title: Network add-on's CNI binary is missing from /opt/cni/bin
    pattern:
      - '[Ff]ailed to find plugin \\*["\''](?P<plugin>calico|calico-ipam|flannel|cilium-cni|weave-net|weave-ipam|antrea|kube-ovn|aws-cni|multus|multus-shim|azure-vnet|canal|istio-cni|whereabouts)\\*["\''] in path \[[^\]]*/opt/cni/bin'
      - 'type=\\*"bridge\\*" (?:name=\S+ )?failed \(add\): failed to find plugin \\*"bridge'

  cni.log.plugin-missing-anywhere:
    component: runtime
    title: CNI plugin not found
    pattern: '[Ff]ailed to find plugin \\*["\''](?P<plugin>[^"\''\\]+)\\*["\''] in path \[(?P<path>[^\]]*)\]'

  cni.log.plugin-not-run:
    component: runtime
    title: Cannot execute a CNI plugin
    pattern: '(?:fork/exec|exec|stat|lstat) (?P<path>/\S*/(?:cni/bin|lib/cni|libexec/cni)/[\w.-]+)\\*"?: (?:no such file or directory|permission denied|text file busy)'
