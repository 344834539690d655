cause: control-plane-not-restarted-after-renew
component: certificates
title: Control plane was not restarted after certificate renewal
sentence: The API server or etcd on {node} still serves an expired certificate, although its certificate file is valid
object:
  - if: 'certificate.validity[served:2379] is expired and certificate.validity[{path.etcd-server-cert}] is valid'
    program: etcd
    actual: expired
    expected: valid
    from: '{path.etcd-server-cert}'
  - {program: kube-apiserver, actual: expired, expected: valid, from: '{path.apiserver-cert}'}
messages:
  - 'Unable to authenticate the request ... x509: certificate has expired or is not yet valid'
  - 'Unable to connect to the server: x509: certificate has expired or is not yet valid'
why: A static pod keeps using the certificates it loaded until it is restarted (older releases never reload them).
impact: 'Clients keep failing with "x509: certificate has expired" after the certificates were renewed.'
diagnosis: Port 6443 or 2379 serves an expired certificate, while the corresponding file on disk is valid.
proof:
  any:
    - all:
        - certificate.validity[served:6443] is expired
        - certificate.validity[{path.apiserver-cert}] is valid
    - all:
        - certificate.validity[served:2379] is expired
        - certificate.validity[{path.etcd-server-cert}] is valid
excludedBy:
  all: [seen time.log.not-yet-valid within 10 minutes, not seen certificates.log.expired within 10 minutes]
supports:
  - strong:
      all: [seen certificates.text.renewed, seen certificates.log.expired or seen certificates.client.expired-server]
  - strong: {all: [check certificates.served-is-current is degraded, seen certificates.log.expired within 10 minutes]}
  - hint: seen certificates.table.just-renewed
  - moderate:
      all:
        - seen certificates.table.apiserver-valid
        - seen certificates.log.expired or seen certificates.client.expired-server
  - moderate:
      all:
        - seen certificates.table.apiserver-valid
        - any:
            - seen certificates.log.expired within 1 minutes
            - seen certificates.client.expired-server within 1 minutes
contradicts:
  - moderate: seen certificates.log.client-expired
prior: 0.3
explains: [etcd]
decidedBy: [certificates.served, certificates.files]
repair:
  changes:
    - {if: 'certificate.validity[served:2379] is expired', unit: 'static-pod:etcd', do: restart}
    - {unit: 'static-pod:kube-apiserver', do: restart}
    - {unit: 'static-pod:kube-controller-manager', do: restart}
    - {unit: 'static-pod:kube-scheduler', do: restart}
steps:
  - text: >-
      Restart the etcd static pod: move its manifest out of the directory, wait for the process to exit, then move it
      back.
    command: mv {path.manifests}/etcd.yaml /root/ && while pidof etcd; do sleep 1; done; mv /root/etcd.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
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
  - text: Verify that ports 6443 and 2379 serve the renewed certificates.
    command: for p in 6443 2379; do openssl s_client -connect 127.0.0.1:$p </dev/null 2>/dev/null | openssl x509 -noout -dates; done
sources: [https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/]

checks:
  certificates.served-is-current:
    component: certificates
    title: Served vs. on-disk certificates
    outcomes:
      - if: certificates.apiserver-served-sha256 differs from certificates.apiserver-file-sha256
        degraded: The certificate on port 6443 differs from apiserver.crt
      - if: certificates.etcd-served-sha256 differs from certificates.etcd-file-sha256
        degraded: The certificate on port 2379 differs from etcd/server.crt
    otherwise: {healthy: 'No mismatch found between served and on-disk certificates'}

facts:
  certificates.apiserver-file-sha256: {type: text, from: [certificates.files]}
  certificates.apiserver-served-sha256: {type: text, from: [certificates.served]}
  certificates.etcd-file-sha256: {type: text, from: [certificates.files]}
  certificates.etcd-served-sha256: {type: text, from: [certificates.served]}

signatures:
  certificates.table.just-renewed:
    component: certificates
    health: degraded
    title: 'kubeadm: certificates on disk were issued recently'
    pattern: ^apiserver\s+\w{3} \d\d, \d{4} \d\d:\d\d UTC\s+36[0-5]d\b
