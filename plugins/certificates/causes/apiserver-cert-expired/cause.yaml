cause: apiserver-cert-expired
component: certificates
title: API server certificate has expired
sentence: The kube-apiserver serving certificate on {node} has expired
object:
  # kubeadm issues them together, so they expire together: one fault.
  - if:
      all:
        - certificate.not-after[{path.apiserver-cert}] exists
        - certificate.validity[{path.apiserver-cert}] is expired
        - certificate.validity[{path.etcd-server-cert}] is expired or certificate.validity[{path.apiserver-etcd-client-cert}] is expired
    certificate: '{path.pki}'
    actual: expired
    expected: valid
    sentence: The control plane certificates on {node} expired on {certificate.not-after}
  - {certificate: '{path.apiserver-cert}', actual: expired, expected: valid}
messages:
  - 'Unable to connect to the server: x509: certificate has expired or is not yet valid'
  - 'tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time ... is after'
why: >-
  All clients reject an expired server certificate: kubelets cannot report status, controllers and schedulers lose their
  leases, and kubectl fails with x509 errors. kube-apiserver itself appears healthy if TLS verification is skipped.
impact: >-
  kubectl fails with x509 errors, kubelets cannot report status, and the scheduler and controllers lose their leases.
diagnosis: >-
  The certificate on port 6443 has expired. If the port serves no certificate, apiserver.crt on disk is checked instead.
proof:
  all:
    - any: ['certificates.expired-file[{path.apiserver-cert}] exists', true] # only quoted
    - any:
        - certificate.validity[served:6443] is expired
        - all:
            - certificate.validity[{path.apiserver-cert}] is expired
            - not certificate.validity[served:6443] exists
        # A clock that is far ahead gives the same answer.
        - certificates.printed-expiry is expire and certificates.printed-clock is "yes"
excludedBy:
  any:
    - every certificates.printed-expiry is "not expire"
    - seen certificates.log.microk8s-expired within 5 minutes
    - seen certificates.log.k0s-expired within 5 minutes
    - certificate.validity[/var/lib/k0s/pki/server.crt] is expired
    - certificate.validity[/var/snap/microk8s/current/certs/server.crt] is expired
    - all:
        - certificate.validity[served:6443] is expired
        - certificate.validity[{path.apiserver-cert}] is valid
supports:
  - {if: 'certificate.validity[{path.apiserver-cert}] is expired', weight: 3}
  - {if: check certificates.not-expired is failed, weight: 1}
  - {if: seen certificates.log.expired, weight: 0.75}
  - {if: seen certificates.log.expired within 1 minutes, weight: 0.75}
  - {if: seen certificates.client.expired-server, weight: 0.6}
  - {if: seen certificates.client.expired-server within 1 minutes, weight: 0.6}
  - {if: seen certificates.log.api-expired, weight: 0.5}
  - {if: seen certificates.log.api-expired within 1 minutes, weight: 0.5}
  - {if: seen certificates.table.apiserver-expired, weight: 2.5}
contradicts:
  - {if: seen certificates.log.registry-expired, weight: 1.5}
  - {if: seen certificates.log.etcd-client-either-end and not seen certificates.files.expired, weight: 1.5}
  - {if: seen certificates.log.client-expired and not seen certificates.files.expired, weight: 1.2}
  - {if: seen time.log.not-yet-valid, weight: 1.5}
  - {if: seen kubelet.log.client-cert-ran-out, weight: 1.5}
  - {if: seen certificates.text.renewed, weight: 0.8}
  - {if: 'certificate.validity[served:6443] is valid', weight: 3}
  - {if: seen certificates.log.etcd-expired and not seen certificates.files.expired, weight: 1}
  - {if: seen certificates.table.apiserver-valid, weight: 2.5}
  - {if: seen kubelet.log.client-expired and not seen certificates.files.expired, weight: 1.5}
prior: 0.5
explains: [apiserver]
decidedBy: [certificates.served, certificates.files]
steps:
  - text: Back up {path.pki}.
    command: cp -a {path.pki} {path.pki}.bak-$(date +%Y%m%d%H%M%S)
  - text: Renew apiserver.crt. If the other certificates have expired too, use "renew all", and restart every control plane pod.
    command: kubeadm certs renew apiserver
    risk: Overwrites apiserver.crt and apiserver.key
  - text: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the container to stop,
      then move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && sleep 20 && mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
  - text: Verify that port 6443 serves the renewed certificate.
    command: openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout -dates
  - text: Instead of these steps, you can use the guided recovery certificates.
recovery: certificates
sources: [https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/]

questions:
  apiserver-cert-expiry:
    confirms: [apiserver-cert-expired]
    if: true
    ask: "(openssl x509 -in {path.apiserver-cert} -noout -enddate -checkend 0; timedatectl show -p NTPSynchronized) | sed 's/^/API server: /'"
    reason: on each control plane node, whether the certificate has expired, and whether the clock is right

facts:
  certificates.printed-expiry: {type: text, from: [certificates.served], pattern: '^API server: Certificate will (?P<value>(?:not )?expire)$'}
  certificates.printed-clock: {type: text, from: [certificates.served], pattern: '^API server: NTPSynchronized=(?P<value>yes|no)$'}

signatures:
  certificates.log.registry-expired:
    component: certificates
    health: degraded
    title: The certificate of an image registry is outside its validity period
    pattern: 'https://[^/\s]+/v2/(?:\S+/(?:manifests|blobs)/\S+|\W+) [^\n]*x509: certificate has expired'

  certificates.log.api-expired:
    component: certificates
    title: Clients report an expired API server certificate
    pattern: '(?::6443|/api/v1/|/apis/|resource lock)[^\n]*x509: certificate has expired or is not yet valid: current time \S+ is after|Verify return code: 10 \(certificate has expired\)|verify error:num=10:certificate has expired'
