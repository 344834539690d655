cause: node-ip-changed
component: network
title: Node IP address changed
sentence: Manifests, certificates and kubeconfigs on {node} use an IP address that is no longer on any interface
object:
  - if: network.advertise-address is missing and network.new-address exists
    resource: 'IP {subject}'
    actual: missing
    expected: present
    sentence: The IP address of {node} changed from {subject} to {network.new-address}, but Kubernetes still uses the old one
  - {if: network.advertise-address is missing, resource: 'IP {subject}', actual: missing, expected: present}
  - {resource: IP}
messages:
  - 'node IP: ... not found in the host''s network interfaces'
  - 'bind: cannot assign requested address'
  - 'Unable to connect to the server: dial tcp ...:6443: connect: no route to host'
  - 'The connection to the server ... was refused - did you specify the right host or port?'
why: >-
  etcd cannot bind the old address, and clients cannot connect to it. This happens with DHCP, a new NIC or a cloned
  node.
impact: >-
  etcd and the API server on the node fail to start. With a single control plane node, kubectl and all kubelets lose API
  access.
diagnosis: >-
  The API server advertise address is not on any interface of the node, but is still in the API server certificate SANs.
proof:
  all:
    - network.advertise-address is missing
    - not certificate.names-complete[{path.apiserver-cert}] is false
    - certificate.validity[{path.apiserver-cert}] exists
    - any: ['kubelet.node-ip is missing', true] # part of the same fault
# Not part of the proof: this probe waits for an address that is gone, and may time out.
excludedBy: network.advertise-address is missing and certificate.names-complete[served:6443] is false
supports:
  - hint:
      all: [seen apiserver.log.client-refused, seen apiserver.log.loopback-refused, seen kubelet.log.node-not-found]
  - hint: seen apiserver.log.client-refused and seen kubelet.log.node-not-found
  - strong: seen apiserver.log.own-probe-unreachable
  - moderate: seen network.log.node-ip-missing within 10 minutes
  - strong: network.advertise-address is missing
  - strong: seen network.log.address-missing within 10 minutes
  - moderate: seen etcd.log.address within 10 minutes
  - strong: seen etcd.log.member-elsewhere
  - strong:
      all:
        - every network.listed-address differs from network.listened-address
        - any: [seen network.log.api-address-silent, seen apiserver.log.client-refused, seen kubelet.log.api-refused]
contradicts:
  - strong: seen etcd.log.dqlite-address within 10 minutes
  - strong: seen etcd.log.serving within 10 minutes
  - strong: network.advertise-address is here
  - strong: check etcd.answering is healthy
prior: 0.25
explains: [network, kubelet]
decidedBy: [network.addresses]
steps:
  - text: Compare the node's IP addresses with the one in the manifests and kubeconfigs.
    command: 'ip -br address; grep -rnoE -- ''--(advertise-address|listen-peer-urls|initial-cluster)=[^ ]*'' {path.manifests}; grep -n server: {path.kubernetes}/*.conf'
  - text: >-
      If possible, restore the old IP address (DHCP reservation or static configuration). This is the safest option and
      needs no other changes.
    command: ip address add {subject}/24 dev {your.interface} && systemctl restart {unit.kubelet}
    risk: 'The address is lost on reboot unless you add it to the network configuration. To roll back: ip address del'
  - text: >-
      If the old IP cannot be restored and this is the only control plane node, stop the static pods and back up the Kubernetes configuration and etcd
      data.
    command: mkdir /root/old && mv {path.manifests}/*.yaml /root/old/ && while pidof etcd; do sleep 1; done; cp -a {path.kubernetes} {path.etcd-data} /root/old/
    risk: 'The control plane stops; to roll back: restore the full backup and the old IP address'
  - text: Replace the old IP address in the manifests, and reissue the certificates and kubeconfigs that contain it.
    command: cd {path.kubernetes} && rm -f *.conf pki/apiserver.crt pki/apiserver.key pki/etcd/server.* pki/etcd/peer.* && kubeadm init phase certs all --apiserver-advertise-address {network.new-address} && kubeadm init phase kubeconfig all --apiserver-advertise-address {network.new-address} && sed 's/{subject}/{network.new-address}/g' /root/old/etcd.yaml > /root/etcd.yaml && sed 's/{subject}/{network.new-address}/g' /root/old/kube-apiserver.yaml > /root/kube-apiserver.yaml
    risk: 'This is a long procedure: test it on a clone of the node first. Names added with certSANs must be specified again'
  - text: Start etcd, update its peer URL, then start the rest of the control plane.
    command: mv /root/etcd.yaml {path.manifests}/; sleep 30; e="crictl exec $(crictl ps --name '^etcd$' -q) etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key}"; $e member update $($e member list | cut -d, -f1) --peer-urls=https://{network.new-address}:2380 && mv /root/kube-apiserver.yaml {path.manifests}/ && cp /root/old/kube-controller-manager.yaml /root/old/kube-scheduler.yaml {path.manifests}/ && systemctl restart {unit.kubelet}
    risk: 'Workers still have the old address in kubelet.conf: update it there too'
  - text: >-
      Verify that the API server responds and nodes are Ready; update the address in the kube-proxy, kubeadm-config and
      cluster-info ConfigMaps.
    command: kubectl --kubeconfig {path.admin-kubeconfig} get nodes -o wide
  - text: >-
      On a single k3s or RKE2 server, update node-ip and reset etcd to use the new address instead. For RKE2, replace
      k3s with rke2 in the command.
    command: "systemctl stop {unit.kubelet} && k3s server --cluster-reset; systemctl start {unit.kubelet}"
    risk: Data is preserved; all other servers are removed from etcd.
  - text: Instead of these steps, you can use the guided recovery address-change.
recovery:
  - if: network.address-change exists
    use: address-change
    ask: {id: addresses, value: '{all.network.address-change}'}
  - if: network.advertise-address is missing
    use: address-change
    ask:
      id: addresses
      question: Which address has replaced {subject}? Answer with OLD=NEW, and separate several nodes with commas.
      candidates: ['{list.network.possible-address-change}']
      pattern: '[0-9.]+=[0-9.]+(,[0-9.]+=[0-9.]+)*'
sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/]

facts:
  network.address-change: {type: text, from: [network.addresses], pattern: '^moved (?P<value>\S+) same-subnet$'}
  network.new-address: {type: text, from: [network.addresses], pattern: '^moved \S+=(?P<value>\S+) same-subnet$'}
  network.possible-address-change: {type: text, from: [network.addresses], pattern: '^moved (?P<value>\S+) routed$'}
  # From human-readable `ip address` output; live nodes report network.advertise-address instead.
  network.listed-address:
    type: text
    from: [network.addresses]
    pattern: '^ +inet (?P<value>[\d.]+)/\d+ .*scope global.* (?P<subject>(?:e[nt]|bond|wl)\S+)$'
  network.listened-address:
    type: text
    from: [static-pods.manifests]
    pattern: '--(?:listen-peer-urls=https://|advertise-address=)(?P<value>(?:10|172|192)\.[\d.]+)'

signatures:
  network.log.api-address-silent:
    component: network
    health: healthy
    title: The API server address is unreachable
    in: ['*']
    pattern: 'Unable to connect to the server: dial tcp [\d.]+:6443: (?:i/o timeout|connect: no route to host)'

  etcd.log.member-elsewhere:
    component: etcd
    title: This server is registered in etcd under another address
    in: ['*']
    pattern: 'this server is (?:a )?not a member of the etcd cluster\. Found \[[^\n]*\], expect|[Ff]ailed to find interface with specified node ip'

  apiserver.log.client-refused:
    component: apiserver
    title: 'kubectl fails with "connection refused"'
    in: ['*']
    pattern: The connection to the server \S+ was refused - did you specify the right host or port

  apiserver.log.loopback-refused:
    component: apiserver
    title: API server connection refused on loopback
    in: ['*']
    pattern: 'dial tcp (?:127\.0\.0\.1|\[::1\]):6443: (?:connect|getsockopt): connection refused'

  etcd.log.serving:
    component: etcd
    health: healthy
    title: etcd is serving clients
    pattern: ready to serve client requests|serving client traffic (?:in)?securely|published local member to cluster through raft

  kubelet.log.node-not-found:
    component: kubelet
    health: healthy
    noise: true
    title: >-
      The kubelet logs "node not found" until the node registers; if this persists, look for the cause in other log
      lines
    in: [kubelet.journal*]
    pattern: node \\*"[^"\\]+\\*" not found

  network.log.address-missing:
    component: network
    title: A configured IP address is not assigned to this node
    pattern: 'bind: cannot assign requested address|not found in the host''s network interfaces|requested node address \S+ (?:is )?not|no interface (?:has|with) (?:the )?(?:address|IP)|advertise-address[^\n]*(?:not found|not assigned)'
