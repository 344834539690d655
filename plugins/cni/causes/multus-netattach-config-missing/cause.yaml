cause: multus-netattach-config-missing
component: cni
title: Multus NetworkAttachmentDefinition config is missing
sentence: Multus on {node} cannot find the configuration for a network in a pod annotation
object:
  - {apiObject: 'NetworkAttachmentDefinition {seen.name}', actual: missing, expected: present}
  - {apiField: spec.config, in: NetworkAttachmentDefinition, actual: missing, expected: present}
messages:
  - 'err in getCNIConfigFromFile: No networks found in /etc/cni/multus/net.d'
  - 'cannot find a network-attachment-definition'
why: >-
  A NetworkAttachmentDefinition without spec.config refers to a file of the same name in /etc/cni/multus/net.d on every node. If the file is missing,
  only pods that request this network in an annotation fail to start.
impact: Pods that request the network in their annotation are stuck in ContainerCreating. Other pods start normally.
diagnosis: Multus reports that it cannot find the NetworkAttachmentDefinition or its config file.
excludedBy:
  all:
    - cni.program-count exists
    - not seen cni.multus.no-file within 20 minutes
    - not seen cni.multus.no-definition within 20 minutes
supports:
  - strong: seen cni.multus.no-file
  - strong: seen cni.multus.no-definition
  - moderate: seen cni.multus.delegate
prior: 0.3
decidedBy: [cni.config, kubelet.journal]
steps:
  - text: List the NetworkAttachmentDefinitions and config files.
    command: kubectl get net-attach-def -A -o yaml; ls -la /etc/cni/multus/net.d {path.cni-config}
  - text: >-
      Set spec.config in the NetworkAttachmentDefinition (in the pod's namespace), or add the config file to the node.
    risk: Affects only pods that request this network in an annotation
sources:
  - https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/docs/how-to-use.md
  - https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/docs/configuration.md

signatures:
  cni.multus.delegate:
    component: runtime
    title: Multus cannot load a network attachment
    pattern: '(?:GetNetworkDelegates|GetPodNetwork|[Tt]ryLoadPodDelegates|getKubernetesDelegate|cniConfigFromNetworkResource|GetCNIConfig)\b.{0,40}(?:failed|err)|failed getting the delegate|Multus: .{0,120}error (?:loading|getting|in getting)'

  cni.multus.no-definition:
    component: runtime
    title: NetworkAttachmentDefinition not found
    pattern:
      - 'cannot find (?:a |get )?network-attachment-definition'
      - 'network-?attachment-?definitions?\.k8s\.cni\.cncf\.io \\*"(?P<name>[^"\\]+)\\*" not found'
      - '\bNoNetworkFound\b'
      - 'no matches for kind \\*"NetworkAttachmentDefinition'
      - '[Cc]ould not find the requested resource.{0,60}network-attachment-definitions'
      - 'failed to get (?:clusterNetwork|defaultNetworks?)\b[^\n]*(?:in namespace|GetDefaultNetworks)'
      - '[Gg]etDefaultNetDelegateCRD: failed to get network resource'
