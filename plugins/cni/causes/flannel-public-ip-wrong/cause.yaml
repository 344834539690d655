cause: flannel-public-ip-wrong
component: cni
title: 'Flannel public-ip-overwrite is not an address of the node'
sentence: 'Flannel public-ip-overwrite sends traffic for {subject} to {cni.flannel-public-ip}, which is not an address of that node'
object: {apiField: metadata.annotations.flannel.alpha.coreos.com/public-ip-overwrite, in: 'Node {subject}', actual: '{cni.flannel-public-ip}'}
why: 'Other nodes use this address as the tunnel endpoint. It works only if NAT forwards the tunnel port to the node.'
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost between nodes, and the Flannel public IP is not the node's address.
scope: cluster
# No proof: behind NAT the address is right, and a firewall may drop the packets.
supports:
  - strong: cni.flannel-public-ip exists and connectivity.drop[in-transit] exists
prior: 0.4
explains: [cni, connectivity]
decidedBy: [cni.flannel-leases]
steps:
  - text: 'Correct or remove the annotation, then delete the Flannel pod on that node.'
    command: 'kubectl annotate node {subject} flannel.alpha.coreos.com/public-ip-overwrite-'
    risk: 'Flannel restarts; running pods keep their IP addresses.'
sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']
