cause: cni-config-invalid
component: cni
title: Invalid CNI configuration
sentence: '{cni.winner} on {node} is invalid'
object:
  - {file: '{cni.winner}', actual: '{cni.error}', expected: valid}
  - {file: '{path.cni-config}', actual: invalid, expected: valid}
messages:
  - 'failed to load CNI config list file ... error parsing configuration list'
  - 'Error loading CNI config'
  - 'invalid cni config: failed to load cni config'
  - 'NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
why: >-
  The runtime loads the first CNI config file in alphabetical order and does not try the others if parsing fails. The node condition looks the same as
  for a missing file.
impact: The node is NotReady, and only hostNetwork pods start.
diagnosis: The first CNI configuration file in alphabetical order fails parsing or validation.
proof: cni.valid is false and cni.error exists
excludedBy: cni.valid is true
supports:
  - strong: seen cni.log.parse or seen cni.log.config-refused
  - strong: runtime.last-cni-load matches "error parsing configuration"
prior: 0.2
decidedBy: [cni.config, runtime.cri-info]
steps:
  - text: Back up the CNI configuration to a different directory.
    command: cp -a {path.cni-config} /root/net.d.before
  - text: Fix the CNI configuration file, or restart the network agent to regenerate it.
    command: python3 -m json.tool {cni.winner}
    risk: Takes effect when the component reloads its configuration.
sources:
  - https://github.com/containernetworking/cni/blob/main/SPEC.md
  - https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/

signatures:
  cni.log.config-refused:
    component: runtime
    title: CNI configuration was rejected
    in: [kubelet.journal*, runtime.journal, runtime.cri-info, cni.agent-log, workloads.events]
    pattern:
      - '[Ee]rror (?:loading|parsing) CNI config(?:uration)?(?: list)?(?: file)?'
      - 'error parsing configuration(?: list)?: '
      - '(?:CNI|cni) config\S*(?: list)? \S+ has no (?:networks|plugins)'
      - 'no plugins in list'
      - '[Ff]ailed to load CNI config(?: list)?(?: file)? (?P<file>/[^:\s]+)'
      - 'invalid character .{0,40}(?:conflist|net\.d)'
      - 'missing network name'
      - '[Ff]ailed to unmarshal (?:CNI|cni) conf'

  cni.log.parse:
    component: cni
    title: Cannot parse the CNI configuration
    in: [kubelet.journal*, runtime.journal]
    pattern: 'error parsing (?:CNI )?configuration(?: list)?: (?P<why>[^":]+)|[Ff]ailed to load CNI config (?:list )?file (?P<file>[^:\s]+)'
