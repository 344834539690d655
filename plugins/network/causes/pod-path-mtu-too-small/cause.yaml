cause: pod-path-mtu-too-small
component: connectivity
title: 'The path MTU between pods is lower than the pod MTU'
sentence: 'Full-size packets are lost in the network between nodes'
object:
  - if: connectivity.path-mtu exists and connectivity.lost-size exists and connectivity.fitting-mtu exists
    setting: pod MTU
    actual: '{connectivity.lost-size}'
    expected: '{connectivity.fitting-mtu}'
    component: cni
  - {resource: 'MTU {connectivity.drop-location}', actual: '{connectivity.drop-evidence}'}
why: >-
  Small packets pass, but full-size packets are lost. Connections open and then hang on large responses.
impact: Large transfers between pods hang.
diagnosis: Small test packets arrive, but full-size ones do not.
supports:
  - strong: connectivity.path-mtu exists and connectivity.lost-size exists
  - strong:
      all:
        - connectivity.drop-evidence[mtu] exists
        - connectivity.drop-location[mtu] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Measure the path MTU to the other node.'
    command: 'tracepath -n {your.other_node}'
  - text: 'Raise the MTU of that path, or lower the CNI MTU and recreate the pods. VXLAN needs 50 bytes over IPv4.'
sources: ['https://docs.tigera.io/calico/latest/networking/configuring/mtu']

facts:
  connectivity.lost-size: {type: int, from: [connectivity.results], pattern: '^drop mtu [^|\n]+\| pod mtu (?P<value>\d+) \|'}
  connectivity.path-mtu: {type: int, from: [connectivity.tests], pattern: '^path-mtu [\da-f.:]+,(?P<subject>[\da-f.:]+) (?P<value>\d{4})$'}
