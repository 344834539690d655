cause: cni-etcd-certs-missing
component: cni
title: Network add-on's etcd certificates are missing on the node
sentence: The network add-on on {node} cannot find its etcd certificate
object:
  - {certificate: '{seen.file}'}
  - {certificate: '{seen.other}'}
  - {certificate: etcd}
messages:
  - 'could not initialize etcdv3 client: open ... no such file or directory'
why: >-
  The add-on stores its state in etcd and needs a client certificate. Its configuration references files that exist only
  on control plane nodes, or an empty Secret, so pods on other nodes have no network.
impact: Pods on the affected nodes get no network and are stuck in ContainerCreating.
diagnosis: The logs show that the network add-on failed to open or load its etcd certificate in the last 30 minutes.
proof: seen cni.log.etcd-certificate and seen cni.log.etcd-certificate within 30 minutes
supports:
  - strong: seen cni.log.etcd-certificate
prior: 0.4
explains: [calico-node, cni]
decidedBy: [cni.config, cni.agent-log]
steps:
  - text: Check that the etcd certificate files in the CNI configuration exist on this node.
    command: 'grep -rhoE ''"etcd_[a-z_]*": *"[^"]*"'' {path.cni-config}; ls -l {path.cni-config}/calico-tls /calico-secrets 2>/dev/null'
  - text: 'Add the etcd certificates to the network add-on''s Secret to distribute them to all nodes.'
    command: kubectl -n kube-system get secret calico-etcd-secrets -o yaml | grep -c etcd-cert
    risk: 'These certificates grant access to etcd: issue a separate certificate for the add-on.'
  - text: Preferably, switch the add-on to the Kubernetes API datastore.
sources:
  - https://docs.tigera.io/calico/latest/getting-started/kubernetes/hardway/the-calico-datastore
  - https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/backend/etcdv3/etcdv3.go

signatures:
  cni.log.etcd-certificate:
    component: cni
    title: An etcd client certificate is missing
    in: ['*']
    pattern:
      - '[Cc]ould not initialize etcdv3 client: (?:open (?P<file>\S+?): |asn1|tls: )'
      - 'open (?P<other>/\S*(?:calico|cni|flannel|cilium|etcd-secrets)\S*etcd\S*?): (?:no such file|permission denied)'
      - '(?:[Ff]ailed to create SubnetManager.*etcd|[Uu]nable to (?:setup|configure) (?:kvstore|etcd)).*(?:no such file|permission denied)'
      - 'Error accessing the Calico datastore: open \S+ no such file'
      - '/calico/(?:certs|ssl)/\S+(?:: no such file|[^\n]*No such file)'
      - 'No such file[^\n]*/etc/calico/(?:certs|ssl)/'
