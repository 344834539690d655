cause: kube-proxy-jump-missing
component: kube-proxy
title: 'The jump from PREROUTING to KUBE-SERVICES is missing'
sentence: 'Service rules on {node} are not applied to pods: the jump from nat PREROUTING to KUBE-SERVICES is missing'
object: {rule: '-A PREROUTING -j KUBE-SERVICES', in: nat PREROUTING, actual: missing, expected: present}
why: 'Packets from pods reach the Service rules only through this jump. kube-proxy restores it at its next full sync.'
impact: Connections to the affected Services fail.
diagnosis: Service tests fail, and KUBE-SERVICES has rules that PREROUTING does not lead to.
proof:
  all:
    - connectivity.failed[*-service] exists
    - given not kube-proxy.mode in [ipvs, nftables]
    - kube-proxy.cluster-ips[iptables*] above 0 and kube-proxy.service-hook does not exist
explains: [kube-proxy, connectivity.api, connectivity.dns]
decidedBy: [firewall.rules]
steps:
  - text: 'Restart the kube-proxy pod on {node}, and correct the script or tool that removed the rule.'
    command: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}'
    risk: 'Service rules are not updated for a few seconds.'
sources: ['https://kubernetes.io/docs/reference/networking/virtual-ips/']
