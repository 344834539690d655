cause: cni-setting-unusable
component: cni
title: 'CNI configuration has a setting that its plugin cannot apply'
sentence: 'CNI config {cni.winner} on {node} has an unusable setting'
object:
  - {file: '{cni.winner}', actual: '{cni.unusable-setting}'}
  - {file: '{path.cni-config}', actual: '{cni.unusable-setting}'}
why: 'The runtime loads the file, so the node stays Ready. A plugin reads its settings only when a pod is created.'
impact: 'New pods on the node get no working network.'
diagnosis: 'A type, number, address or route in the active CNI configuration is not valid for its plugin.'
proof: cni.unusable-setting exists
explains: [cni]
decidedBy: [cni.config]
steps:
  - text: Fix the CNI configuration file, or restart the network agent to regenerate it.
    command: cat {cni.winner}
sources: ['https://www.cni.dev/plugins/current/main/bridge/', 'https://www.cni.dev/plugins/current/ipam/host-local/']
