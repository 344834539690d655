cause: pod-path-link-down
component: connectivity
title: 'An interface that carries pod traffic is down'
sentence: 'The interface {connectivity.drop-location} on {node} is down'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', expected: up, component: network}
why: >-
  An interface that is administratively down passes no packets, and the kernel removes its routes.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and an interface on their path is down.
proof: connectivity.drop-location[link-down] exists and connectivity.drop-evidence[link-down] exists
# The agent tries to set the tunnel up and cannot, so its error is the cause.
excludedBy: connectivity.drop-location[link-down] contains vxlan and seen calico.log.tunnel-stays-down within 1 minutes
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Set the interface up and restore its routes. Exclude CNI interfaces from the network manager.'
  - text: 'Restart the CNI agent pod on {node}, so that it recreates its routes and tunnel entries.'
    command: kubectl delete pod -A --field-selector spec.nodeName={node} -l 'k8s-app in (calico-node,canal,cilium,flannel,kube-router)'
    risk: 'Pod traffic on the node can be interrupted briefly.'
sources: ['https://man7.org/linux/man-pages/man8/ip-link.8.html']

signatures:
  calico.log.tunnel-stays-down:
    component: cni
    health: degraded
    title: Felix cannot set its tunnel interface up
    in: [calico.node-log]
    pattern: Failed to set tunnel device up
