cause: traffic-control-drops-pod-traffic
component: connectivity
title: 'Traffic control (tc) drops pod traffic'
sentence: 'A tc qdisc or filter on {connectivity.drop-location} on {node} drops cluster traffic'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: network}
why: >-
  Its counter of dropped, queued or redirected packets grew with the test packets.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and a tc counter of dropped, queued, or redirected packets grows.
proof: connectivity.drop-location[traffic-control] exists and connectivity.drop-evidence[traffic-control] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Delete the qdisc or filter with tc, or raise its limit. Check for bandwidth annotations and unfinished chaos experiments.'
sources: ['https://man7.org/linux/man-pages/man8/tc.8.html']
