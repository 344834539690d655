cause: pod-mac-duplicated
component: connectivity
title: 'Two pods on a bridge have the same MAC address'
sentence: 'Several pods on the bridge {connectivity.drop-location} of {node} have the same MAC address'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: cni}
why: 'The bridge delivers frames only to the pod that used the address last, so both lose packets.'
impact: The affected pod loses some or all network connectivity.
diagnosis: Test packets are lost, and the tested pods on one bridge have one MAC address.
proof: connectivity.drop-location[pod-mac-shared] exists and connectivity.drop-evidence[pod-mac-shared] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the static MAC address from the pod annotations or the CNI configuration, then recreate the pods.'
sources: ['https://www.cni.dev/plugins/current/main/bridge/']
