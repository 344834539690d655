cause: microk8s-certificate-expired
component: certificates
title: MicroK8s certificate has expired
sentence: A MicroK8s certificate on {node} has expired
object:
  - {if: 'certificate.validity[/var/snap/microk8s/current/certs/ca.crt] is expired', certificate: '{path.pki}/ca.crt', actual: expired, expected: valid}
  - {if: 'certificate.validity[/var/snap/microk8s/current/certs/server.crt] is expired', certificate: '{path.apiserver-cert}', actual: expired, expected: valid}
  - if: 'certificate.validity[/var/snap/microk8s/current/certs/front-proxy-client.crt] is expired'
    certificate: '{path.pki}/front-proxy-client.crt'
    actual: expired
    expected: valid
  - {certificate: /var/snap/microk8s/current/certs, actual: expired, expected: valid}
messages:
  - 'x509: certificate has expired or is not yet valid'
why: >-
  server.crt and front-proxy-client.crt are valid for one year. MicroK8s reissues them when the node's IP addresses change, not on expiration or
  restart. If server.crt expires, the API is unreachable; if front-proxy-client.crt expires, metrics and other aggregated APIs fail.
impact: >-
  If server.crt or the CA has expired, API clients fail with x509 errors. If front-proxy-client.crt has expired, metrics
  and other aggregated APIs fail.
diagnosis: >-
  server.crt, front-proxy-client.crt, or ca.crt has expired, or microk8s refresh-certs --check shows a negative number
  of days.
proof:
  any:
    - certificate.validity[/var/snap/microk8s/current/certs/server.crt] is expired
    - certificate.validity[/var/snap/microk8s/current/certs/front-proxy-client.crt] is expired
    - certificate.validity[/var/snap/microk8s/current/certs/ca.crt] is expired
    - seen certificates.table.microk8s-expired
supports:
  - {if: seen certificates.log.microk8s-expired within 5 minutes, weight: 4}
  - {if: seen certificates.table.microk8s-expired, weight: 4}
prior: 0.3
explains: [apiserver]
decidedBy: [kubelet.journal]
steps:
  - text: Verify the system time and check which certificate has expired.
    command: date -u; microk8s refresh-certs --check
  - text: Renew server.crt or front-proxy-client.crt on each node where it has expired.
    command: microk8s refresh-certs --cert server.crt
    risk: 'MicroK8s restarts. To roll back: microk8s refresh-certs --undo'
  - text: Renew ca.crt only if the CA itself has expired.
    command: microk8s refresh-certs --cert ca.crt
    risk: >-
      All other nodes must leave and rejoin, pods must be restarted, and kubeconfigs must be replaced. To roll back:
      microk8s refresh-certs --undo
sources:
  - https://github.com/canonical/microk8s/issues/5576
  - https://github.com/canonical/microk8s/issues/4852
  - https://github.com/canonical/microk8s/issues/2317
  - https://microk8s.io/docs/command-reference

signatures:
  certificates.log.microk8s-expired:
    component: certificates
    title: MicroK8s API server certificate has expired
    in: ['*']
    pattern: ':16443\b[^\n]*x509: certificate has expired or is not yet valid: current time \S+ is after (?P<until>\d[\dT:+Z-]+)'

  certificates.table.microk8s-expired:
    component: certificates
    title: microk8s refresh-certs lists an expired certificate
    in: ['*']
    pattern: 'The (?:CA|server|front proxy client) certificate will expire in -\d+ days'
