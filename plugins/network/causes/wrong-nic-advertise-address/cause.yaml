cause: wrong-nic-advertise-address
component: network
title: kube-apiserver advertises the wrong IP address
sentence: 'kube-apiserver on {node} advertises an address that no interface has, or that etcd and the certificate do not use'
object: {flag: --advertise-address, in: kube-apiserver, actual: '{apiserver.flag-advertise-address}'}
messages:
  - 'dial tcp 10.0.2.15:6443: connect: connection refused'
  - 'couldn''t validate the identity of the API Server'
  - 'dial tcp 10.96.0.1:443: i/o timeout'
why: >-
  Other nodes and kubelet probes cannot connect to the advertised address. After a few minutes the kubelet kills the kube-apiserver pod, even though
  it responds on the correct address.
impact: >-
  Other nodes cannot connect to the API server at its advertised address. Its probes fail, and the kubelet restarts it
  every few minutes.
diagnosis: >-
  The advertise address is not on any interface or differs from the address where etcd listens for peers. In addition,
  the API server certificate is missing a required SAN.
proof:
  all:
    - any:
        - network.advertise-address is missing
        - all:
            - etcd.host-listens-peer not in [0.0.0.0, 127.0.0.1, "[::]", "[::1]"]
            - apiserver.flag-advertise-address differs from etcd.host-listens-peer
    - any:
        - certificate.names-complete[{path.apiserver-cert}] is false
        - certificate.names-complete[served:6443] is false
supports:
  - strong: seen network.text.placeholder-address
  - moderate: seen network.log.join-at-nat
  - hint: seen network.log.nat-interface and seen cni.text.several-nics
  - moderate: seen network.log.nat-interface
  - strong: seen network.log.nat-address-table
  - strong: seen apiserver.log.own-probe-unreachable
  - moderate: seen network.log.join-at-nat and seen network.log.join-failed
  - strong: network.advertise-address is missing
  - hint: seen network.log.no-route within 10 minutes
  - strong: seen certificates.log.nat-name
contradicts:
  - strong: network.advertise-address is here
  - {if: seen kubelet.text.kubelet-api and seen network.log.nat-address-table, weight: 4}
prior: 0.2
explains: [network, kubelet]
decidedBy: [network.addresses]
repair:
  if: {all: ['etcd.host-listens-peer not in [0.0.0.0, 127.0.0.1, "[::]", "[::1]"]', apiserver.flag-secure-port is "6443"]}
  changes:
    - {flag: --advertise-address, in: '{path.manifests}/kube-apiserver.yaml', to: '{etcd.host-listens-peer}'}
    - setting: metadata.annotations.kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint
      in: '{path.manifests}/kube-apiserver.yaml'
      to: '{etcd.host-listens-peer}:6443'
steps:
  - text: Back up kube-apiserver.yaml outside the manifests directory.
    command: cp -a {path.manifests}/kube-apiserver.yaml /root/
  - text: Compare the node's IP addresses, the etcd listen URLs and the certificate SANs.
    command: ip -br address; grep -E 'listen-(peer|client)-urls' {path.manifests}/etcd.yaml; openssl x509 -in {path.apiserver-cert} -noout -text | grep -A1 'Alternative Name'
  - text: >-
      In kube-apiserver.yaml, set the node IP in --advertise-address, the advertise-address.endpoint annotation and the
      "host" field of each probe.
    command: vi {path.manifests}/kube-apiserver.yaml
    risk: Saving the file restarts kube-apiserver
  - text: Verify that the API server responds.
    command: kubectl --kubeconfig {path.admin-kubeconfig} get --raw /readyz
  - text: 'Verify that the endpoints of the "kubernetes" Service list the node IP.'
    command: kubectl --kubeconfig {path.admin-kubeconfig} get endpoints kubernetes
sources: [https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/]

checks:
  certificates.names:
    component: certificates
    title: Server certificate SANs
    showsHealth: true
    outcomes:
      - {if: certificate.names-complete is false, failed: '{subject} has no SAN for {certificate.names-missing}'}
    otherwise: {healthy: 'Server certificate SANs cover all addresses in use'}

facts:
  apiserver.flag-secure-port: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  certificate.names-missing: {type: list, from: [certificates.files, certificates.kubeconfigs, certificates.served]}

signatures:
  network.text.placeholder-address:
    component: network
    title: 'advertiseAddress is still the placeholder from kubeadm config print'
    in: ['*']
    pattern: 'advertiseAddress: *1\.2\.3\.4\b|and IPs \[[^\]]* 1\.2\.3\.4[ \]]|https://1\.2\.3\.4:6443'

  network.log.join-at-nat:
    component: network
    health: degraded
    title: The join address is 10.0.2.15, a NAT address that is the same on every VM
    in: ['*']
    pattern: kubeadm join 10\.0\.2\.15:|https://10\.0\.2\.15:6443/\S*:? [^\n]*(?:refused|timeout|no route|canceled|exceeded)

  network.log.join-failed:
    component: network
    title: The joining node could not validate the API server's identity
    in: ['*']
    pattern: couldn't validate the identity of the API Server|\[discovery\] Failed to (?:request|connect)

  network.log.nat-address-table:
    component: network
    health: degraded
    title: The cluster uses the VirtualBox NAT address
    in: ['*']
    pattern:
      - '^\s*\S+ +(?:Ready|NotReady)\S* .* 10\.0\.2\.15\b'
      - 'advertise-address(?:\.endpoint)?[=:] ?\"?10\.0\.2\.15\b'
      - 'server: https://10\.0\.2\.15:'
      - 'advertiseAddress: *10\.0\.2\.15\b'
      - '(?:INTERNAL-IP|InternalIP:?) +10\.0\.2\.15\b'
      - '^\s*(?:- )?address: \"?10\.0\.2\.15\b'
      - '^(?:default +)?kubernetes +10\.0\.2\.15:6443\b'

  network.log.nat-interface:
    component: network
    health: degraded
    title: An interface has the VirtualBox NAT address
    in: [network.addresses, cni.state]
    pattern: \binet (?:addr:)?10\.0\.2\.15\b
