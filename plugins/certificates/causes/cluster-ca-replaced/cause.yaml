cause: cluster-ca-replaced
component: certificates
title: Cluster CA was replaced
sentence: ca.crt on {node} does not match the CA in the kubeconfigs and did not sign their client certificates
object: {certificate: '{path.ca-cert}'}
messages:
  - 'x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error"'
  - 'Unable to connect to the server: ... x509: certificate signed by unknown authority'
  - 'remote error: tls: bad certificate'
why: >-
  After a CA change, servers and clients no longer trust each other. Anything still using the old CA fails with
  "certificate signed by unknown authority".
impact: >-
  kubectl, kubelets, and control plane components fail with "certificate signed by unknown authority" or Unauthorized.
diagnosis: >-
  ca.crt differs from the CA in all cluster kubeconfigs, and a client certificate is signed by a different CA.
  Alternatively, neither apiserver.crt nor apiserver-kubelet-client.crt is signed by ca.crt.
proof:
  any:
    - all:
        - every certificates.kubeconfig-ca[{path.kubernetes}/*] is differs
        - any:
            - fact: certificate.signer
              subject: '{path.kubernetes}/*(client)'
              is: foreign
            - certificate.signer[*kubelet-client-current.pem] is foreign
    - all:
        - certificate.signer[{path.apiserver-cert}] is foreign
        - certificate.signer[{path.apiserver-kubelet-client-cert}] is foreign
supports:
  - strong: certificates.kubeconfig-ca[{path.kubernetes}/*] is differs
  - moderate: certificate.signer[{path.apiserver-cert}] is foreign
  - hint: seen certificates.log.unknown-authority 3 times
  - hint: seen certificates.log.unknown-authority 3 times within 1 minutes
  - hint: seen certificates.log.unknown-authority-node
  - hint: seen certificates.log.unknown-authority-node within 1 minutes
  - hint: seen certificates.log.unknown-authority-control-plane
  - hint: seen certificates.log.unknown-authority-control-plane within 1 minutes
  - hint:
      all:
        - seen certificates.client.unknown-authority
        - any: [seen certificates.log.unknown-authority-node, seen certificates.log.unknown-authority-control-plane]
contradicts:
  - strong:
      all:
        - every certificates.kubeconfig-ca[{path.kubernetes}/*] is same
        - certificate.signer[{path.apiserver-cert}] is ok
  - moderate: seen certificates.log.etcd-unknown-authority
prior: 0.2
explains: [apiserver]
decidedBy: [certificates.kubeconfigs, certificates.files]
steps:
  - text: Compare the CA trusted by the kubelets and kubeconfigs with ca.crt on disk.
    command: 'openssl x509 -in {path.ca-cert} -noout -fingerprint -dates; for f in {path.kubernetes}/*.conf; do echo $f; sed -n ''s/ *certificate-authority-data: //p'' $f | base64 -d | openssl x509 -noout -fingerprint -dates; done'
  - text: Back up {path.kubernetes}.
    command: cp -a {path.kubernetes} /root/kubernetes.bak-$(date +%Y%m%d%H%M%S)
  - text: >-
      Look for the old CA (ca.crt and ca.key) in a backup or on another control plane node. If you find it, restore both
      files; no other changes are needed.
    command: scp root@{your.other_control_plane}:{path.ca-cert} root@{your.other_control_plane}:{path.ca-key} {path.pki}/
    risk: The fingerprint of the restored CA must match the CA in the kubeconfigs. To roll back, restore the backup
  - text: >-
      Only if the old CA is lost: reissue all certificates and kubeconfigs on this node using the current CA. Move the existing files aside first;
      kubeadm does not overwrite them.
    command: mkdir -p /root/old && mv {path.kubernetes}/*.conf {path.pki}/apiserver.* {path.pki}/apiserver-kubelet-client.* /root/old/ && kubeadm init phase certs apiserver --config kubeadm.yaml && kubeadm init phase certs apiserver-kubelet-client --config kubeadm.yaml && kubeadm init phase kubeconfig all --config kubeadm.yaml
    risk: >-
      Every client needs a new kubeconfig, and all service account tokens must be renewed. To roll back, restore the
      backup
  - text: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && while pidof kube-apiserver; do sleep 1; done; mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
  - text: >-
      Restart the kube-controller-manager static pod: move its manifest out of the directory, wait for the process to
      exit, then move it back.
    command: mv {path.manifests}/kube-controller-manager.yaml /root/ && while pidof kube-controller-manager; do sleep 1; done; mv /root/kube-controller-manager.yaml {path.manifests}/
    risk: Workloads keep running
  - text: >-
      Restart the kube-scheduler static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    command: mv {path.manifests}/kube-scheduler.yaml /root/ && while pidof kube-scheduler; do sleep 1; done; mv /root/kube-scheduler.yaml {path.manifests}/
    risk: Workloads keep running
  - text: Restart the kubelet, then rejoin all other nodes with a new token.
    command: systemctl restart {unit.kubelet} && kubeadm token create --print-join-command
    risk: Pods on the other nodes restart
  - text: Verify that the API server responds and the nodes are Ready.
    command: kubectl --kubeconfig {path.admin-kubeconfig} get nodes
sources: [https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/]
