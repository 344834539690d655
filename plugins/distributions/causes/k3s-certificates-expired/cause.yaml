# Not conclusive: a clock running ahead logs the same, and an expired client may be an old kubeconfig. The x509 text is from Go;
# its prefix was not checked against a report.
cause: k3s-certificates-expired
component: certificates
title: k3s or RKE2 certificates have expired
sentence: A k3s or RKE2 certificate used by {node} has expired
object:
  - {if: 'certificate.validity[*/server/tls/serving-kube-apiserver.crt] is expired', certificate: '{path.apiserver-cert}', actual: expired, expected: valid}
  - {if: 'certificate.validity[*/agent/client-kubelet.crt] is expired', certificate: '{path.kubelet-pki}/client-kubelet.crt', actual: expired, expected: valid}
  - {certificate: '{path.pki}', actual: expired, expected: valid}
messages:
  - 'x509: certificate has expired or is not yet valid'
  - 'You must be logged in to the server (Unauthorized)'
why: >-
  The certificates are valid for one year and are renewed only on service startup. If the service is not restarted in the last few months before they
  expire, it keeps using the expired certificates.
impact: kubectl and cluster components fail with x509 or Unauthorized errors, and nodes become NotReady.
diagnosis: >-
  serving-kube-apiserver.crt, client-kubelet.crt, or the certificate served on port 6443 has expired, or the service
  logs "certificate has expired". A clock that is ahead causes the same errors.
excludedBy: 'certificate.validity[{path.data}/server/tls/*-ca.crt] is expired'
supports:
  - weight: 3
    if:
      all:
        - distribution.data-dir exists and kubelet.unit-active is active
        - any:
            - certificate.validity[*/server/tls/serving-kube-apiserver.crt] is expired
            - certificate.validity[*/agent/client-kubelet.crt] is expired
            - certificate.validity[served:6443] is expired
  - strong: seen certificates.log.k3s-own-expired and seen certificates.log.k3s-own-expired within 10 minutes
  - moderate: seen certificates.log.k3s-client-expired 10 times within 5 minutes
prior: 0.4
explains: [runtime]
decidedBy: [kubelet.journal, certificates.files]
steps:
  - text: 'Verify the system time. Restart k3s or RKE2 on the servers one at a time, then on the agents.'
    command: date -u; systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
  - text: If the errors persist, reissue all certificates with k3s certificate rotate (on RKE2, use rke2).
    command: systemctl stop {unit.kubelet} && k3s certificate rotate; systemctl start {unit.kubelet}
    risk: The service restarts; running pods are not affected.
  - text: Replace all copies of the kubeconfig with the updated file.
    command: ls -l /etc/rancher/k3s/k3s.yaml /etc/rancher/rke2/rke2.yaml
sources:
  - https://docs.k3s.io/cli/certificate
  - https://github.com/k3s-io/k3s/issues/1621
  - https://github.com/k3s-io/k3s/issues/9954

signatures:
  certificates.log.k3s-own-expired:
    component: certificates
    title: k3s or RKE2 certificates have expired
    in: ['*']
    pattern: '(?:\b(?:k3s|rke2)(?:\[\d+\])?: [^\n]*https://127\.0\.0\.1:(?:644[34]|9345)/|CA cert validation failed|failed to get CA certs)[^\n]*x509: certificate has expired or is not yet valid: current time \S+ is after (?P<end>[\dTZ:+-]+)'

  certificates.log.k3s-client-expired:
    component: certificates
    health: degraded
    title: k3s rejects an expired client certificate
    in: ['*']
    pattern: '\bk3s(?:\[\d+\])?: [^\n]*Unable to authenticate the request[^\n]*x509: certificate has expired or is not yet valid: current time \S+ is after (?P<end>[\dTZ:+-]+)'
