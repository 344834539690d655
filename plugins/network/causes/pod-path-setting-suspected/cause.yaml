cause: pod-path-setting-suspected
component: connectivity
title: 'A rule or setting on the path may drop pod traffic'
sentence: 'Cluster traffic is probably dropped on {node}'
object: {setting: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}'}
why: >-
  This is on the path of the lost packets, and nothing else there explains the loss. Its effect on them is not proven.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and a rule or setting on their path is a possible but unproven cause.
supports:
  - strong: connectivity.drop-location[suspect] exists and connectivity.drop-evidence[suspect] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Capture on {node} while you repeat the tests, to see the last interface that the packets reach.'
    command: 'tcpdump -c 40 -ni any host {your.pod_ip}'
  - text: 'Compare the rule or setting with a working node, and revert the difference.'
sources: ['https://docs.kernel.org/networking/ip-sysctl.html']
