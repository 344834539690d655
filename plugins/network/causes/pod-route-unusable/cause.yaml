cause: pod-route-unusable
component: connectivity
title: 'A route for pod traffic is missing or wrong'
sentence: '{node} has no usable route for pod traffic'
object: {route: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: network}
why: >-
  Test packets between two pods are lost, and the route lookup on this node fails or selects an interface that does not
  lead to the pod.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and the node's route lookup fails or selects the wrong interface.
proof: connectivity.drop[no-route] exists and connectivity.drop-evidence[no-route] exists
# The CNI agent maintains this state. Calico settings that remove the routes have causes of their own.
excludedBy:
  any:
    - check cni.agent is failed or check calico.running is failed or check calico.felix is failed
    - calico.orphan-block exists on any node
    - all:
        - calico.remote-routes is 0
        - any:
            - calico.no-peers exists on any node and not calico.encapsulation matches ^vxlan on any node
            - calico.setting[vxlanEnabled] is false on any node and calico.encapsulation matches ^vxlan on any node
            - calico.encapsulation matches ^ipip on any node and not calico.process[bird] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Look for an interface that is down, and for routes or rules that override those of the CNI plugin.'
    command: 'ip -br link; ip rule; ip route show table all'
  - text: 'Restart the CNI agent pod on {node}, so that it recreates its routes and tunnel entries.'
    command: kubectl delete pod -A --field-selector spec.nodeName={node} -l 'k8s-app in (calico-node,canal,cilium,flannel,kube-router)'
    risk: 'Pod traffic on the node can be interrupted briefly.'
sources: ['https://man7.org/linux/man-pages/man8/ip-route.8.html']
