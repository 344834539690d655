fixes:
  correct-advertise-address:
    causes: [wrong-nic-advertise-address]
    if:
      all:
        - etcd.host-listens-peer not in [0.0.0.0, 127.0.0.1, "[::]", "[::1]"]
        - apiserver.flag-secure-port is "6443"
    title: 'Set --advertise-address to {etcd.host-listens-peer}, the etcd listen address'
    effect: >-
      The kubelet restarts the API server. With a single control plane node, the API is unavailable during the restart.
    risk: moderate
    downtime: 30
    interrupts: [apiserver]
    snapshotsEtcd: true
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        text: Verify that the address is on this node and in the certificate SANs, then set --advertise-address.
        changes:
          - {setFlag: --advertise-address, to: '{etcd.host-listens-peer}', in: [spec, containers, 0, command]}
          - set: [metadata, annotations, kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint]
            to: '{etcd.host-listens-peer}:6443'
        check: ip -o addr show | grep -q -F ' '{etcd.host-listens-peer}/ && openssl x509 -in {path.apiserver-cert} -noout -text | grep -q -F 'IP Address:'{etcd.host-listens-peer}
    verify: api-answers
