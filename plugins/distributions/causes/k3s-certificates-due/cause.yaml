cause: k3s-certificates-due
component: certificates
title: k3s or RKE2 certificates are about to expire
sentence: Certificates on {node} expire in {certificate.days-left} days unless the service is restarted
object:
  - {if: 'certificate.days-left[*/server/tls/serving-kube-apiserver.crt] below 21', certificate: '{path.apiserver-cert}', actual: '{certificate.not-after}'}
  - {certificate: '{path.kubelet-pki}/client-kubelet.crt', actual: '{certificate.not-after}'}
messages:
  - 'Node certificates require attention - restart k3s on this node to trigger automatic rotation'
why: >-
  The certificates are valid for one year. They are renewed only when the service starts within three months of
  expiration.
impact: Nothing is failing yet. Once the certificates expire, API connections fail and nodes become NotReady.
diagnosis: The service is running, and serving-kube-apiserver.crt or client-kubelet.crt expires in less than 21 days.
proof:
  all:
    - distribution.data-dir exists and kubelet.unit-active is active
    - any:
        - certificate.days-left[*/server/tls/serving-kube-apiserver.crt] below 21
        - certificate.days-left[*/agent/client-kubelet.crt] below 21
    - check certificates.not-expired is healthy
prior: 0.1
explains: [certificates.expire-soon]
decidedBy: [certificates.files]
steps:
  - text: 'Restart k3s or RKE2 on the servers one at a time, then on the agents.'
    command: systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources: [https://docs.k3s.io/cli/certificate]
