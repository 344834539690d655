cause: kubelet-client-cert-expired
component: kubelet
title: kubelet client certificate has expired
sentence: The kubelet on {node} has an expired client certificate and cannot request a new one
object: {certificate: '{path.kubelet-client-cert}', actual: expired, expected: valid}
messages:
  - 'part of the existing bootstrap client certificate is expired'
  - 'unable to load bootstrap kubeconfig: stat {path.kubernetes}/bootstrap-kubelet.conf: no such file or directory'
  - 'x509: certificate has expired or is not yet valid'
why: >-
  A running kubelet rotates its client certificate. The certificate expires if the node was off for too long or CSR signing was down; the kubelet then
  exits and cannot start control plane pods. `kubeadm certs check-expiration` does not list this certificate.
impact: >-
  The kubelet cannot authenticate to the API server, and the node is NotReady. After a reboot, its static pods do not
  start either.
diagnosis: >-
  The client certificate's expiration date has passed, or the kubelet keeps restarting and logs that the certificate has
  expired.
proof:
  any:
    - kubelet.client-certificate-expired is true
    - all:
        - seen kubelet.log.client-expired
        - any: [kubelet.unit-sub is auto-restart, kubelet.restarts at least 3 and kubelet.started at least now-30s]
excludedBy: kubelet.client-certificate-expired is false and kubelet.healthz is ok
supports:
  - moderate: seen certificates.log.client-expired
  - strong: seen kubelet.log.client-cert-ran-out
  - strong: seen certificates.log.client-expired and seen certificates.table.apiserver-valid
  - strong: seen kubelet.log.client-expired
contradicts:
  - moderate: seen certificates.table.apiserver-expired
  - strong: kubelet.client-certificate-expired is false
prior: 0.3
decidedBy: [kubelet.client-certificate]
steps:
  - text: Check the client certificate's expiration date.
    command: openssl x509 -noout -subject -enddate -in {path.kubelet-client-cert}
  - text: Back up kubelet.conf and the certificate directory.
    command: cp -a {path.kubelet-kubeconfig} {path.kubelet-pki} /root/
  - text: On a control plane node, generate a new kubelet.conf for this node.
    command: kubeadm kubeconfig user --org system:nodes --client-name system:node:{node} > /root/kubelet.conf
    risk: 'The file contains a private key: keep it secure.'
  - text: Install the new kubelet.conf and restart the kubelet; it then obtains its own certificate.
    command: cp /root/kubelet.conf {path.kubelet-kubeconfig} && systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
recovery:
  # Otherwise, the fix issues the certificate on the node itself, and can be rolled back.
  - if:
      any:
        - not apiserver.image-version exists
        - certificate.validity[{path.ca-cert}] is expired
        - certificate.validity[{path.apiserver-cert}] is expired
    use: certificates
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/
