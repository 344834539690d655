cause: ipvs-service-uses-node-address
component: network
title: 'IPVS: a Service external IP is the address of a node'
sentence: 'A Service uses {kube-proxy.ipvs-address}, the address of {other.node}, so kube-ipvs0 on {node} captures all traffic to that node'
object:
  - {if: kube-proxy.ipvs-address same as network.primary-address of another node, apiObject: Service, actual: '{kube-proxy.ipvs-address}'}
  - {apiObject: Service}
why: 'In IPVS mode, every node assigns all external and load balancer IPs to kube-ipvs0 and treats them as local.'
impact: Other nodes cannot reach the node whose address the Service uses.
diagnosis: An address on kube-ipvs0 is the primary address of another node.
proof: &captured kube-proxy.ipvs-address same as network.primary-address of another node
prior: 0.3
decidedBy: [network.addresses]
steps:
  - text: 'Remove the address from externalIPs or the load balancer pool, then from kube-ipvs0.'
    command: 'ip address del {kube-proxy.ipvs-address}/32 dev kube-ipvs0'
    risk: 'The Service is no longer reachable at this address.'
sources: ['https://github.com/kubernetes/kubernetes/issues/75290']

checks:
  network.ipvs-addresses:
    component: network
    title: 'Addresses on kube-ipvs0'
    outcomes:
      - if: *captured
        failed: 'A Service uses {kube-proxy.ipvs-address}, the address of {other.node}, so kube-ipvs0 on {node} captures all traffic to that node'
      - {if: kube-proxy.ipvs-address exists, healthy: 'kube-ipvs0 has no address of another diagnosed node'}
    otherwise: {unknown: IPVS is not used}

facts:
  kube-proxy.ipvs-address: {type: text, from: [network.addresses], pattern: '^\d+: kube-ipvs0 +inet (?P<subject>(?P<value>[\d.]+))/'}
  # Not /32 or secondary: a load balancer assigns Service IPs that way.
  network.primary-address:
    type: text
    from: [network.addresses]
    pattern: '^\d+: (?:e|bond|team|vlan)\S* +inet (?P<subject>(?P<value>[\d.]+))/[12]?\d .*scope global [^s]'
